package io.gossip.core.protocol;

import java.util.List;

/**
 * A persistent refusal: members respond to this peer but do not list it.
 *
 * @param since time of the first response that omitted this peer, in epoch milliseconds
 * @param by names or addresses of some of the refusing members, seeds first
 */
public record NotListed(long since, List<String> by) {
  public NotListed {
    by = List.copyOf(by);
  }
}

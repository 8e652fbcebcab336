package io.gossip.member;

import java.util.List;

/**
 * A suspected or healed network partition.
 *
 * @param at the time of the report, in epoch milliseconds
 * @param healed whether the partition has healed
 * @param since the time of the first failure, in epoch milliseconds
 * @param here the sorted names of the members on this peer's side, including this peer
 * @param there the sorted names of the members that became unreachable
 */
public record PartitionNews(
    long at, boolean healed, long since, List<String> here, List<String> there) {
  public PartitionNews {
    here = List.copyOf(here);
    there = List.copyOf(there);
  }
}

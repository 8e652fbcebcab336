package io.gossip.sim;

import io.gossip.core.protocol.ProtocolConfig;
import java.util.List;

/**
 * A whole experiment: a group forms, things go wrong, and what the group makes of it is measured.
 *
 * @param peers 2 to 20,000; each joins through one of the first three
 * @param formMillis the group has this long to form before the faults begin; less if it agrees
 * @param runMillis from the moment it has formed
 * @param protocol settings of every peer
 * @param network of every link without a rule of its own
 * @param signed whether all members sign what they say of themselves
 */
public record Scenario(
    String name,
    int peers,
    long formMillis,
    long runMillis,
    ProtocolConfig protocol,
    Conditions network,
    List<Fault> faults,
    boolean signed) {

  public Scenario {
    faults = List.copyOf(faults);
    if (peers < 2 || peers > 20_000) {
      throw new IllegalArgumentException("peers must be between 2 and 20000, was " + peers);
    }
    if (formMillis < 0 || runMillis < 1) {
      throw new IllegalArgumentException(
          "formMillis must be at least 0 and runMillis at least 1, were "
              + formMillis
              + " and "
              + runMillis);
    }
  }
}

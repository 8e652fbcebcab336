package io.gossip.member.internal;

import java.util.List;

/**
 * A current problem between a peer and its cluster.
 *
 * @param code the kind of problem
 * @param text its line in the {@code problems} of {@code gossip.stats}
 * @param members the other members concerned; may be empty
 * @param since epoch milliseconds of the start; 0 if unknown
 */
public record Condition(String code, String text, List<String> members, long since) {
  public static final String ISOLATED = "isolated";
  public static final String NOT_JOINED = "not-joined";
  public static final String REFUSED = "refused";
  public static final String CONFLICT = "conflict";
  public static final String ADDRESS = "address";
  public static final String SEED = "seed";
  public static final String SIGNING_KEY = "signing-key";
  public static final String STATE_FULL = "state-full";
  public static final String PARTITION = "partition";
  public static final String FIREWALL = "firewall";
  public static final String UDP_BLOCKED = "udp-blocked";
  public static final String TCP_BLOCKED = "tcp-blocked";
  public static final String EVENT_BUS_UNREACHABLE = "event-bus-unreachable";
  public static final String EVENT_BUS_PORT = "event-bus-port";

  public Condition {
    members = List.copyOf(members);
  }
}

package io.gossip.member;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A snapshot of a cluster member.
 *
 * @param name the name, unique in the cluster
 * @param address the advertised address
 * @param incarnation the incarnation number, 0 to 2^32 - 1; only the member itself increases it
 *     (SWIM §4.2)
 * @param tags the tags that the member publishes
 * @param since the time of the last state change, in epoch milliseconds on the observer's clock
 * @param self whether this member is the observing peer
 * @param dialect the member's protocol dialect
 * @param details optional details
 */
public record Member(
    String name,
    MemberAddress address,
    MemberState state,
    long incarnation,
    Map<String, String> tags,
    long since,
    boolean self,
    Dialect dialect,
    MemberDetails details) {
  public Member {
    // Sorted, so that a member reads, compares and prints the same everywhere.
    tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
  }
}

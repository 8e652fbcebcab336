package io.gossip.node.runtime;

import io.gossip.member.Member;
import java.util.List;

/**
 * A snapshot of the member list.
 *
 * @param run the run ID of the observing peer
 * @param seq the sequence number of the last event reflected in the list
 */
public record MemberList(String run, long seq, List<Member> members) {
  public MemberList {
    members = List.copyOf(members);
  }
}

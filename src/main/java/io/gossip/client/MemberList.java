package io.gossip.client;

import io.gossip.member.Member;
import java.util.List;

/**
 * A snapshot of a peer's member list.
 *
 * @param run the run ID, generated randomly each time the peer starts
 * @param seq the sequence number of the last event reflected in the list; 0 if there is none
 * @param members the members in no particular order, including the peer itself
 */
public record MemberList(String run, long seq, List<Member> members) {
  public MemberList {
    members = List.copyOf(members);
  }
}

package io.gossip.remote;

import io.gossip.member.Member;
import java.util.List;

/**
 * The member list of a remote peer.
 *
 * @param run that peer's run ID; empty if it was not reported
 * @param seq the sequence number of the last event reflected in the list; 0 if it was not reported
 * @param members the members; their {@code self} flag is not set
 */
public record RemoteMembers(String run, long seq, List<Member> members) {
  public RemoteMembers {
    members = List.copyOf(members);
  }
}

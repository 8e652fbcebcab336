package io.gossip.member;

import java.util.Collection;

/** The number of members in each state, including the observing peer. */
public record MemberCounts(int alive, int suspect, int leaving, int left, int failed) {
  /** Counts the given members by state. */
  public static MemberCounts of(Collection<Member> members) {
    return new MemberCounts(
        count(members, MemberState.ALIVE),
        count(members, MemberState.SUSPECT),
        count(members, MemberState.LEAVING),
        count(members, MemberState.LEFT),
        count(members, MemberState.DEAD));
  }

  private static int count(Collection<Member> members, MemberState state) {
    return (int) members.stream().filter(member -> member.state() == state).count();
  }
}

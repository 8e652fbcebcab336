package io.gossip.node.stats;

import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Covers the time between restored contact and the first report of a catch-up, in which health
 * would otherwise be ok. It names no member, because either side may have been the absent one.
 */
@NullMarked
final class RestoredContact {
  /**
   * A refutation adds one to the incarnation, and one may be missed. A larger step reveals a
   * restart whose run is unknown, as when a Serf agent has forwarded it.
   */
  private static final long MAX_REFUTATION_STEP = 2;

  private final long waitMillis;
  private final Map<String, Member> unreachable = new HashMap<>();

  /** Reports travel as shared state, so none can come from a Serf or memberlist member. */
  private final Set<String> reporters = new HashSet<>();

  private long reportedAt = Long.MIN_VALUE;
  private long returnedAt = Long.MIN_VALUE;
  private long failureEndedAt = Long.MIN_VALUE;
  private long memberStartedAt = Long.MIN_VALUE;

  RestoredContact(long waitMillis) {
    this.waitMillis = waitMillis;
  }

  void sharesState(String member) {
    reporters.add(member);
  }

  /** Ends the wait, because a member reports a catch-up. */
  void reported(long now) {
    reportedAt = now;
  }

  /**
   * Follows a member's state.
   *
   * @param reportExpected whether a catch-up may follow if this event is the member's return
   */
  void changed(long now, MemberEvent event, boolean reportExpected) {
    Member member = event.member();
    Member before = unreachable.remove(member.name());
    if (event.type() == MemberEventType.REAP) {
      reporters.remove(member.name());
      return;
    }
    if (member.state() == MemberState.SUSPECT || member.state() == MemberState.DEAD) {
      unreachable.put(member.name(), member);
    } else if (event.type() == MemberEventType.JOIN || event.restarted()) {
      memberStartedAt = now;
    } else if (before != null && member.state() == MemberState.ALIVE) {
      long step = member.incarnation() - before.incarnation();
      if (step < 1 || step > MAX_REFUTATION_STEP) {
        memberStartedAt = now;
      } else if (reportExpected
          && reporters.contains(member.name())
          && before.details().awayUntil().orElse(0) <= event.at()) {
        returnedAt = now;
        failureEndedAt = before.state() == MemberState.DEAD ? now : failureEndedAt;
      }
    }
  }

  /**
   * Returns the problem to list while no member reports a catch-up.
   *
   * @param silenceEndedAt when this member received packets again after a suspected cut
   */
  Optional<Problem> problem(long now, long silenceEndedAt) {
    long recent = Math.max(now - waitMillis, reportedAt);
    // A member that starts also ends a silence, but no catch-up follows.
    boolean silenceEnded = silenceEndedAt > recent && memberStartedAt < silenceEndedAt - waitMillis;
    if (returnedAt <= recent && !silenceEnded) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            PeerProblems.CATCHING_UP,
            "",
            // The failure was critical, and the report may be too.
            failureEndedAt > recent,
            "Members are catching up after a loss of contact",
            "They respond again, but have not exchanged their health reports yet",
            "This ends by itself within seconds.",
            List.of(),
            0));
  }
}

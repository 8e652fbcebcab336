package io.gossip.services;

import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.function.Supplier;

/**
 * Decides the {@link Standing} of a member, for keyed services, singletons and the first Raft
 * group. Each has an instance, because each has its own delay and thread. All times are monotonic
 * milliseconds, and there is one deadline at a time.
 *
 * <pre>
 *  SEEKING ----------------------- deadline ----------------------+
 *    |  +------------------- the rest answers ------------------+ |
 *    v  v                                                       | v
 *   JOINED --------- silence ------&gt; CUT_OFF ---- deadline ---&gt; ALONE
 *    |   ^                            |   ^
 *  pause | all answer,    most answer |   | silence
 *    |   | or deadline                v   |
 *    |   +-------------------------- RETURNING
 *    +---------------------------------^
 * </pre>
 *
 * <p>A <em>silence</em> begins when the member list shows a {@linkplain Majority minority}, or when
 * most servers of a keyed service have not answered for {@link #ANSWER_MILLIS}. The second sign is
 * needed because an isolated peer doubts itself, and suspects the others long after they have
 * replaced it. Questions without a time are answered as of the last call with one.
 */
public final class MinorityWait {
  /** How long a server has to answer, and how long its answer stays valid. */
  public static final long ANSWER_MILLIS = 3_000;

  /**
   * How long an answer binds the server that gave it. The extra second covers a save that has just
   * begun, and the answers of servers that hear of a failure later. By default, no silent member is
   * declared failed sooner, so an ordinary failover does not wait.
   */
  public static final long PROMISE_MILLIS = ANSWER_MILLIS + 1_000;

  /** The failures of one cut, and the returns after it, are spread over at most this time. */
  public static final long INCIDENT_MILLIS = 10_000;

  private static final long NEVER = Long.MAX_VALUE;

  /** How many of the live servers have answered. */
  public enum Answers {
    FEW,
    MOST,
    ALL
  }

  /** The other servers of a keyed service. */
  public interface Servers {
    /** Counts those that have answered since a time, and asks the rest. */
    Answers poll(long now, long since);
  }

  private final Majority majority = new Majority();
  private final Supplier<SeedSearch> search;
  private Servers servers = (now, since) -> Answers.ALL;
  private long delayMillis;
  private Standing state = Standing.JOINED;
  private long silentSince;
  private long deadline;

  /**
   * Whether the member list or another member has shown this member to be in the minority during
   * this wait. Only then are takeovers delayed, and never without a deadline.
   */
  private boolean minority;

  /**
   * When this member last had reason to think that it was replaced. Earlier answers do not count.
   */
  private long doubtedAt = Long.MIN_VALUE;

  private long unansweredSince = NEVER;

  /**
   * Creates the wait of one member.
   *
   * @param delayMillis how long a minority waits; 0 for not at all
   */
  public MinorityWait(long delayMillis, Supplier<SeedSearch> search) {
    this.delayMillis = delayMillis;
    this.search = search;
  }

  /** Creates the wait of a member that has no seeds to wait for. */
  public MinorityWait(long delayMillis) {
    this(delayMillis, () -> SeedSearch.NONE);
  }

  /** Where this member stands. Asking has no effect on the wait. */
  public Standing standing(long now) {
    SeedSearch current = search.get();
    if (current.open()) {
      // Its member list shows no minority, because the members behind a silent seed are not in it.
      return current.remainingMillis(now, delayMillis) > 0 ? Standing.SEEKING : Standing.ALONE;
    }
    return state;
  }

  public void setDelay(long millis) {
    delayMillis = millis;
  }

  public void watch(Servers others) {
    servers = others;
  }

  /** Applies a complete member list. */
  public void members(long now, Collection<Member> all) {
    apply(now, now, () -> majority.members(now, all));
  }

  /** Applies a change to the member list. */
  public void changed(long now, MemberEvent event) {
    // A peer that receives nothing raises its suspicions late, and says for how long it has tried.
    double tried =
        event.evidence().attempts().stream().mapToDouble(Evidence.Attempt::millis).max().orElse(0);
    apply(now, now - Math.max(0, (long) tried - ANSWER_MILLIS), () -> majority.changed(now, event));
  }

  private void apply(long now, long since, Runnable change) {
    advance(now);
    boolean before = majority.minority();
    change.run();
    if (before && !majority.minority()) {
      unansweredSince = NEVER; // A server can answer only after its member has returned.
    }
    judge(now, since);
  }

  /** Notes that others may have replaced this member: it was paused, or one had given up on it. */
  public void doubt(long now) {
    advance(now);
    doubtedAt = now;
    if (state == Standing.JOINED) {
      enter(Standing.RETURNING, now + INCIDENT_MILLIS);
    }
  }

  /** Notes that most servers have not answered a batch in time. */
  public void unanswered(long now) {
    if (state == Standing.JOINED && delayMillis > 0) {
      doubt(now);
    }
  }

  /** Notes that another member had declared this one failed. */
  public void replaced(long now) {
    doubt(now);
    // A cut can end when this member has lost only one server, which has taken its keys. Without a
    // wait for that server, it would save over the newer instances.
    minority |= state == Standing.CUT_OFF;
  }

  /** Applies the answers and the deadline. */
  public void advance(long now) {
    boolean asking = state != Standing.JOINED || unansweredSince != NEVER;
    boolean allAnswer = asking && poll(now) == Answers.ALL;
    if (state == Standing.RETURNING
        && (now >= deadline || (allAnswer && !(minority && majority.anySilent())))) {
      enter(Standing.JOINED, NEVER);
    }
    judge(now, now);
    if (state != Standing.CUT_OFF && !minority) {
      // Otherwise, names that never return would add up to a majority.
      majority.forgetFailures(now - INCIDENT_MILLIS);
    }
  }

  private void judge(long now, long since) {
    if (silence(now) && (state == Standing.JOINED || state == Standing.RETURNING)) {
      // Flapping members must not restart the wait for one that has failed.
      boolean resumed = minority && majority.anyFailed();
      silentSince = resumed ? silentSince : since;
      enter(Standing.CUT_OFF, Math.max(silentSince + delayMillis, resumed ? deadline : since));
    }
    if (state == Standing.CUT_OFF) {
      minority |= majority.minority();
      if (now >= deadline) {
        enter(Standing.ALONE, NEVER);
      } else if (!silence(now)) {
        doubtedAt = now;
        long from = Math.min(now, silentSince + delayMillis);
        enter(Standing.RETURNING, from + Math.min(INCIDENT_MILLIS, delayMillis));
      }
    }
    if (state == Standing.ALONE) {
      majority.abandonSilent();
      if (unansweredSince == NEVER) {
        enter(Standing.JOINED, NEVER);
      }
    }
    assert !minority || (state != Standing.JOINED && deadline != NEVER);
  }

  private boolean silence(long now) {
    return majority.minority() || unansweredSince <= now - ANSWER_MILLIS;
  }

  private void enter(Standing next, long end) {
    state = next;
    deadline = end;
    minority &= next == Standing.CUT_OFF || next == Standing.RETURNING;
  }

  private Answers poll(long now) {
    Answers answers = servers.poll(now, Math.max(doubtedAt, now - ANSWER_MILLIS + 1));
    boolean lacking = answers == Answers.FEW && delayMillis > 0;
    unansweredSince = lacking ? Math.min(unansweredSince, now) : NEVER;
    return answers;
  }

  /**
   * Returns how long this member must wait, or 0 if it may take over now. Ask again after that time
   * and after each change.
   */
  public long waitMillis(long now) {
    advance(now);
    return delaysTakeovers() ? deadline - now : search.get().remainingMillis(now, delayMillis);
  }

  public boolean delaysTakeovers() {
    // A minority declares its failures one by one, so it waits while the rest is only suspect.
    return minority && (majority.minority() || majority.anyFailed());
  }

  /** Whether this member waits as a minority for a server that it has lost. */
  public boolean awaits(String member, boolean live) {
    // A member is listed as alive again before its server has reconnected.
    return minority && (live || majority.isSilent(member));
  }

  /** Whether a server may still save, because of the last answer that this member gave it. */
  public boolean promised(long now, long answeredAt) {
    return answeredAt > now - Math.min(PROMISE_MILLIS, delayMillis);
  }

  /** Whether this member must wait until most of the live servers have answered. It asks them. */
  public boolean lacksMostAnswers(long now) {
    poll(now);
    return state != Standing.ALONE && unansweredSince != NEVER;
  }

  /** Whether it must wait for the answer of any live server before it saves. It asks them. */
  public boolean lacksAnswers(long now) {
    advance(now);
    return (state == Standing.CUT_OFF || state == Standing.RETURNING)
        ? poll(now) != Answers.ALL
        : lacksMostAnswers(now);
  }

  /** Whether it waits, and most servers have been silent for longer than an answer takes. */
  public boolean serversSilent(long now) {
    return state == Standing.CUT_OFF && unansweredSince <= now - ANSWER_MILLIS;
  }

  /** See {@link Majority#formedBy}. */
  public boolean isMajority(NavigableSet<String> side) {
    return majority.formedBy(side);
  }

  /** Whether another side may be the majority, even if this member has stopped waiting for it. */
  public boolean outnumbered() {
    return search.get().open() || majority.outnumbered();
  }

  /** Describes the sides for a log message, such as "3 of 5 members do not respond". */
  public String describe() {
    SeedSearch current = search.get();
    if (current.open()) {
      return current.reason();
    }
    return minority ? majority.describe() : "most servers do not respond";
  }
}

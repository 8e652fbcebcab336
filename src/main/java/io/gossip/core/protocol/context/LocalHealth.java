package io.gossip.core.protocol.context;

import io.gossip.core.protocol.Formulas;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.core.protocol.table.Self;
import io.gossip.core.protocol.table.Suspicion;
import io.gossip.member.MemberState;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides whether this peer can trust its own observations of other members. It combines
 * Lifeguard's health score, recent stalls and silences, and the number of recent crash
 * declarations. All times are in milliseconds.
 */
public final class LocalHealth {
  private static final int LARGE_CLUSTER = 100;

  /** A thousand peers that share two processors take about ten seconds to find each other. */
  private static final long STARTUP_MILLIS = 10_000;

  /** The start-up period in a large cluster whose views still differ. */
  private static final long MAX_STARTUP_MILLIS = 30_000;

  /** Long enough to read the datagrams that wait in the socket buffer. */
  private static final long DRAIN_MILLIS = 200;

  private final Self self;
  private final Members members;
  private final ProtocolConfig config;
  private final boolean selfDoubt;
  private final SelfDoubt doubt;
  private final CrashLimit crashLimit = new CrashLimit();
  private final int maxScore;
  private int score;

  LocalHealth(Self self, Members members, ProtocolConfig config) {
    this.self = self;
    this.members = members;
    this.config = config;
    selfDoubt = config.detection().selfDoubt();
    maxScore = config.lifeguard().probe() ? config.probing().awarenessMax() - 1 : 0;
    doubt = new SelfDoubt(config);
  }

  /** Lifeguard's health score. Zero is healthy, and each point lengthens the timeouts. */
  public int score() {
    return score;
  }

  public void adjustScore(int delta) {
    score = Math.max(0, Math.min(maxScore, score + delta));
  }

  /** Lengthens a timeout according to the health score. */
  public long scale(long millis) {
    return millis * (score + 1);
  }

  /**
   * Records a stall of this process that has just ended.
   *
   * @return false if the stall is ignored
   */
  public boolean stalled(long now, long millis) {
    if (!selfDoubt || millis < SelfDoubt.MIN_PAUSE) {
      return false;
    }
    doubt.paused(now, millis);
    return true;
  }

  /** Records any inbound message. */
  public void messageReceived(long now) {
    doubt.heard(now, others() > 0);
  }

  /** Records a response or a connection, which proves that traffic flows in both directions. */
  public void contactConfirmed(long now) {
    // With a shorter window, infrequent responses would postpone failure declarations forever.
    doubt.inTouch(now, shortestSuspicionMillis());
  }

  /** Records that a member distrusts its own timeouts for the given time. */
  public void graceRequested(long now, String member, long millis) {
    if (selfDoubt) {
      doubt.said(now, member, millis);
    }
  }

  /** Records that any peer declared a member failed without waiting for a suspicion to expire. */
  public void crashDeclared(long now) {
    crashLimit.record(now);
  }

  /** Records that a host closed a connection in an orderly way, and then refused a new one. */
  public void exitObserved(long now) {
    crashLimit.lift(now);
  }

  /** The number of members that were just declared failed without a suspicion. */
  public int recentCrashes(long now) {
    return crashLimit.recent(now);
  }

  /**
   * Whether another member may be declared failed without a suspicion.
   *
   * @param refusing the number of further members whose ports refuse connections
   */
  public boolean withinCrashLimit(long now, int refusing) {
    return crashLimit.allows(now, members.present(), refusing);
  }

  /**
   * Whether the target of a failed probe may be suspected at once. It may not if the fault could be
   * local or the target is in its grace period.
   *
   * @param started when the probe started
   * @param deadline when the probe should have ended
   * @param viewsDiffer whether other peers have a different member list
   */
  public boolean maySuspect(
      long now, String target, long started, long deadline, boolean viewsDiffer) {
    stalled(now, now - deadline);
    return !doubtsSilenceOf(now, target) && inTouch(now, started, viewsDiffer);
  }

  /** Whether a stall of this peer or of the target may explain a missing response. */
  public boolean doubtsSilenceOf(long now, String target) {
    return doubtMillis(now) > 0 || inGracePeriod(now, target);
  }

  /**
   * Whether this peer is past its start and could have received a response. Any message since the
   * start of the probe shows that, however old it is: two members that are cut off from the rest
   * rarely hear each other, and would otherwise wait forever.
   */
  public boolean inTouch(long now, long started, boolean viewsDiffer) {
    if (!selfDoubt) {
      return true;
    }
    boolean silence = others() >= SelfDoubt.MIN_OTHERS && doubt.heardNothingSince(started);
    return !startingUp(now, viewsDiffer)
        && !(silence && doubt.answered(now, longestSuspicionMillis()));
  }

  /** Whether this peer has neither stalled recently nor just started. */
  public boolean trustsTimeouts(long now, boolean viewsDiffer) {
    return !selfDoubt || (doubtMillis(now) == 0 && !startingUp(now, viewsDiffer));
  }

  /**
   * Whether this peer has just started or is still learning the members of a large cluster. When
   * many peers start together, all of them are slow, and a late response is not evidence.
   */
  private boolean startingUp(long now, boolean viewsDiffer) {
    int known = members.known();
    long period = STARTUP_MILLIS * Math.min(known, LARGE_CLUSTER) / LARGE_CLUSTER;
    if (known >= LARGE_CLUSTER && viewsDiffer) {
      period = MAX_STARTUP_MILLIS;
    }
    return self.youngerThan(now, period);
  }

  /**
   * Whether a member whose port refuses connections may be declared failed immediately. A refusal
   * does not depend on local timers, so distrust of timeouts is no obstacle. It may not be declared
   * if this peer is refused by the cluster, may have missed a response during a stall, or receives
   * nothing.
   *
   * @param since when the crash confirmation started
   */
  public boolean mayDeclareCrash(long now, long since) {
    return !self.refused() && !stalledSince(now, since) && !receivesNothing(now);
  }

  /**
   * How long an expired suspicion waits for a refutation that may be in the socket buffer. The
   * waits after stalls are counted, because the next stall may always come before a wait has ended.
   */
  public long refutationGraceMillis(long now, Suspicion suspicion) {
    boolean drain = doubt.pausedWithin(now, DRAIN_MILLIS) && suspicion.waitAfterStall(now);
    return drain || receivesNothing(now) ? DRAIN_MILLIS : 0;
  }

  /** Whether most of the cluster is suspected, so that this peer may be the one that is cut off. */
  public boolean outnumbered() {
    return config.detection().watchers() > 0
        && 2 * members.count(MemberState.SUSPECT) > members.present();
  }

  /** Whether this peer was isolated when a suspicion began, so that the suspect may not know. */
  public boolean beganInIsolation(Suspicion suspicion) {
    return doubt.heardFrom(suspicion.started()) > suspicion.started();
  }

  /** The time until which an expired suspicion is postponed, for a last call or after a stall. */
  public long postponedUntil(long now, Suspicion suspicion) {
    if (keepsStalling(now)) {
      // A longer wait would end in the next stall, and delay the failure declaration by that stall
      // too.
      return now + config.probing().intervalMillis();
    }
    if (!beganInIsolation(suspicion)) {
      long lastCall = suspicion.partOfCut() ? config.probing().timeoutMillis() : 0;
      return now + Math.max(doubtMillis(now), lastCall);
    }
    long earliest = now + config.probing().timeoutMillis();
    return Math.max(earliest, doubt.heardFrom(suspicion.started()) + shortestSuspicionMillis());
  }

  /** Whether this peer stalls so often that waiting for a calm period is pointless. */
  public boolean keepsStalling(long now) {
    return doubt.keepsStalling(now);
  }

  public boolean stalledSince(long now, long then) {
    return doubt.pausedWithin(now, now - then);
  }

  /** Whether no member has responded recently. An isolated peer's findings are not gossiped. */
  public boolean isolated(long now) {
    return selfDoubt && !doubt.answered(now, shortestSuspicionMillis());
  }

  /** The time at which this peer last received anything. */
  public long heardAt() {
    return doubt.heardAt();
  }

  /** The time of the last {@link #contactConfirmed}; {@link Long#MIN_VALUE} for never. */
  public long contactAt() {
    return doubt.answeredAt();
  }

  /** Whether nothing has been received for the duration of the longest suspicion. */
  public boolean alone(long now) {
    return doubt.alone(now, longestSuspicionMillis());
  }

  /**
   * Whether a member's accusations are ignored because it is itself declared failed. It was cut
   * off, so the accused had no chance to refute them.
   */
  public boolean ignoresAccuser(String accuser) {
    Entry entry = members.get(accuser);
    return selfDoubt && entry != null && entry.is(MemberState.DEAD);
  }

  /**
   * Whether a member's failure declarations count only as suspicions, because this peer has
   * recently lost contact with it. They may have been made on the other side of a partition.
   */
  public boolean doubtsAccuser(long now, String accuser) {
    Entry entry = members.get(accuser);
    return selfDoubt && entry != null && entry.missedSince(now - shortestSuspicionMillis());
  }

  /** Whether a member has reported that it currently distrusts its own timeouts. */
  public boolean inGracePeriod(long now, String member) {
    return doubt.doubtful(now, member);
  }

  /** How much longer this peer distrusts its own timeouts. Pings and acks carry this value. */
  public long doubtMillis(long now) {
    return selfDoubt ? doubt.doubtMillis(now) : 0;
  }

  /** Whether all members are silent, but not yet for so long that they may really have failed. */
  private boolean receivesNothing(long now) {
    long longest = longestSuspicionMillis();
    return doubt.deaf(now, others(), longest) && doubt.answered(now, longest);
  }

  private int others() {
    return members.othersThan(self.entry());
  }

  /** The minimum suspicion timeout at the current cluster size. */
  public long shortestSuspicionMillis() {
    return Formulas.suspicionMillis(
        config.suspicions().mult(), members.known(), config.probing().intervalMillis());
  }

  /** The timeout of a suspicion that no other member confirms. */
  public long longestSuspicionMillis() {
    return shortestSuspicionMillis() * config.suspicions().maxTimeoutMult();
  }

  /**
   * Limits how many members are declared failed without a suspicion. When many disappear together,
   * a network fault is more likely than crashes, so the rest get an ordinary suspicion. A firewall
   * only resets connections, so the limit is lifted for a peer that has just seen a process exit.
   */
  static final class CrashLimit {
    private static final long WINDOW_MILLIS = 10_000;
    private static final int MIN = 2;
    private static final double SHARE = 0.05;

    /** Crashes within this time belong to one incident. */
    private static final long INCIDENT_MILLIS = 2_000;

    private final Deque<Long> times = new ArrayDeque<>();
    private long liftedUntil = Long.MIN_VALUE;

    void lift(long now) {
      liftedUntil = now + INCIDENT_MILLIS;
    }

    int recent(long now) {
      if (times.isEmpty() || now - times.getLast() >= INCIDENT_MILLIS) {
        return 0;
      }
      return (int) times.stream().filter(at -> now - at < INCIDENT_MILLIS).count();
    }

    void record(long now) {
      times.add(now);
      expire(now);
    }

    boolean allows(long now, int members, int pending) {
      expire(now);
      return now < liftedUntil
          || times.size() + pending < Math.max(MIN, (int) Math.ceil(SHARE * members));
    }

    private void expire(long now) {
      while (!times.isEmpty() && now - times.element() >= WINDOW_MILLIS) {
        times.remove();
      }
    }
  }
}

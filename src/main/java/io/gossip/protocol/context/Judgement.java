package io.gossip.protocol.context;

import io.gossip.member.MemberState;
import io.gossip.protocol.Formulas;
import io.gossip.protocol.ProtocolConfig;
import io.gossip.protocol.table.Entry;
import io.gossip.protocol.table.Members;
import io.gossip.protocol.table.Self;
import io.gossip.protocol.table.Suspicion;

/**
 * Whether this peer may trust what it finds of others. The one place that weighs its health score
 * (Lifeguard), its own pauses and silences, and how many were declared dead at once: the rules tell
 * it what happens, and ask. All times in milliseconds.
 */
public final class Judgement {
  private static final int LARGE_GROUP = 100;

  /** A thousand peers that share two processors need some ten seconds for each other. */
  private static final long ARRIVAL_MILLIS = 10_000;

  /** In a large group, while views differ. */
  private static final long MAX_ARRIVAL_MILLIS = 30_000;

  /** Long enough to read what our sockets hold. */
  private static final long EARS_MILLIS = 200;

  private final Self self;
  private final Members members;
  private final ProtocolConfig config;
  private final boolean selfDoubt;
  private final Awareness health;
  private final SelfDoubt doubt;
  private final Verdicts verdicts = new Verdicts();

  Judgement(Self self, Members members, ProtocolConfig config) {
    this.self = self;
    this.members = members;
    this.config = config;
    selfDoubt = config.detection().selfDoubt();
    health = new Awareness(config.lifeguard().probe() ? config.probing().awarenessMax() : 1);
    doubt = new SelfDoubt(config);
  }

  /** Lifeguard's score, which stretches our timeouts. */
  public Awareness health() {
    return health;
  }

  // What has happened.

  /**
   * We have stood still for so long, up to now.
   *
   * @return false if that is of no account
   */
  public boolean stoodStill(long now, long millis) {
    if (!selfDoubt || millis < SelfDoubt.MIN_PAUSE) {
      return false;
    }
    doubt.paused(now, millis);
    return true;
  }

  /** Somebody has said something to us. */
  public void heard(long now) {
    doubt.heard(now, others() > 0);
  }

  /** Somebody has answered us, or has a connection with us. */
  public void inTouch(long now) {
    // No shorter time, or answers that are rare would put off verdicts for ever.
    doubt.inTouch(now, shortestSuspicionMillis());
  }

  /** A member has said that it doubts its own timeouts for so long. */
  void doubtsItself(long now, String member, long millis) {
    if (selfDoubt) {
      doubt.said(now, member, millis);
    }
  }

  /** A member was declared dead without a suspicion's wait, by us or by another. */
  public void convicted(long now) {
    verdicts.note(now);
  }

  // What the rules ask.

  /**
   * Whether a member that has not answered a probe may be accused: not if the silence may be our
   * own, or the member has asked for patience. Whoever has heard anybody since it asked is not
   * deaf, however long ago that is by now: two that are cut off from the rest hear each other
   * rarely, and would wait for each other's word for ever.
   *
   * @param viewsDiffer whether others hold another view of the group than we do
   */
  public boolean mayAccuse(long now, Probe probe, boolean viewsDiffer) {
    if (!selfDoubt) {
      return true;
    }
    stoodStill(now, now - probe.endsAt);
    boolean nothing = others() >= SelfDoubt.MIN_OTHERS && doubt.heardNothingSince(probe.started);
    return doubtMillis(now) == 0
        && !arriving(now, viewsDiffer)
        && !patientWith(now, probe.target.name())
        && !(nothing && doubt.answered(now, longestSuspicionMillis()));
  }

  /**
   * Whether we have only just started, or are still told who is in a large group: where many start
   * at once all of them are slow, and what is late says nothing of a member.
   */
  private boolean arriving(long now, boolean viewsDiffer) {
    int known = members.known();
    long arrival = ARRIVAL_MILLIS * Math.min(known, LARGE_GROUP) / LARGE_GROUP;
    if (known >= LARGE_GROUP && viewsDiffer) {
      arrival = MAX_ARRIVAL_MILLIS;
    }
    return self.youngerThan(now, arrival);
  }

  /**
   * Whether a member whose port refuses may be declared dead without a suspicion's wait. A refusal
   * is no late timer, so doubt about our own says nothing against it. But not if we stood still
   * meanwhile and may not have read an answer, nor if we hear nobody, or too many went that way.
   *
   * @param since when we began to look
   */
  public boolean mayConvict(long now, long since) {
    return !self.refused
        && !stoodStillSince(now, since)
        && !deaf(now)
        && verdicts.room(now, members.present());
  }

  /** How long a suspicion that has run out waits, as its refutation may lie in our own ears. */
  public long listensFor(long now) {
    return deaf(now) || doubt.pausedWithin(now, EARS_MILLIS) ? EARS_MILLIS : 0;
  }

  /**
   * Whether the accused may never have heard that we suspect it, as nobody answered us when the
   * suspicion began.
   */
  public boolean wasApart(Suspicion suspicion) {
    return doubt.heardFrom(suspicion.started()) > suspicion.started();
  }

  /** Until when a suspicion that has run out is put off. */
  public long putOff(long now, Suspicion suspicion) {
    if (!wasApart(suspicion)) {
      return now + doubtMillis(now);
    }
    long asked = now + config.probing().timeoutMillis();
    return Math.max(asked, doubt.heardFrom(suspicion.started()) + shortestSuspicionMillis());
  }

  /** Whether we have stood still since then. */
  public boolean stoodStillSince(long now, long then) {
    return doubt.pausedWithin(now, now - then);
  }

  /** Whether nobody has answered us of late: then what we say of others is not worth telling. */
  public boolean apart(long now) {
    return selfDoubt && !doubt.answered(now, shortestSuspicionMillis());
  }

  /** Whether nobody at all has been heard for the longest suspicion: then we are alone. */
  public boolean alone(long now) {
    return doubt.alone(now, longestSuspicionMillis());
  }

  /**
   * Whether what a member says of another counts for nothing, as it is dead itself for us: it has
   * been apart, so nobody could refute it.
   */
  public boolean disbelieves(String accuser) {
    Entry entry = members.get(accuser);
    return selfDoubt && entry != null && entry.is(MemberState.DEAD);
  }

  /** Whether a member is to be treated with patience, and its accusations without haste. */
  public boolean patientWith(long now, String member) {
    return doubt.doubtful(now, member);
  }

  /** How long we go on doubting our timeouts; others are told. */
  long doubtMillis(long now) {
    return selfDoubt ? doubt.doubtMillis(now) : 0;
  }

  /** Whether we hear nothing from anybody, but not for so long that we might really be alone. */
  private boolean deaf(long now) {
    long longest = longestSuspicionMillis();
    return doubt.deaf(now, others(), longest) && doubt.answered(now, longest);
  }

  private int others() {
    return members.othersThan(self.entry);
  }

  /** The shortest suspicion that a member is granted now. */
  public long shortestSuspicionMillis() {
    return Formulas.suspicionMillis(
        config.suspicions().mult(), members.known(), config.probing().intervalMillis());
  }

  /** The longest one, which nobody confirms. */
  public long longestSuspicionMillis() {
    return shortestSuspicionMillis() * config.suspicions().maxTimeoutMult();
  }
}

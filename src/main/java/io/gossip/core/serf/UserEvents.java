package io.gossip.core.serf;

import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.EventSummary;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.LatestEvent;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Lane;
import io.gossip.core.serf.EventBuffer.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What applications tell everybody, each event delivered once to each member (serf §7).
 *
 * <p>What is gossiped has just been sent, unless an exchange has told us that it is older. What an
 * exchange of state tells may be weeks old: a newcomer keeps it, so that he can tell it again, but
 * hands the application only what was sent since he joined. Our peers tell how old an event is; for
 * agents the clock of the group at the join decides, as in Serf, or during the first minute: two
 * newcomers may meet before they meet the group.
 */
final class UserEvents {
  /** The limit on gossiped events that wait for the first joins. */
  private static final int MAX_ON_HOLD = 512;

  /** After so long in a group, whatever we do not hold yet is news: two rounds of exchanges. */
  private static final long NEWCOMER_MILLIS = 60_000;

  /** An exchange that tells of more at once has led us to another group, and its events are old. */
  private static final int MOST_OVERTAKEN = 16;

  /** By then whoever has met another newcomer has met the group, too. */
  private static final long MEETING_MILLIS = 15_000;

  /** The time after the first join in which the other seeds may still respond. */
  private static final long OTHER_SEEDS_MILLIS = 2_000;

  private static final long HOLD_MILLIS = 100;

  /** No cluster sends this many events, so a larger step of the clock is an error, not a loss. */
  private static final long TOO_MANY = 1L << 40;

  private final Ground ground;
  private final LamportClock clock;
  private final Set<UserEvent> onHold = new HashSet<>();
  private final MissedEvents missed;
  private final EventBuffer buffer;
  private final HistoryRepair repair;
  private long joinedAt = -1;

  /** Since when members may list this peer, while it waits for their state; otherwise -1. */
  private long announcedAt = -1;

  /** When this peer last learned of a member that it had never listed, after its join; or -1. */
  private long metAt = -1;

  /** What agents tell of before this time is old news to us. */
  private long minTime;

  /** The cluster's clock when this peer met it. Unlike {@link #minTime}, a burst cannot move it. */
  private long clusterTime;

  UserEvents(Ground ground, LamportClock clock) {
    this.ground = ground;
    this.clock = clock;
    this.missed = new MissedEvents(ground.door()::now);
    this.buffer = new EventBuffer(missed);
    this.repair = new HistoryRepair(ground, buffer);
  }

  /**
   * Whether this peer's events must wait: it may have met only another new peer, or the cluster
   * already sends more events than its peers can keep.
   */
  boolean holdsBack(long now) {
    return awaitsHistory(now) || buffer.congested(now);
  }

  MissedEvents missed() {
    return missed;
  }

  /** Keeps an event that this peer sends, and moves the clock past it. */
  void keepOwn(long now, UserEvent event, SerfEffects out) {
    Entry entry = keep(now, event.time(), event.name(), event.payload(), event.id(), out);
    if (entry != null) {
      entry.sentAt = now;
      entry.delivered = true;
    }
  }

  /**
   * A member of a group is about to tell us its events.
   *
   * @param ourTime next time of our clock before that
   * @param groupTime next time of its clock
   */
  void joining(long now, long ourTime, long groupTime, SerfEffects out) {
    // In the group that we know an exchange may overtake some events that are being gossiped.
    boolean known = joinedAt >= 0 && ourTime > 1 && groupTime - ourTime <= MOST_OVERTAKEN;
    advance(now, out);
    if (joinedAt < 0 || (meeting(now) && !known)) {
      clusterTime = Math.max(clusterTime, groupTime);
    }
    if (joinedAt < 0) {
      // A member that has heard of the join may have sent an event before its response arrived.
      joinedAt = announcedAt < 0 ? now : announcedAt;
      announcedAt = -1;
    }
    if (now - joinedAt < NEWCOMER_MILLIS && !known) {
      minTime = Math.max(minTime, groupTime);
    }
  }

  /** Called after every input. */
  void inputEnded(long now) {
    if (joinedAt >= 0 || !ground.door().accompanied()) {
      announcedAt = -1;
    } else if (announcedAt < 0) {
      announcedAt = now;
    }
  }

  /** This peer starts as a member of a cluster that has sent no events. */
  void startAmong(long now) {
    joinedAt = now;
  }

  /** This peer has learned of a member that it had never listed. */
  void met(long now) {
    metAt = joinedAt < 0 ? -1 : now;
  }

  /**
   * A new peer may first meet other new peers, and only then the cluster with its earlier events.
   */
  private boolean meeting(long now) {
    return metAt >= 0 && now - joinedAt < NEWCOMER_MILLIS && now - metAt < MEETING_MILLIS;
  }

  /** An agent has brought a later clock from its snapshot, without any events to be missed. */
  void clockRestored() {
    missed.beginAt(clock.time());
  }

  /** The clock was set forward by so much: no event is older for that, nor are we. */
  void clockSet(long by) {
    joinedAt += joinedAt < 0 ? 0 : by;
    announcedAt += announcedAt < 0 ? 0 : by;
    metAt += metAt < 0 ? 0 : by;
    buffer.clockSet(by);
    missed.clockSet(by);
  }

  /** We come back after a leave: what was said meanwhile was not for us. */
  void restart() {
    joinedAt = -1;
  }

  /**
   * Handles a gossiped event, and returns whether to pass it on. A peer that is joining, or has met
   * only another new one, holds it until its joins end. It cannot tell yet whether the event is
   * from before its start.
   */
  boolean gossiped(long now, UserEvent event, SerfEffects out) {
    boolean joining = announcedAt >= 0 && now - announcedAt < MEETING_MILLIS;
    if (!joining && !awaitsHistory(now)) {
      return received(now, event, out);
    }
    // It is not remembered yet, because an exchange would pass it to the other new peer as news.
    if (onHold.size() < MAX_ON_HOLD && onHold.add(event)) {
      out.wakeAfter(HOLD_MILLIS, new SerfWakeup.EventHeld(event));
    }
    return false;
  }

  private boolean awaitsHistory(long now) {
    long tenure = joinedAt < 0 ? 0 : now - joinedAt;
    return minTime <= 1
        && tenure < MEETING_MILLIS
        && (ground.door().joinsMember()
            || (tenure < OTHER_SEEDS_MILLIS && ground.door().awaitsSeeds()));
  }

  /** Handles a held event again. */
  void release(long now, UserEvent event, SerfEffects out) {
    onHold.remove(event);
    if (gossiped(now, event, out)) {
      ground.door().broadcast(Lane.EVENT, ground.codec().encode(event));
    }
  }

  /** Delivers an event if it is news, and returns whether it was. */
  private boolean received(long now, UserEvent event, SerfEffects out) {
    // Gossip has no ages, and agents repeat a burst for minutes. Repair brings those that are new.
    if (event.time() < (event.id().missing() ? minTime : clusterTime) - EventBuffer.WINDOW) {
      return false;
    }
    // It is not kept before the join, so that a repair brings it again with its age.
    if (ground.door().seeking()) {
      clock.witness(event.time());
      return false;
    }
    Entry heard = keep(now, event.time(), event.name(), event.payload(), event.id(), out);
    if (heard == null || heard.delivered || old(heard)) {
      return false;
    }
    heard.sentAt = now;
    heard.delivered = true;
    out.event(event);
    return true;
  }

  /** Rumours are offered for a while, also to those who have only come since. */
  private boolean old(Entry heard) {
    boolean sentBefore = heard.sentAt != Event.UNKNOWN_AGE && heard.sentAt < joinedAt;
    return (heard.beforeJoin || sentBefore) && !ground.config().replayEvents();
  }

  /** An event of an exchange of state; true if it was news, and perhaps is to others. */
  boolean learnt(long now, long lamport, Event event, SerfEffects out) {
    Entry heard = keep(now, lamport, event.name(), event.payload(), event.id(), out);
    if (heard == null || heard.delivered) {
      return false;
    }
    boolean aged = event.ageMillis() != Event.UNKNOWN_AGE;
    long tenure = joinedAt < 0 ? 0 : now - joinedAt;
    // An age leaves out the time in transit, which can be a whole pause. The highest is the best.
    long age = Math.max(event.ageMillis(), heard.withAge(now).ageMillis());
    boolean since = aged ? age < tenure : joinedAt >= 0 && lamport >= minTime;
    heard.beforeJoin = !aged && !since;
    if (aged || since) {
      heard.sentAt = now - Math.max(0, age);
    }
    if (since || ground.config().replayEvents()) {
      heard.delivered = true;
      out.event(new UserEvent(lamport, event.name(), event.payload(), false, event.id()));
    }
    return since && lamport >= buffer.windowStart();
  }

  /** Another peer knows of these events, which have left its window. */
  void exist(long now, List<LatestEvent> latest, SerfEffects out) {
    advance(now, out);
    for (LatestEvent event : latest) {
      if (event.time() < buffer.windowStart()) {
        missed.outsideWindow(event.time(), event.id());
      }
    }
  }

  /** The latest event of each sender that has left the window. */
  List<LatestEvent> senders() {
    return missed.senders().latest();
  }

  /** What is held of an event now; {@code null} if it is too old, or one too many. */
  private Entry keep(
      long now, long lamport, String name, Bytes payload, EventId id, SerfEffects out) {
    if (!clock.witness(lamport)) {
      return null;
    }
    advance(now, out);
    return buffer.add(lamport, name, payload, id);
  }

  /** Lets the buffer follow the clock, and expires its history. */
  private void advance(long now, SerfEffects out) {
    boolean member = joinedAt >= 0 && ground.door().state(ground.self()) != MemberState.LEFT;
    if (!member || meeting(now) || clock.time() - buffer.windowStart() > TOO_MANY) {
      missed.beginAt(clock.time());
    }
    buffer.advance(now, clock.time());
    if (!member) {
      buffer.forgetHistory();
    }
    repair.schedule(out);
  }

  void historyDue(long now, SerfEffects out) {
    advance(now, out);
    repair.due(now, out);
  }

  /** Handles another peer's summary, which also shows the events that this peer has yet to get. */
  void compare(long now, EventSummary summary, SerfEffects out) {
    if (joinedAt >= 0 && ground.door().present(summary.member())) {
      clock.follow(summary.until());
      advance(now, out);
      repair.respond(now, summary, out);
    }
  }

  /**
   * One number for {@link #held} and {@link #senders}; 0 for none. The clock alone says too little:
   * both sides of a partition may have sent equally many.
   */
  long digest() {
    return buffer.digest() + missed.senders().digest();
  }

  /** All that is held, by index. */
  List<Slot> held() {
    long now = ground.door().now();
    Map<Long, List<Event>> byTime = new HashMap<>();
    for (Entry entry : buffer.window()) {
      byTime.computeIfAbsent(entry.key.time(), time -> new ArrayList<>()).add(entry.withAge(now));
    }
    List<Slot> held = new ArrayList<>();
    byTime.forEach(
        (time, events) -> held.add(new Slot((int) (time % EventBuffer.WINDOW), time, events)));
    held.sort(Comparator.comparingInt(Slot::index));
    return held;
  }
}

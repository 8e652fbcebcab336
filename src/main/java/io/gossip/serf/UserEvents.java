package io.gossip.serf;

import io.gossip.member.Bytes;
import io.gossip.member.LimitExceeded;
import io.gossip.member.MemberState;
import io.gossip.message.serf.EventId;
import io.gossip.message.serf.EventSummary;
import io.gossip.message.serf.SerfPushPull.Event;
import io.gossip.message.serf.SerfPushPull.LatestEvent;
import io.gossip.message.serf.SerfPushPull.Slot;
import io.gossip.message.serf.UserEvent;
import io.gossip.protocol.Lane;
import io.gossip.serf.EventBuffer.Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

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
  /** Events of ours that wait for a group. */
  private static final int MAX_WAITING = 512;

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
  private final List<UserEvent> waiting = new ArrayList<>();
  private final Set<UserEvent> onHold = new HashSet<>();
  private final MissedEvents missed;
  private final EventBuffer buffer;
  private final EventOutbox outbox;
  private final HistoryRepair repair;
  private long joinedAt = -1;

  /** When this peer last learned of a member that it had never listed. */
  private long metAt;

  /** What agents tell of before this time is old news to us. */
  private long minTime;

  UserEvents(Ground ground, LamportClock clock) {
    this.ground = ground;
    this.clock = clock;
    this.missed = new MissedEvents(ground.door()::now);
    this.buffer = new EventBuffer(missed);
    this.outbox = new EventOutbox(ground, clock, this::congested);
    this.repair = new HistoryRepair(ground, buffer);
  }

  private boolean congested() {
    return ground.door().present() > 1 && buffer.congested(ground.door().now());
  }

  MissedEvents missed() {
    return missed;
  }

  EventOutbox outbox() {
    return outbox;
  }

  /** The number of this peer's events that wait for a seed or for their turn. */
  int unsent() {
    return waiting.size() + outbox.size();
  }

  /**
   * Tells everybody, ourselves included, and returns what they are told. While no group has
   * answered, only we hear it; the others do as soon as there are any.
   *
   * @param heard is given the event when this peer receives it, which is later if it has to wait
   *     for its turn; only then is its time final
   * @throws LimitExceeded if it is too long to be sent, or too many wait for a group
   */
  UserEvent send(
      String name, Bytes payload, boolean coalesce, Consumer<UserEvent> heard, SerfEffects out) {
    int limit = ground.config().eventBytes();
    int size = name.getBytes(StandardCharsets.UTF_8).length + payload.length();
    if (size > limit) {
      throw new LimitExceeded("event name and payload", size, limit);
    }
    UserEvent event = new UserEvent(clock.time(), name, payload, coalesce);
    if (ground.door().seeking()) {
      if (waiting.size() >= MAX_WAITING) {
        throw new LimitExceeded(
            "events queued until a seed responds", waiting.size() + 1, MAX_WAITING, "events");
      }
      waiting.add(event);
      out.event(event);
      heard.accept(event);
      return event;
    }
    outbox.add(
        event,
        (sent, effects) -> {
          keepOwn(sent, effects);
          effects.event(sent);
          heard.accept(sent);
        },
        out);
    return event;
  }

  private void keepOwn(UserEvent event, SerfEffects out) {
    long now = ground.door().now();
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
    if (joinedAt < 0) {
      joinedAt = now;
      metAt = now;
    }
    if (now - joinedAt < NEWCOMER_MILLIS && !known) {
      minTime = Math.max(minTime, groupTime);
    }
  }

  /** This peer starts as a member of a cluster that has sent no events. */
  void startAmong(long now) {
    joinedAt = now;
  }

  /** This peer has learned of a member that it had never listed. */
  void met(long now) {
    metAt = now;
  }

  /** An agent has brought a later clock from its snapshot, without any events to be missed. */
  void clockRestored() {
    missed.beginAt(clock.time());
  }

  /** We know where the clock of our group stands: what waited can be sent. */
  void joined(SerfEffects out) {
    // An agent passes over what is older than its own join: the time is given when they are sent.
    waiting.forEach(early -> outbox.add(early, this::keepOwn, out));
    waiting.clear();
  }

  /** The clock was set forward by so much: no event is older for that, nor are we. */
  void clockSet(long by) {
    joinedAt += joinedAt < 0 ? 0 : by;
    metAt += by;
    buffer.clockSet(by);
    missed.clockSet(by);
  }

  /** We come back after a leave: what was said meanwhile was not for us. */
  void restart() {
    joinedAt = -1;
  }

  /**
   * Handles a gossiped event, and returns whether to pass it on. A peer that has met only another
   * new one holds it until its other joins end, or it would deliver events from before its start.
   */
  boolean gossiped(long now, UserEvent event, SerfEffects out) {
    if (!awaitsHistory(now)) {
      return received(now, event, out);
    }
    // It is not remembered yet, because an exchange would pass it to the other new peer as news.
    if (onHold.size() < MAX_WAITING && onHold.add(event)) {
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
    if (event.time() < minTime - EventBuffer.WINDOW) {
      return false;
    }
    Entry heard = keep(now, event.time(), event.name(), event.payload(), event.id(), out);
    // Until a group has told us its events we cannot tell old from new; news are gossiped again.
    if (heard == null || heard.delivered || old(heard) || ground.door().seeking()) {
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
    boolean since = aged ? event.ageMillis() < tenure : joinedAt >= 0 && lamport >= minTime;
    heard.beforeJoin = !aged && !since;
    if (aged || since) {
      heard.sentAt = now - Math.max(0, event.ageMillis());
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
  private Entry keep(long now, long lamport, String name, Bytes payload, EventId id, SerfEffects out) {
    if (!clock.witness(lamport)) {
      return null;
    }
    advance(now, out);
    return buffer.add(lamport, name, payload, id);
  }

  /** Lets the buffer follow the clock, and expires its history. */
  private void advance(long now, SerfEffects out) {
    boolean member = joinedAt >= 0 && ground.door().state(ground.self()) != MemberState.LEFT;
    // A new peer may first meet other new peers, and only then the cluster with its earlier events.
    boolean meeting = now - joinedAt < NEWCOMER_MILLIS && now - metAt < MEETING_MILLIS;
    if (!member || meeting || clock.time() - buffer.windowStart() > TOO_MANY) {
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

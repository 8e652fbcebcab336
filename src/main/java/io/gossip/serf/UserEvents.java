package io.gossip.serf;

import io.gossip.member.Bytes;
import io.gossip.member.LimitExceeded;
import io.gossip.message.serf.SerfPushPull.Event;
import io.gossip.message.serf.SerfPushPull.Slot;
import io.gossip.message.serf.UserEvent;
import io.gossip.protocol.Hash64;
import io.gossip.protocol.Lane;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
  static final int SLOTS = 512;

  /** Different events of one Lamport time; one time of an honest pool holds a handful. */
  private static final int MAX_PER_SLOT = 256;

  /** What all remembered events take; an honest pool stays far below. */
  private static final int MAX_HELD_BYTES = 8 << 20;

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

  private final Ground ground;
  private final LamportClock clock;
  private final Held[] slots = new Held[SLOTS];
  private final List<UserEvent> waiting = new ArrayList<>();
  private final Set<UserEvent> onHold = new HashSet<>();
  private final MissedEvents missed;
  private long joinedAt = -1;

  /** What agents tell of before this time is old news to us. */
  private long minTime;

  private int heldBytes;
  private long digest;
  private long digestedAt = -1;

  /** All events of one Lamport time. */
  private static final class Held {
    final long time;
    final List<Heard> events = new ArrayList<>();
    long hash;

    Held(long time) {
      this.time = time;
    }

    Heard find(String name, Bytes payload) {
      for (Heard heard : events) {
        if (heard.name.equals(name) && heard.payload.equals(payload)) {
          return heard;
        }
      }
      return null;
    }
  }

  private static final class Heard {
    final String name;
    final Bytes payload;

    /** When it was sent, as far as we know; {@link Event#UNKNOWN_AGE} if it is only old. */
    long sentAt;

    boolean delivered;

    /** Whether an agent held it when we joined: it may still be gossiped for a moment. */
    boolean beforeUs;

    Heard(String name, Bytes payload) {
      this.name = name;
      this.payload = payload;
    }

    int size() {
      return name.length() + payload.length() + 64;
    }
  }

  UserEvents(Ground ground, LamportClock clock) {
    this.ground = ground;
    this.clock = clock;
    this.missed = new MissedEvents(clock, this::holds);
  }

  /** How many events this peer has missed at least since it joined. */
  long missed() {
    return missed.count();
  }

  private boolean holds(long lamport) {
    Held slot = slots[(int) (lamport % SLOTS)];
    return slot != null && slot.time == lamport;
  }

  /**
   * Tells everybody, ourselves included, and returns what they are told. While no group has
   * answered, only we hear it; the others do as soon as there are any.
   *
   * @throws LimitExceeded if it is too long to be sent, or too many wait for a group
   */
  UserEvent send(String name, Bytes payload, boolean coalesce, SerfEffects out) {
    int limit = ground.config().eventBytes();
    int size = name.getBytes(StandardCharsets.UTF_8).length + payload.length();
    if (size > limit) {
      throw new LimitExceeded("event name and payload", size, limit);
    }
    if (ground.door().seeking()) {
      if (waiting.size() >= MAX_WAITING) {
        throw new LimitExceeded(
            "events queued until a seed responds", waiting.size() + 1, MAX_WAITING, "events");
      }
      UserEvent early = new UserEvent(clock.time(), name, payload, coalesce);
      waiting.add(early);
      out.event(early);
      return early;
    }
    UserEvent event = new UserEvent(clock.next(), name, payload, coalesce);
    received(ground.door().now(), event, out);
    ground.door().broadcast(Lane.EVENT, ground.codec().encode(event));
    return event;
  }

  /**
   * A member of a group is about to tell us its events.
   *
   * @param ourTime next time of our clock before that
   * @param groupTime next time of its clock
   */
  void joining(long now, long ourTime, long groupTime) {
    // In the group that we know an exchange may overtake some events that are being gossiped.
    boolean known = joinedAt >= 0 && ourTime > 1 && groupTime - ourTime <= MOST_OVERTAKEN;
    if (joinedAt < 0) {
      joinedAt = now;
    }
    if (now - joinedAt < NEWCOMER_MILLIS && !known) {
      minTime = Math.max(minTime, groupTime);
      missed.beginAt(minTime);
    }
  }

  /** We know where the clock of our group stands: what waited can be sent. */
  void joined(long now) {
    for (UserEvent early : waiting) {
      // An agent passes over what is older than its own join: the time is given now.
      UserEvent event =
          new UserEvent(clock.next(), early.name(), early.payload(), early.coalesce());
      Heard heard = remember(event.time(), event.name(), event.payload());
      if (heard != null) {
        heard.sentAt = now;
        heard.delivered = true;
      }
      ground.door().broadcast(Lane.EVENT, ground.codec().encode(event));
    }
    waiting.clear();
  }

  /** The clock was set forward by so much: no event is older for that, nor are we. */
  void clockSet(long by) {
    joinedAt += joinedAt < 0 ? 0 : by;
    for (Held slot : slots) {
      for (Heard heard : slot == null ? List.<Heard>of() : slot.events) {
        heard.sentAt += heard.sentAt == Event.UNKNOWN_AGE ? 0 : by;
      }
    }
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
    Heard heard = keep(event.time(), event.name(), event.payload());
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
  private boolean old(Heard heard) {
    boolean sentBefore = heard.sentAt != Event.UNKNOWN_AGE && heard.sentAt < joinedAt;
    return (heard.beforeUs || sentBefore) && !ground.config().replayEvents();
  }

  /** An event of an exchange of state; true if it was news, and perhaps is to others. */
  boolean learnt(long now, long lamport, Event event, SerfEffects out) {
    Heard heard = keep(lamport, event.name(), event.payload());
    if (heard == null || heard.delivered) {
      return false;
    }
    boolean aged = event.ageMillis() != Event.UNKNOWN_AGE;
    long tenure = joinedAt < 0 ? 0 : now - joinedAt;
    boolean since = aged ? event.ageMillis() < tenure : joinedAt >= 0 && lamport >= minTime;
    heard.beforeUs = !aged && !since;
    if (aged || since) {
      heard.sentAt = now - Math.max(0, event.ageMillis());
    }
    if (since || ground.config().replayEvents()) {
      heard.delivered = true;
      out.event(new UserEvent(lamport, event.name(), event.payload(), false));
    }
    return since;
  }

  /** What is held of an event now; {@code null} if it is too old, or one too many. */
  private Heard keep(long lamport, String name, Bytes payload) {
    if (!clock.witness(lamport)) {
      return null;
    }
    if (tooOld(lamport)) {
      Held slot = slots[(int) (lamport % SLOTS)];
      boolean held = slot != null && slot.time == lamport && slot.find(name, payload) != null;
      if (!held && joinedAt >= 0 && !ground.door().seeking()) {
        missed.late(lamport, hash(lamport, name, payload));
      }
      return null;
    }
    return remember(lamport, name, payload);
  }

  private Heard remember(long lamport, String name, Bytes payload) {
    missed.pass(joinedAt < 0 || ground.door().now() - joinedAt < MEETING_MILLIS);
    int index = (int) (lamport % SLOTS);
    Held slot = slots[index];
    if (slot != null && slot.time == lamport) {
      Heard known = slot.find(name, payload);
      if (known != null || slot.events.size() >= MAX_PER_SLOT) {
        return known;
      }
    } else if (slot != null) {
      for (Heard old : slot.events) {
        heldBytes -= old.size();
        missed.left(hash(slot.time, old.name, old.payload));
      }
      slots[index] = null;
      digestedAt = -1;
    }
    Heard heard = new Heard(name, payload);
    heard.sentAt = Event.UNKNOWN_AGE;
    if (heldBytes + heard.size() > MAX_HELD_BYTES) {
      return null;
    }
    if (slots[index] == null) {
      slots[index] = new Held(lamport);
    }
    heldBytes += heard.size();
    slots[index].events.add(heard);
    slots[index].hash += hash(lamport, name, payload);
    digestedAt = -1;
    return heard;
  }

  private static long hash(long lamport, String name, Bytes payload) {
    return new Hash64().add(lamport).add(name).add(payload).value();
  }

  /**
   * One number for all events that are not too old; 0 for none. The clock alone says too little:
   * both sides of a partition may have sent equally many.
   */
  long digest() {
    if (digestedAt != clock.time()) {
      digest = 0;
      for (Held slot : slots) {
        digest += slot == null || tooOld(slot.time) ? 0 : slot.hash;
      }
      digestedAt = clock.time();
    }
    return digest;
  }

  /** All that is held, by index. */
  List<Slot> held() {
    long now = ground.door().now();
    List<Slot> held = new ArrayList<>();
    for (int index = 0; index < SLOTS; index++) {
      Held slot = slots[index];
      if (slot != null) {
        List<Event> events = new ArrayList<>(slot.events.size());
        for (Heard heard : slot.events) {
          events.add(new Event(heard.name, heard.payload, age(now, heard)));
        }
        held.add(new Slot(index, slot.time, events));
      }
    }
    return held;
  }

  private static long age(long now, Heard heard) {
    return heard.sentAt == Event.UNKNOWN_AGE ? Event.UNKNOWN_AGE : Math.max(0, now - heard.sentAt);
  }

  private boolean tooOld(long lamport) {
    return clock.time() > SLOTS && lamport < clock.time() - SLOTS;
  }
}

package io.gossip.core.serf;

import io.gossip.core.message.serf.JoinIntent;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.SerfPushPull.StatusTime;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Hash64;
import io.gossip.core.protocol.Lane;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Serf's half of a push/pull (serf §5). What is learnt here is not gossiped on. */
final class StateExchange {
  private final Ground ground;
  private final Clocks clocks;
  private final Intents intents;
  private final UserEvents events;

  StateExchange(Ground ground, Clocks clocks, Intents intents, UserEvents events) {
    this.ground = ground;
    this.clocks = clocks;
    this.intents = intents;
    this.events = events;
  }

  Bytes local() {
    List<StatusTime> times = new ArrayList<>(ground.door().present());
    List<String> left = new ArrayList<>();
    ground
        .door()
        .forEachShown((name, memberState, time) -> note(name, memberState, time, times, left));
    return state(times, left);
  }

  /** The same about these members only, gone or not. */
  Bytes of(Set<String> names) {
    List<StatusTime> times = new ArrayList<>(names.size());
    List<String> left = new ArrayList<>();
    for (String name : names) {
      MemberState held = ground.door().state(name);
      if (held != null) {
        note(name, held, intents.time(name), times, left);
      }
    }
    return state(times, left);
  }

  /** The time of the clock that all peers shall have, as a number for the digest. */
  long beside() {
    return new Hash64().add(clocks.events().time()).value();
  }

  private static void note(
      String name, MemberState held, long time, List<StatusTime> times, List<String> left) {
    times.add(new StatusTime(name, time));
    if (held == MemberState.LEFT) {
      left.add(name);
    }
  }

  private Bytes state(List<StatusTime> times, List<String> left) {
    SerfPushPull state =
        new SerfPushPull(
            clocks.members().time(),
            times,
            left,
            clocks.events().time(),
            clocks.queries().time(),
            EventBuffer.WINDOW,
            events.held(),
            events.senders());
    return ground.codec().encode(state);
  }

  void merge(long now, SerfPushPull state, SerfEffects out) {
    final long eventTime = clocks.events().time();
    // The figures are the next to be used: only the one before has been seen.
    clocks.members().follow(state.memberTime());
    clocks.events().follow(state.eventTime());
    clocks.queries().follow(state.queryTime());
    Map<String, Long> left = new LinkedHashMap<>();
    state.left().forEach(name -> left.put(name, 0L));
    for (StatusTime status : state.statusTimes()) {
      left.computeIfPresent(status.name(), (name, none) -> status.time());
    }
    left.forEach((name, time) -> intents.heardLeft(now, name, time, out));
    for (StatusTime status : state.statusTimes()) {
      if (!left.containsKey(status.name())) {
        intents.joined(now, new JoinIntent(status.time(), status.name()), out);
      }
    }
    events.joining(now, eventTime, Math.min(state.eventTime(), clocks.events().time()), out);
    if (state.events().isEmpty() && clocks.events().time() > eventTime) {
      events.clockRestored();
    }
    learn(now, state, out);
  }

  /** Takes over the events of a member that holds others than we do. */
  void mergeEvents(long now, SerfPushPull state, SerfEffects out) {
    clocks.events().follow(state.eventTime());
    learn(now, state, out);
  }

  /** In the order in which they were sent, whatever their places in the ring. */
  private void learn(long now, SerfPushPull state, SerfEffects out) {
    List<Slot> slots = new ArrayList<>(state.events());
    slots.sort(Comparator.comparingLong(Slot::time));
    for (Slot slot : slots) {
      for (Event event : slot.events()) {
        if (events.learnt(now, slot.time(), event, out)) {
          // Whoever was cut off with us has not heard it either.
          ground.gossip(
              Lane.EVENT,
              new UserEvent(slot.time(), event.name(), event.payload(), false, event.id()));
        }
      }
    }
    events.exist(now, state.senders(), out);
  }

  /** What we tell a member that holds other events. */
  Bytes eventsAlone() {
    SerfPushPull state =
        new SerfPushPull(
            0,
            List.of(),
            List.of(),
            clocks.events().time(),
            0,
            EventBuffer.WINDOW,
            events.held(),
            events.senders());
    return ground.codec().encode(state);
  }
}

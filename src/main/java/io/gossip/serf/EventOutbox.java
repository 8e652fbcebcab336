package io.gossip.serf;

import io.gossip.message.serf.UserEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * This peer's user events, in order, until they can be sent without loss. An event gets its Lamport
 * time only then: after a wait, an earlier time would be outside the receivers' window.
 */
final class EventOutbox {
  /** The queue is full when it has reached both limits, so small events get more places. */
  private static final int MAX_EVENTS = 4_096;

  private static final int MAX_BYTES = 512 * 1024;

  /** The approximate size of an event in a packet, besides its name and payload. */
  private static final int EVENT_OVERHEAD = 40;

  private static final long CONGESTED_MILLIS = 50;

  private record Waiting(UserEvent event, BiConsumer<UserEvent, SerfEffects> sent) {
    int size() {
      return event.name().length() + event.payload().length() + EVENT_OVERHEAD;
    }
  }

  private final Ground ground;
  private final LamportClock clock;
  private final BooleanSupplier congested;
  private final Deque<Waiting> queue = new ArrayDeque<>();
  private long bytes;
  private boolean scheduled;

  /**
   * Creates an empty queue.
   *
   * @param congested whether the cluster already sends more events than its peers can keep
   */
  EventOutbox(Ground ground, LamportClock clock, BooleanSupplier congested) {
    this.ground = ground;
    this.clock = clock;
    this.congested = congested;
  }

  /**
   * Sends an event now, or after those that are waiting.
   *
   * @param sent is given the event with its final Lamport time
   */
  void add(UserEvent event, BiConsumer<UserEvent, SerfEffects> sent, SerfEffects out) {
    Waiting waiting = new Waiting(event, sent);
    queue.add(waiting);
    bytes += waiting.size();
    if (!scheduled) {
      release(out);
    }
  }

  /** Sends as many events as the pace allows, and sets a timer for the rest. */
  void release(SerfEffects out) {
    scheduled = false;
    while (!queue.isEmpty()) {
      if (congested.getAsBoolean()) {
        resumeAfter(CONGESTED_MILLIS, out);
        return;
      }
      UserEvent first = queue.getFirst().event();
      UserEvent event =
          new UserEvent(clock.time(), first.name(), first.payload(), first.coalesce());
      if (!ground.door().offerEvent(ground.codec().encode(event))) {
        resumeAfter(Math.max(1, ground.door().eventDelay()), out);
        return;
      }
      clock.next();
      Waiting released = queue.removeFirst();
      bytes -= released.size();
      released.sent().accept(event, out);
    }
  }

  private void resumeAfter(long millis, SerfEffects out) {
    scheduled = true;
    out.wakeAfter(millis, new SerfWakeup.OutboxDue());
  }

  boolean full() {
    return queue.size() >= MAX_EVENTS && bytes >= MAX_BYTES;
  }

  int size() {
    return queue.size();
  }
}

package io.gossip.core.peer;

import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.LayerDoor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The application's user events or broadcast messages, in order, from the call until they have been
 * sent. Only then does the call succeed.
 *
 * <p>The exception is a peer whose first attempts to join have found no cluster. It may be the
 * first member, so its calls succeed. Their broadcasts stay queued for a while, in case a seed or
 * its name is only late.
 */
@NullMarked
final class Outbox {
  /** An event or a message. */
  interface Broadcast {
    /** The size of its content, in bytes. */
    int size();

    /** See {@link LayerDoor#offer}. */
    Optional<BooleanSupplier> offer(long now, Door out);

    /** Completes the call. */
    void succeed(Door out);
  }

  /** The queue is full when it has reached both limits, so small broadcasts get more places. */
  private static final int MAX_BROADCASTS = 4_096;

  private static final int MAX_BYTES = 512 * 1024;

  /** The approximate size of a broadcast in a packet, besides its content. */
  private static final int OVERHEAD = 40;

  /** How long a broadcast waits for a cluster after its call has succeeded. */
  private static final long ALONE_MILLIS = 60_000;

  /** The pause after a refusal for another reason than the pace. */
  private static final long RETRY_MILLIS = 50;

  private record Call(Broadcast broadcast, long at) {}

  private record Sending(Broadcast broadcast, BooleanSupplier sent) {}

  private final LayerDoor door;
  private final Lane lane;

  // The three stages of a broadcast, of which the first is only for a peer without a cluster.
  private final Deque<Call> succeeded = new ArrayDeque<>();
  private final Deque<Call> waiting = new ArrayDeque<>();
  private final Deque<Sending> sending = new ArrayDeque<>();

  private long bytes;
  private boolean scheduled;
  private boolean releasing;

  Outbox(LayerDoor door, Lane lane) {
    this.door = door;
    this.lane = lane;
  }

  void add(long now, Broadcast broadcast) {
    waiting.add(new Call(broadcast, now));
    bytes += broadcast.size() + OVERHEAD;
  }

  /** Whether further calls must be refused. */
  boolean full() {
    return succeeded.size() + waiting.size() >= MAX_BROADCASTS && bytes >= MAX_BYTES;
  }

  /** The number of broadcasts that have not been sent. */
  int size() {
    return succeeded.size() + waiting.size() + sending.size();
  }

  /** Sends what may be sent, and completes the calls. Called after every input. */
  void release(long now, Door out) {
    // A caller may make its next call as soon as one succeeds.
    if (size() == 0 || releasing) {
      return;
    }
    releasing = true;
    try {
      door.at(now);
      do {
        if (!door.firstAttempts()) {
          send(now, out);
        }
      } while (completeSent(out));
    } finally {
      releasing = false;
    }
  }

  private void send(long now, Door out) {
    boolean alone = door.seeking() && door.others() == 0;
    while (alone && !waiting.isEmpty()) {
      succeeded.add(waiting.remove());
      succeeded.getLast().broadcast().succeed(out);
    }
    int offered = 0;
    while (due(now, alone) && offerFirst(now, out)) {
      offered++;
    }
    if (offered > 0) {
      door.sendOffered(lane, out);
    }
    if (due(now, alone)) {
      retryLater(out);
    }
  }

  /** Whether the first broadcast should be sent. */
  private boolean due(long now, boolean alone) {
    if (succeeded.isEmpty()) {
      return !waiting.isEmpty();
    }
    return !alone || full() || now - succeeded.getFirst().at() >= ALONE_MILLIS;
  }

  private boolean offerFirst(long now, Door out) {
    boolean pending = succeeded.isEmpty();
    Deque<Call> stage = pending ? waiting : succeeded;
    Broadcast first = stage.getFirst().broadcast();
    Optional<BooleanSupplier> sent = first.offer(now, out);
    if (sent.isPresent()) {
      stage.remove();
      bytes -= first.size() + OVERHEAD;
      if (pending) {
        sending.add(new Sending(first, sent.get()));
      }
    }
    return sent.isPresent();
  }

  /** Returns whether any call has succeeded. */
  private boolean completeSent(Door out) {
    int before = sending.size();
    while (!sending.isEmpty() && sending.getFirst().sent().getAsBoolean()) {
      sending.remove().broadcast().succeed(out);
    }
    return sending.size() < before;
  }

  private void retryLater(Door out) {
    if (!scheduled) {
      scheduled = true;
      long paced = door.offerDelay(lane);
      out.wakeAfter(paced > 0 ? paced : RETRY_MILLIS, new OutboxWakeup(this));
    }
  }

  /** The timer has fired. Like every input, it ends with {@link #release}. */
  void woken() {
    scheduled = false;
  }
}

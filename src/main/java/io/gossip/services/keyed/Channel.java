package io.gossip.services.keyed;

import io.gossip.services.keyed.KeyedMessage.Request;
import io.gossip.services.keyed.KeyedMessage.SentAt;
import io.gossip.services.keyed.KeyedMessage.Taken;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The messages to and from one other endpoint. One numbered batch is in flight at a time, and is
 * repeated until it is acknowledged, so a broken connection loses, repeats and reorders nothing. An
 * endpoint that gives up on the other replaces the channel with one of a higher epoch, which makes
 * the other replace it too.
 *
 * <p>Requests are added in the order of their IDs. Their budgets count from time 0 while they are
 * here, so that each transmission can state what is left.
 */
final class Channel {
  private static final int BATCH_BYTES = 256 * 1024;

  final long epoch;
  final Route route = new Route();
  private final ArrayDeque<KeyedMessage> queue = new ArrayDeque<>();
  private long queuedBytes;

  /** The batch in flight. Only one acknowledgement counts for it, however often it is sent. */
  private @Nullable List<KeyedMessage> unacknowledged;

  private long acknowledgedBatches;
  private long receivedBatches;

  // The IDs of the last requests that have arrived, and that have been put into a batch. They rise.
  private long lastDelivered;
  private long lastBatched;

  /** The attempts to send the current batch that have not certainly failed. */
  private int exposures;

  Channel(long epoch) {
    this.epoch = epoch;
  }

  void add(KeyedMessage message) {
    queue.add(message);
    queuedBytes += message.size();
  }

  /** Removes the oldest message of an endpoint to itself. */
  @Nullable KeyedMessage poll(long now) {
    if (queue.isEmpty()) {
      return null;
    }
    KeyedMessage message = take();
    lastDelivered = lastBatched;
    return asOf(now, message);
  }

  private KeyedMessage take() {
    KeyedMessage message = queue.remove();
    queuedBytes -= message.size();
    if (message instanceof Request request) {
      assert request.id() > lastBatched;
      lastBatched = request.id();
    }
    return message;
  }

  private static KeyedMessage asOf(long now, KeyedMessage message) {
    return message instanceof Request request ? request.after(now) : message;
  }

  /** Transmits these requests no more. Otherwise, they would run when a broken link returns. */
  void cancel(Set<Long> requests) {
    queue.removeIf(message -> isAmong(message, requests));
    queuedBytes = queue.stream().mapToLong(KeyedMessage::size).sum();
    if (unacknowledged != null) {
      unacknowledged.removeIf(message -> isAmong(message, requests));
    }
  }

  private static boolean isAmong(KeyedMessage message, Set<Long> requests) {
    return message instanceof Request request && requests.contains(request.id());
  }

  boolean full() {
    return queuedBytes > Settings.MAX_BYTES;
  }

  boolean empty() {
    return unacknowledged == null && queue.isEmpty();
  }

  /** Whether the request with this ID may have reached the other endpoint. */
  boolean exposed(long request) {
    return request <= (exposures > 0 ? lastBatched : lastDelivered);
  }

  /** The number of the batch that is in flight, or that will be sent next. */
  long number() {
    return acknowledgedBatches + 1;
  }

  /** Begins an attempt to send the current batch. The channel must not be empty. */
  Batch transmit(long now, long from, long to, RemoteClock clock) {
    if (unacknowledged == null) {
      unacknowledged = new ArrayList<>();
      long rest = Math.max(0, queuedBytes - BATCH_BYTES);
      while (queuedBytes > rest && (number() > 1 || mayOpen(queue.element()))) {
        unacknowledged.add(take());
      }
    }
    exposures++;
    List<KeyedMessage> messages = new ArrayList<>(unacknowledged.size() + 1);
    if (clock.known() && lastBatched > lastDelivered) {
      messages.add(new SentAt(clock.at(now)));
    }
    for (KeyedMessage message : unacknowledged) {
      messages.add(asOf(now, message));
    }
    return new Batch(from, to, epoch, number(), messages);
  }

  /**
   * The first acknowledgement tells the receiver's time, which a deadline needs. It also shows that
   * a member that has returned is the same process.
   */
  private static boolean mayOpen(KeyedMessage message) {
    return !(message instanceof Request || message instanceof Taken);
  }

  void acknowledged() {
    assert unacknowledged != null;
    unacknowledged = null;
    acknowledgedBatches++;
    lastDelivered = lastBatched;
    exposures = 0;
  }

  /** Ends an attempt to send the current batch that certainly had no effect. */
  void undelivered() {
    assert exposures > 0;
    exposures--;
  }

  /** Notes a received batch, and returns whether it is new. */
  boolean receive(long number) {
    boolean fresh = number > receivedBatches;
    receivedBatches = Math.max(receivedBatches, number);
    return fresh;
  }
}

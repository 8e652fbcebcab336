package io.gossip.keyed;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages to and from one other endpoint. One numbered batch is in flight at a time, and is
 * repeated until it is acknowledged, so a broken connection loses, repeats and reorders nothing. An
 * endpoint that gives up on the other replaces the channel with one of a higher epoch, which makes
 * the other replace it too.
 */
final class Channel {
  private static final int BATCH_BYTES = 256 * 1024;
  private static final long FIRST_PAUSE_MILLIS = 10;
  private static final long LONGEST_PAUSE_MILLIS = 500;

  final long epoch;
  private final ArrayDeque<KeyedMessage> queue = new ArrayDeque<>();
  private long queuedBytes;
  private @Nullable Batch unacknowledged;
  private boolean inFlight;
  private long acknowledgedBatches;
  private long receivedBatches;

  // These count messages since the start of the epoch.
  private long added;
  private long batchEnd;
  private long exposed;
  private long exposedBeforeAttempt;

  private long retryAt = Long.MIN_VALUE;
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private long undeliverableSince = Long.MAX_VALUE;

  Channel(long epoch) {
    this.epoch = epoch;
  }

  /** Queues a message and returns its position. */
  long add(KeyedMessage message) {
    queue.add(message);
    queuedBytes += message.size();
    return added++;
  }

  /** Removes the oldest queued message. */
  @Nullable KeyedMessage poll() {
    KeyedMessage message = queue.poll();
    queuedBytes -= message == null ? 0 : message.size();
    return message;
  }

  boolean full() {
    return queuedBytes > Settings.MAX_BYTES;
  }

  boolean empty() {
    return unacknowledged == null && queue.isEmpty();
  }

  /** Whether the message at this position may have reached the other endpoint. */
  boolean exposed(long position) {
    return position < exposed;
  }

  /** Returns the batch to send now, if any. */
  @Nullable Batch next(long now, long from, long to) {
    if (inFlight || empty() || now < retryAt) {
      return null;
    }
    exposedBeforeAttempt = exposed;
    if (unacknowledged == null) {
      List<KeyedMessage> messages = new ArrayList<>();
      long rest = Math.max(0, queuedBytes - BATCH_BYTES);
      while (queuedBytes > rest) {
        messages.add(poll());
      }
      unacknowledged = new Batch(from, to, epoch, acknowledgedBatches + 1, messages);
      batchEnd = added - queue.size();
    }
    exposed = batchEnd;
    inFlight = true;
    return unacknowledged;
  }

  void acknowledged() {
    inFlight = false;
    unacknowledged = null;
    acknowledgedBatches++;
    pauseMillis = FIRST_PAUSE_MILLIS;
    undeliverableSince = Long.MAX_VALUE;
  }

  /**
   * Ends an attempt without an acknowledgement.
   *
   * @param undelivered whether this attempt certainly had no effect
   */
  void failed(long now, boolean undelivered) {
    inFlight = false;
    retryAt = now + pauseMillis;
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
    undeliverableSince = undelivered ? Math.min(now, undeliverableSince) : Long.MAX_VALUE;
    if (undelivered) {
      exposed = exposedBeforeAttempt;
    }
  }

  boolean undeliverableSince(long time) {
    return undeliverableSince <= time;
  }

  /** Notes a received batch, and returns whether it is new. */
  boolean receive(long number) {
    boolean fresh = number > receivedBatches;
    receivedBatches = Math.max(receivedBatches, number);
    return fresh;
  }
}

package io.gossip.services.keyed;

import java.util.List;

/**
 * The unit of transfer between two endpoints. It is repeated until it is acknowledged.
 *
 * @param from the sender's session
 * @param to the receiver's session
 * @param epoch see {@link Channel}
 * @param number the position in the epoch, from 1
 */
public record Batch(long from, long to, long epoch, long number, List<KeyedMessage> messages) {
  /**
   * The response to a batch.
   *
   * @param epoch the receiver's epoch
   * @param time the receiver's monotonic clock
   */
  public record Ack(Verdict verdict, long epoch, long time) {}

  /** What the receiver did with a batch. The order is part of the wire format. */
  public enum Verdict {
    /** It was processed, now or earlier. */
    ACCEPTED,
    /** The receiver does not consider the sender a live member yet, or the batch came too late. */
    DEFERRED,
    /** The receiver has begun a later epoch. */
    OUTDATED,
    /** The addressed session has ended for good. */
    NO_SESSION
  }
}

package io.gossip.core.message.serf;

import org.jspecify.annotations.NullMarked;

/**
 * Identifies a user event of a vertx-gossip peer, which numbers its events in each run.
 *
 * @param run the sender's run ID, an unsigned 32-bit number
 * @param firstTime the Lamport time of the run's first event
 * @param number counts the run's events from 1
 */
@NullMarked
public record EventId(long run, long firstTime, long number) {
  /** Serf agents send no ID, and drop that of an event that they keep. */
  public static final EventId NONE = new EventId(0, 0, 0);

  public boolean missing() {
    return number == 0;
  }
}

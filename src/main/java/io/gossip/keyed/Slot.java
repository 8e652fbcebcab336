package io.gossip.keyed;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A key on a server: its instance, if it has one, and the requests that wait for it. */
final class Slot {
  enum Stage {
    /** No instance yet. */
    WAITING,
    LOADING,
    IDLE,
    HANDLING,
    /** Waits for its turn to be released. */
    RETIRED,
    RELEASING
  }

  final String key;
  Stage stage = Stage.WAITING;
  @Nullable Object state;
  long token;
  int worker;

  /** Numbers the tasks, so that the result of one that has timed out is ignored. */
  int step;

  /** Whether the instance must be released instead of running another request. */
  boolean evicted;

  /** The time at which the stage began. */
  long since;

  /** Null while no request waits, which keeps idle keys small. */
  @Nullable ArrayDeque<Delivery> mailbox;

  @Nullable Delivery running;

  // The links of the one SlotList that holds this slot
  Slot previous = this;
  Slot next = this;

  Slot(String key) {
    this.key = key;
  }

  void unlink() {
    previous.next = next;
    next.previous = previous;
    previous = this;
    next = this;
  }
}

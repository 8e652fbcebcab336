package io.gossip.services.keyed;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** A key on a server: its instance, if it has one, and the requests that wait for it. */
final class Slot {
  final String key;
  Stage stage = Stage.WAITING;
  @Nullable Object state;
  long token;
  int worker;
  long loadedAt;

  /** Numbers the instances, so that one that has ended cannot affect its successor. */
  int instance;

  /** An instance runs one task at a time, and does not end during one. */
  @Nullable Task task;

  Ending ending = Ending.IDLE;

  /** Whether a request waits for the release. */
  boolean wanted;

  /** Whether a load or a release waits for a request to this key. */
  boolean hurried;

  /** Whether the instance must be released instead of running another request. */
  boolean evicted;

  /** Whether the instance has ended itself during its load. It still runs one request. */
  boolean endedInLoad;

  /** Whether another server may have loaded the key, although none has said so. */
  boolean contested;

  /** Whether a release of this instance has failed. */
  boolean releaseFailed;

  /** The start of the first attempt to release the instance. */
  long firstRelease;

  /** When the next attempt is due. */
  long retryAt;

  Timers.LastRun lastTimerRun = Timers.LastRun.NONE;

  /** The end of the last request. */
  long idleSince;

  /** Null while no request waits, which keeps idle keys small. */
  @Nullable ArrayDeque<Delivery> mailbox;

  int mailboxBytes;
  @Nullable Delivery running;

  // The links of the one SlotList that holds this slot
  Slot previous = this;
  Slot next = this;

  Slot(String key) {
    this.key = key;
  }

  void enter(Stage next) {
    if (!stage.leadsTo(next)) {
      throw new IllegalStateException("a key cannot go from " + stage + " to " + next);
    }
    stage = next;
  }

  /** Ends the request that its handler has run, if any. */
  void respond(Result result) {
    if (running != null) {
      running.respond(result);
      running = null;
    }
  }

  /** Forgets the instance. */
  void clear() {
    assert task == null && running == null;
    unlink();
    instance++;
    enter(Stage.WAITING);
    state = null;
    ending = Ending.IDLE;
    evicted = false;
    endedInLoad = false;
    wanted = false;
    contested = false;
    releaseFailed = false;
  }

  void unlink() {
    previous.next = next;
    next.previous = previous;
    previous = this;
    next = this;
  }
}

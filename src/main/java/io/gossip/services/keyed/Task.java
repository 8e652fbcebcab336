package io.gossip.services.keyed;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One load, request, timer or release of an instance. Any thread may use its public methods. */
public final class Task {
  private static final long QUEUED = Long.MAX_VALUE;
  private static final int MAX_WAITERS = 256;

  final Slot slot;
  final int instance;

  /** Its place among the tasks of this endpoint. */
  final long number;

  /** A number that no other task in the cluster has. */
  final long id;

  final long dispatched;

  /** The time from which it may no longer start. */
  final long deadline;

  /** The last time at which an earlier task completed, or else its dispatch. */
  long movedAt;

  // Set by Pace when the task starts
  @Nullable Pace pace;
  boolean uncontended;

  private final int worker;
  private final long token;
  private final @Nullable Object state;
  private final Ending ending;
  private volatile long started;
  private volatile boolean withdrawn;
  private volatile boolean ended;
  private volatile boolean urgent;
  private volatile @Nullable List<Long> waiters;

  Task(Slot slot, long number, long id, long now, long deadline) {
    this.slot = slot;
    this.instance = slot.instance;
    this.id = id;
    this.number = number;
    this.dispatched = now;
    this.movedAt = now;
    this.deadline = deadline;
    this.worker = slot.worker;
    this.token = slot.token;
    this.state = slot.state;
    this.ending = slot.ending;
    this.started = now;
  }

  public String key() {
    return slot.key;
  }

  /** The worker that runs all tasks of this instance. */
  public int worker() {
    return worker;
  }

  /** The instance's fencing token; 0 unless the service is exclusive. */
  public long token() {
    return token;
  }

  /** The result of the instance's load. */
  public @Nullable Object state() {
    return state;
  }

  /** The reason for a release. */
  public Ending ending() {
    return ending;
  }

  /**
   * Stops the task's clock until {@link #start}. A host whose worker may be busy calls this as soon
   * as it receives the task.
   */
  public void queue() {
    started = QUEUED;
  }

  /**
   * Starts the clock of a queued task.
   *
   * @return false if it has waited too long. The host must then report a failure, for a request
   *     NOT_RUN, without calling the application
   */
  public boolean start(long now) {
    if (now >= deadline) {
      return false;
    }
    started = now;
    return !withdrawn;
  }

  /** The start of its time limit; {@link Long#MAX_VALUE} until its function is called. */
  long limitStart() {
    return Math.max(started, movedAt);
  }

  /**
   * Withdraws a task that has not started by its deadline, and returns whether it never will. This
   * and {@link #start} each write before they read, so at least one sees the other.
   */
  boolean withdraw(long now) {
    if (now < deadline || started != QUEUED) {
      return false;
    }
    withdrawn = true;
    return started == QUEUED;
  }

  /** False once the task has ended or timed out. */
  boolean current() {
    return !ended;
  }

  void end() {
    ended = true;
  }

  /** Whether its instance has not ended. Only for the endpoint's thread. */
  boolean instanceAlive() {
    return slot.instance == instance;
  }

  /** Whether it holds up a load or a release, so that its requests must not wait for a Pace. */
  boolean urgent() {
    return urgent;
  }

  void hurry() {
    urgent = true;
  }

  /** The IDs of the tasks that wait for this one, directly or not. The list is never changed. */
  List<Long> waiters() {
    List<Long> known = waiters;
    return known == null ? List.of() : known;
  }

  void addWaiter(long task) {
    List<Long> known = waiters();
    if (known.size() < MAX_WAITERS && task != id && !known.contains(task)) {
      List<Long> more = new ArrayList<>(known);
      more.add(task);
      waiters = more;
    }
  }
}

package io.gossip.services.keyed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The running calls of the application's functions, in the order in which they began. */
final class Tasks {
  /** How long a task may wait for its worker. Without a limit, a blocked one would hold a drain. */
  static final long MAX_QUEUE_MILLIS = 60_000;

  /** Spreads consecutive numbers over all longs. */
  private static final long ID_STEP = 0x9e3779b97f4a7c15L;

  private final long session;
  private final Workers workers;
  private final Map<Slot, Task> running = new LinkedHashMap<>();
  private long begun;

  /** The lowest number among the tasks that have completed since {@link #creditProgress}. */
  private long firstCompleted = Long.MAX_VALUE;

  private long completedAt;

  Tasks(long session, Workers workers) {
    this.session = session;
    this.workers = workers;
  }

  List<Task> running() {
    return List.copyOf(running.values());
  }

  /** Begins the task of a slot's stage. It may not start after the deadline. */
  Task begin(long now, Slot slot, long deadline, @Nullable Pace pace) {
    assert slot.task == null;
    begun++;
    long limit = now + Math.max(MAX_QUEUE_MILLIS, workers.settings().timeoutMillis());
    Task task = new Task(slot, begun, session + begun * ID_STEP, now, Math.min(deadline, limit));
    if (slot.hurried || slot.stage == Stage.LOADING || slot.stage == Stage.RELEASING) {
      task.hurry();
    }
    if (pace != null) {
      pace.start(now, task);
    }
    slot.task = task;
    running.put(slot, task);
    return task;
  }

  /** Ends a task whose function has completed. Returns false if it was given up before. */
  boolean complete(long now, Task task) {
    if (!task.current()) {
      return false;
    }
    firstCompleted = Math.min(firstCompleted, task.number);
    completedAt = now;
    end(now, task, true);
    return true;
  }

  void giveUp(long now, Task task) {
    end(now, task, false);
  }

  private void end(long now, Task task, boolean completed) {
    task.end();
    task.slot.task = null;
    running.remove(task.slot);
    if (task.pace != null) {
      task.pace.end(now, task, completed);
    }
  }

  /**
   * Restarts the time limit of the calls that began after one that has completed. They may have
   * been waiting behind it for a connection, and giving them up would only add to that queue.
   */
  void creditProgress() {
    for (Task task : running.values()) {
      if (task.number > firstCompleted) {
        task.movedAt = Math.max(task.movedAt, completedAt);
      }
    }
    firstCompleted = Long.MAX_VALUE;
  }
}

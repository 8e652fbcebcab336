package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.model.Host;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.task.HeartbeatTask;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs MicroRaft's tasks on the node's event loop, one after the other. MicroRaft assumes that a
 * task never runs inside another, which would see half of a change to the log or the term.
 */
final class Turns implements RaftNodeExecutor {
  /** What the replica adds to MicroRaft's tasks. */
  interface Owner {
    /** Called when the queue is empty, so that MicroRaft's state is consistent. */
    void afterTasks();

    /** Converts the delay of a timer to the host's milliseconds. */
    long hostDelay(Runnable task, long delay, TimeUnit unit);

    boolean ended();
  }

  private final Host host;
  private final Owner owner;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private @Nullable Timer heartbeat;
  private boolean running;

  Turns(Host host, Owner owner) {
    this.host = host;
    this.owner = owner;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (!running) {
      running = true;
      try {
        drain();
        owner.afterTasks();
      } finally {
        running = false;
      }
    }
  }

  /** Runs the queued tasks. {@link Owner#afterTasks} calls it for the tasks that it has caused. */
  void drain() {
    for (Runnable next = tasks.poll(); next != null; next = tasks.poll()) {
      next.run();
    }
  }

  @Override
  public void submit(Runnable task) {
    execute(task);
  }

  @Override
  public void schedule(Runnable task, long delay, TimeUnit unit) {
    Timer timer = new Timer(task);
    if (task instanceof HeartbeatTask) {
      heartbeat = timer;
    }
    host.after(owner.hostDelay(task, delay, unit), timer::fire);
  }

  /**
   * Runs the periodic task early. On a follower, it starts an election if the leader is overdue.
   */
  void heartbeatNow() {
    if (heartbeat != null) {
      heartbeat.fire();
    }
  }

  private final class Timer {
    private final Runnable task;
    private boolean fired;

    Timer(Runnable task) {
      this.task = task;
    }

    void fire() {
      // The host's timers cannot be canceled, and would otherwise keep an ended replica running.
      if (!fired && !owner.ended()) {
        fired = true;
        execute(task);
      }
    }
  }
}

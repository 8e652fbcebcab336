package io.gossip.keyed;

import org.jspecify.annotations.Nullable;

/** One load, request or release of an instance. Any thread may read it. */
public final class Task {
  final Slot slot;
  private final int step;
  private final int worker;
  private final long token;
  private final @Nullable Object state;

  Task(Slot slot) {
    this.slot = slot;
    this.step = ++slot.step;
    this.worker = slot.worker;
    this.token = slot.token;
    this.state = slot.state;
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

  /** False once the task has ended or timed out. */
  boolean current() {
    return slot.step == step;
  }
}

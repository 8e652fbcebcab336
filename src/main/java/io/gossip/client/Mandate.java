package io.gossip.client;

/** This process's leadership of a task. */
public sealed interface Mandate {
  /** Returns the task name. */
  String task();

  /**
   * Leadership established by consensus among the nodes of a Vert.x cluster.
   *
   * @param fence the fencing token, greater than those of all previous leaders of the task; pass it
   *     to the protected resource so that the resource can reject a stale leader
   */
  record Agreed(String task, long fence) implements Mandate {}

  /**
   * Leadership without consensus: in this member's view, it is the candidate with the lowest name.
   * During a network partition, each side has its own leader, and immediately after a change there
   * may be two or none.
   */
  record Likely(String task) implements Mandate {}
}

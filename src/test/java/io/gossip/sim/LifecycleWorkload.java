package io.gossip.sim;

import java.util.List;

/** The calls that an application makes during a {@link Lifecycle}, with their oracle. */
interface LifecycleWorkload {
  /** A process has started, and has not received anything yet. */
  default void started(Life member) {}

  /**
   * Makes a few calls on a member that accepts them. Runs within an input of its peer.
   *
   * @param succeeded must be run once, when all of these calls have succeeded
   */
  void call(Life member, Runnable succeeded);

  /** Makes the calls of one second of a busy application. Runs within an input of its peer. */
  default void load(Life member) {}

  /** A process is about to end, gracefully or by a crash. */
  default void ending(Life member) {}

  /** An incident is over, and the cluster has been whole and without calls for a while. */
  void settled(List<Life> running);
}

package io.gossip.faults;

import io.gossip.harness.OnHost;

/** An agent of either kind on one of the hosts, which a test starts, disturbs and observes. */
interface Watched extends AutoCloseable {
  void start() throws Exception;

  OnHost process();

  /** SIGKILL; returns when the process is gone. */
  default void kill() throws InterruptedException {
    process().kill();
  }

  /** SIGSTOP or SIGCONT. */
  default void signal(String name) throws Exception {
    process().signal(name);
  }

  /** The states in which it has listed the members. */
  Timeline timeline();

  @Override
  void close();
}

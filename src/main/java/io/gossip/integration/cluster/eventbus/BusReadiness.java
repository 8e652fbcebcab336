package io.gossip.integration.cluster.eventbus;

import java.util.Collection;

/**
 * Keeps a new node unready until it has reached the event bus of another node, so that a rollout
 * does not replace working nodes with broken ones. Has no timer and does no I/O.
 *
 * <p>A node waits only for nodes that have passed this check, and it passes for good. The check
 * therefore never makes all nodes unready.
 */
final class BusReadiness {
  /** The names are sent to other nodes. */
  enum Status {
    /** Has not passed the check. */
    WAITING,
    /** Has passed, and knows of no fault of its own. */
    READY,
    /** Has passed, but is probably the reason if a new node cannot reach it. */
    FAULTY,
    /** Has not reported yet. */
    UNKNOWN
  }

  private boolean passed;

  boolean passed() {
    return passed;
  }

  /** Passes the check, because a probe has succeeded or probes cannot work on this node. */
  void pass() {
    passed = true;
  }

  /**
   * Passes the check unless there is a node to wait for. Faulty nodes do not count, or the first
   * repaired node could never start to replace them.
   *
   * @param others the status of each other node that is not closing
   * @param ownCertificateRejected if true, this node cannot replace the faulty nodes, and waits for
   *     them too
   */
  void update(Collection<Status> others, boolean ownCertificateRejected) {
    passed |=
        !others.contains(Status.READY)
            && !(ownCertificateRejected && others.contains(Status.FAULTY));
  }

  Status status(boolean faulty) {
    if (!passed) {
      return Status.WAITING;
    }
    return faulty ? Status.FAULTY : Status.READY;
  }
}

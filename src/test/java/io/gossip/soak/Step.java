package io.gossip.soak;

/**
 * An operation or fault that a three-node cluster must survive. Each ends with three nodes. Durable
 * nodes are decommissioned before an update or scaling removes them.
 */
enum Step {
  /** Three times: starts a node, waits for its readiness check, and stops an old one. */
  ROLLING,
  /** Starts three nodes, waits for their readiness checks, and stops all old ones at once. */
  BLUE_GREEN,
  /** Scales to five nodes, then stops any two at once. */
  SCALE_OUT,
  /** Scales to one or two nodes and back. */
  SCALE_IN,
  /** Sends SIGKILL to a node and replaces it. */
  KILL,
  /** Kills a node and stops another before either is replaced. */
  KILL_AND_STOP,
  /** Suspends a node with SIGSTOP, then resumes it. */
  PAUSE,
  /** Drops all packets to and from a node, then restores the network. */
  PARTITION,
  /** Kills an isolated node, so that no closed connection reveals the failure. */
  HOST_LOSS,
  /** Stops each node in turn, and starts a new one with its data directory. */
  RESTART,
  /** Sends SIGKILL to all nodes at once, and starts new ones with their data directories. */
  KILL_ALL;

  boolean needsDataDirectories() {
    return this == RESTART || this == KILL_ALL;
  }

  boolean keepsProcesses() {
    return this == PAUSE || this == PARTITION;
  }

  boolean needsNamespaces() {
    return this == PARTITION || this == HOST_LOSS;
  }
}

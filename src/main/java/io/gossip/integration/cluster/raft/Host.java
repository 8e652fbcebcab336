package io.gossip.integration.cluster.raft;

import io.gossip.member.Bytes;
import java.util.List;
import java.util.Random;

/**
 * What the replicas ask of the process that they live in. All of it, and all that calls them, is on
 * one thread.
 */
public interface Host {
  /** ID of this node. A durable node keeps it across restarts. */
  String self();

  /** The ID of a present node's current process, which identifies its calls and locks. */
  default String run(String node) {
    return node;
  }

  /** Whether the node has a disk. A node never seen before is assumed to be like this one. */
  default boolean durable(String node) {
    return false;
  }

  /** Ids of all nodes that are present, this one included, sorted. */
  List<String> nodes();

  /** The {@link Consensus#FEATURE_LEVEL} that a present node advertises; 0 if none. */
  int featureLevel(String node);

  /** Whether a node that is not present can never come back: it has left, or started anew. */
  boolean ended(String node);

  /** Milliseconds of a clock that only goes on. */
  long now();

  /** Milliseconds since 1970, as well as this host knows them. */
  long time();

  void after(long millis, Runnable task);

  /** Runs the task after the input that has already arrived. */
  default void soon(Runnable task) {
    after(0, task);
  }

  /** Sends a message, which may get lost, come late or twice. */
  void send(String node, Bytes message);

  /** Tells all nodes, and those that come later, instead of what was told before. */
  void announce(Bytes told);

  /** A successor has replaced a group that lost its quorum. The latest writes may be lost. */
  default void recovered(Group next) {}

  Random random();
}

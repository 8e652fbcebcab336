package io.gossip.shareddata.raft.model;

import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The services that Raft needs from its process. All calls in both directions happen on one thread.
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

  /** Whether a present or former node has the client role. */
  default boolean client(String node) {
    return false;
  }

  /** The option {@code voters} of a present node; empty if it does not advertise it. */
  default OptionalInt voters(String node) {
    return OptionalInt.empty();
  }

  /** Where a present or former node runs. */
  default Place place(String node) {
    return Place.UNKNOWN;
  }

  /** Whether an absent node was seen to leave by itself, as opposed to failing first. */
  default boolean leftInOrder(String node) {
    return false;
  }

  /** The state of the member that has a node's name; empty if no such member is listed. */
  default Optional<MemberState> memberState(String node) {
    return Optional.empty();
  }

  /** Whether a process was declared failed only for its silence, so that it may still run. */
  default boolean timedOut(String run) {
    return false;
  }

  /** Whether a live member may be a node whose description has not arrived yet. */
  default boolean awaitsDescription() {
    return false;
  }

  /** Why this node waits as a minority, whose group could be a second one; empty if it does not. */
  default Optional<String> minority() {
    return Optional.empty();
  }

  /** The sorted IDs of all present nodes, including this one. */
  List<String> nodes();

  /** Whether an absent node can never return, because it has left or restarted. */
  boolean ended(String node);

  /** Monotonic time in milliseconds. */
  long now();

  /** This host's wall clock, in epoch milliseconds. */
  long time();

  void after(long millis, Runnable task);

  /** Runs the task after the input that has already arrived. */
  default void soon(Runnable task) {
    after(0, task);
  }

  /**
   * Runs long work on another thread, and completes later on this one. The work must use nothing
   * that this thread changes.
   */
  default <T> CompletableFuture<T> compute(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, this::soon);
  }

  /** Sends a message, which may be lost, delayed or duplicated. */
  void send(String node, ByteWriter message);

  /** False while the connection to the node fails, so that at most small messages arrive. */
  default boolean connected(String node) {
    return true;
  }

  /** Publishes a value to all current and future nodes, replacing the previous one. */
  void announce(Bytes told);

  /** A successor has replaced a group that lost its quorum. The latest writes may be lost. */
  default void recovered(Group next) {}

  /**
   * This node has given up acknowledged writes, which every member should report.
   *
   * @param id the same on all nodes that give up this data
   */
  default void discarded(String id, String message) {}

  Random random();
}

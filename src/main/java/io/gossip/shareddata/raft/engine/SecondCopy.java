package io.gossip.shareddata.raft.engine;

import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Host;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Holds back the responses of a sole voter without a disk until a learner has their entries. After
 * a crash of that voter, the recovery continues from the learner's copy, and would otherwise repeat
 * counter values and grant locks again.
 *
 * <p>A learner has no vote, so it must not stop the group. It is waited for only while it is
 * present and keeps up.
 */
final class SecondCopy {
  /** A learner that takes longer is not waited for until it has caught up. */
  private static final long WAIT_MILLIS = 1_000;

  private static final long POLL_MILLIS = 20;

  private record Response(long index, long deadline, Runnable send) {}

  private final Host host;
  private final Supplier<Followers> followers;
  private final Supplier<List<Endpoint>> learners;
  private final Deque<Response> held = new ArrayDeque<>();
  private final Set<Endpoint> awaited = new HashSet<>();

  /** The index that a learner must reach before it is waited for again. */
  private long missedIndex;

  private boolean polling;

  /**
   * Creates the queue of one replica.
   *
   * @param learners the learners of this replica while it is a sole voter that leads; else none
   */
  SecondCopy(Host host, Supplier<Followers> followers, Supplier<List<Endpoint>> learners) {
    this.host = host;
    this.followers = followers;
    this.learners = learners;
  }

  /** Sends a response that may reveal the entries up to the index. */
  void respond(long index, Runnable send) {
    if (awaited.isEmpty() && held.isEmpty()) {
      send.run();
      return;
    }
    held.add(new Response(index, host.now() + WAIT_MILLIS, send));
    release();
    poll();
  }

  /** Notes that a replica has responded to the leader. */
  void heard(Endpoint replica) {
    if (!awaited.contains(replica)
        && learners.get().contains(replica)
        && followers.get().healthySince(replica, Long.MIN_VALUE)
        && followers.get().has(replica, missedIndex)) {
      awaited.add(replica);
    }
    release();
  }

  /** Forgets the responses of a replica that has ended. Their callers ask the next leader. */
  void end() {
    held.clear();
  }

  private void release() {
    if (held.isEmpty()) {
      return;
    }
    awaited.retainAll(learners.get());
    awaited.removeIf(learner -> !host.nodes().contains(learner.node()));
    // A local caller runs at once, and may add or release further responses.
    while (!held.isEmpty() && copied(held.element().index)) {
      held.remove().send.run();
    }
  }

  private boolean copied(long index) {
    return awaited.isEmpty()
        || awaited.stream().anyMatch(learner -> followers.get().has(learner, index));
  }

  private void poll() {
    if (polling || held.isEmpty()) {
      return;
    }
    polling = true;
    host.after(
        POLL_MILLIS,
        () -> {
          polling = false;
          if (!held.isEmpty() && host.now() >= held.element().deadline) {
            missedIndex = held.getLast().index;
            awaited.clear();
          }
          release();
          poll();
        });
  }
}

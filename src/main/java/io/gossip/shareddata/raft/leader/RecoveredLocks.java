package io.gossip.shareddata.raft.leader;

import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.data.DataStateMachine.Waiting;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Outbox;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation.Caller;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the holders of locks whether they still use them, because a recovered copy may contain locks
 * whose release was among the lost writes. The first pass in a group is fast. Later passes make up
 * for lost messages, at a rate that does not depend on the number of locks.
 */
final class RecoveredLocks {
  private static final int FIRST_PASS_LOCKS_PER_TICK = 500;
  private static final int LOCKS_PER_ROUND = 100;
  private static final long ROUND_MILLIS = 2_000;

  private final Host host;
  private final Outbox outbox;
  private final NodeTracker nodeTracker;
  private @Nullable Group group;
  private boolean firstPass;
  private long roundAt;

  /** The last lock that was checked; {@code null} between two passes. */
  private @Nullable String position;

  RecoveredLocks(Host host, Outbox outbox, NodeTracker nodeTracker) {
    this.host = host;
    this.outbox = outbox;
    this.nodeTracker = nodeTracker;
  }

  /**
   * Checks the next locks, if that is due.
   *
   * @param evict ends a node's life, if it holds a lock of an earlier one
   */
  void check(
      GroupView view,
      DataStateMachine state,
      Map<String, Long> lives,
      ObjLongConsumer<String> evict) {
    if (!view.group().equals(group)) {
      group = view.group();
      firstPass = true;
      position = null;
    }
    if (!firstPass && host.now() < roundAt) {
      return;
    }
    roundAt = host.now() + ROUND_MILLIS;
    for (int left = firstPass ? FIRST_PASS_LOCKS_PER_TICK : LOCKS_PER_ROUND; left > 0; left--) {
      Waiting lock = state.heldAfter(position);
      if (lock == null) {
        position = null;
        firstPass = false;
        return;
      }
      position = lock.lock();
      Caller owner = lock.owner();
      long life = lives.getOrDefault(owner.node(), 0L);
      if (owner.life() < life) {
        evict.accept(owner.node(), life);
      } else {
        outbox.send(
            nodeTracker.nodeOf(owner.node()),
            new ControlMessage.LockCheck(
                new Held(lock.lock(), owner.life(), owner.number(), lock.fence())));
      }
    }
  }
}

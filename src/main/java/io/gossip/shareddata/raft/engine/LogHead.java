package io.gossip.shareddata.raft.engine;

import io.microraft.RaftNode;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.log.RaftLog;
import io.microraft.impl.util.ArrayRingbuffer;
import java.lang.reflect.Field;

/**
 * Works around a defect of MicroRaft 0.9. After a snapshot it sets the head of its log a fixed
 * number of entries back, even if it has already dropped those entries, as after a restart or an
 * installed snapshot. As leader it then fails on every append to a follower that needs one of them,
 * instead of sending the snapshot. No public interface controls the head.
 */
final class LogHead {
  private LogHead() {}

  /** Moves the head to the first entry that exists. */
  static void repair(RaftNode raft) {
    repair(((RaftNodeImpl) raft).state().log());
  }

  static void repair(RaftLog log) {
    ArrayRingbuffer<?> entries = entries(log);
    while (!entries.isEmpty() && entries.read(entries.headSequence()) == null) {
      entries.setHeadSequence(entries.headSequence() + 1);
    }
  }

  private static ArrayRingbuffer<?> entries(RaftLog log) {
    try {
      Field field = RaftLog.class.getDeclaredField("log");
      field.setAccessible(true);
      return (ArrayRingbuffer<?>) field.get(log);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot repair the Raft log; use MicroRaft 0.9", e);
    }
  }
}

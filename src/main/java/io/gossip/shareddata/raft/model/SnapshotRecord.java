package io.gossip.shareddata.raft.model;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;

/**
 * One record of a snapshot. Snapshots and backups store each record in the layout of an {@link
 * Operation}, and only this file knows which of its fields holds what.
 */
public sealed interface SnapshotRecord {
  Operation encode();

  /**
   * The first record, of kind {@code TIME}.
   *
   * @param time the time of the log, in epoch ms
   * @param history the encoded history of writes; empty if the snapshot has none
   */
  record Header(long time, long fenceBase, long clockSkew, Bytes history, GroupSize groupSize)
      implements SnapshotRecord {
    public static Header decode(Operation saved) {
      return new Header(
          saved.time(),
          saved.first(),
          saved.second(),
          saved.value(),
          GroupSize.decode(saved.key()));
    }

    @Override
    public Operation encode() {
      return Operation.of(Kind.TIME, "", groupSize.encode())
          .with(history)
          .numbers(fenceBase, clockSkew)
          .at(time);
    }
  }

  /** An entry of a map, which expires at the given time of the log. */
  record MapEntry(String map, Bytes key, Bytes value, long expiresAt) implements SnapshotRecord {
    public static MapEntry decode(Operation saved) {
      return new MapEntry(saved.name(), saved.key(), saved.value(), saved.first());
    }

    @Override
    public Operation encode() {
      return new Operation(
          Kind.IS_ENTRY, Caller.NONE, 0, map, key, value, Bytes.EMPTY, expiresAt, 0);
    }
  }

  /** A counter. Earlier releases also saved those at zero. */
  record Counter(String name, long value) implements SnapshotRecord {
    public static Counter decode(Operation saved) {
      return new Counter(saved.name(), saved.first());
    }

    @Override
    public Operation encode() {
      return Operation.of(Kind.IS_COUNTER, name).numbers(value, 0);
    }
  }

  /**
   * A request in the queue of a lock. The records of one lock are in the order of its queue.
   *
   * @param fence its fencing token, or 0 while it waits
   * @param since when it got the lock or began to wait, in epoch ms
   */
  record LockRequest(String lock, Caller owner, long fence, long since) implements SnapshotRecord {
    public static LockRequest decode(Operation saved) {
      return new LockRequest(saved.name(), saved.caller(), saved.first(), saved.second());
    }

    @Override
    public Operation encode() {
      return Operation.of(Kind.IS_WAITING, lock).from(owner).numbers(fence, since);
    }
  }

  /**
   * The current life of a calling node. Its {@link Answer} records follow.
   *
   * @param oldest the number of the oldest request that the node may repeat
   * @param newest the highest request number that was applied
   */
  record Life(String node, long life, long oldest, long newest) implements SnapshotRecord {
    public static Life decode(Operation saved) {
      return new Life(saved.name(), saved.first(), saved.second(), saved.time());
    }

    /** The layout has only two numbers, so the third takes the place of the time. */
    @Override
    public Operation encode() {
      return Operation.of(Kind.IS_CALLER, node).numbers(life, oldest).at(newest);
    }
  }

  /**
   * The outcome of a request that its node may repeat. It is stored in the field {@code value}.
   *
   * <p>A snapshot stays in memory, where copies of removed values could take as much as all data.
   * Until the record is written, it therefore refers to a large value in its field {@code
   * expected}.
   */
  record Answer(String node, long request, Outcome outcome) implements SnapshotRecord {
    private static final int LARGE_BYTES = 128;

    public static Answer decode(Operation saved) {
      Outcome outcome = Outcome.read(new ByteReader(saved.value()));
      return new Answer(
          saved.name(),
          saved.first(),
          sharesValue(saved) ? withValue(outcome, saved.expected()) : outcome);
    }

    @Override
    public Operation encode() {
      Operation saved = Operation.of(Kind.IS_ANSWER, node).numbers(request, 0);
      Bytes value = outcome.value();
      return value == null || value.length() < LARGE_BYTES
          ? saved.with(written(outcome).done())
          : saved.with(written(withValue(outcome, Bytes.EMPTY)).done()).expecting(value);
    }

    static boolean sharesValue(Operation saved) {
      return saved.kind() == Kind.IS_ANSWER && !saved.expected().isEmpty();
    }

    static ByteWriter written(Outcome outcome) {
      ByteWriter bytes = new ByteWriter();
      outcome.write(bytes);
      return bytes;
    }

    private static Outcome withValue(Outcome outcome, Bytes value) {
      return new Outcome(outcome.done(), outcome.number(), value, outcome.all());
    }
  }

  /** The latest life of a node that has ended, and the highest request number applied in it. */
  record EndedLife(String node, long life, long newest) implements SnapshotRecord {
    public static EndedLife decode(Operation saved) {
      return new EndedLife(saved.name(), saved.first(), saved.second());
    }

    @Override
    public Operation encode() {
      return Operation.of(Kind.IS_GONE, node).numbers(life, newest);
    }
  }
}

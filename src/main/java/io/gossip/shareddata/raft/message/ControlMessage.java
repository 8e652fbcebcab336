package io.gossip.shareddata.raft.message;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.data.DataCopy;
import io.gossip.shareddata.raft.message.BootstrapPaxos.Ballot;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Outcome;
import io.microraft.model.message.RaftMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The messages that nodes exchange about shared data. Each starts with its type and its sender.
 *
 * <p>A node ignores unknown types and trailing bytes, so a message may only grow at its end. Nested
 * values have no length prefix and must not change. Types 19 and 20 are retired, and types 26 to 28
 * belong to {@link Routes}.
 */
public sealed interface ControlMessage {
  int type();

  default void write(ByteWriter out) {}

  void deliver(String from, Receiver to);

  /** Whether it may reveal state that must be on disk first. */
  default boolean awaitsFlush() {
    return true;
  }

  /** Handles every message type. */
  interface Receiver {
    void onRaft(String from, Raft message);

    void onRequest(String from, Request message);

    void onResponse(String from, Response message);

    void onRedirect(String from, Redirect message);

    void onGranted(String from, Granted message);

    void onGroupWanted(String from, GroupWanted message);

    void onPropose(String from, Propose message);

    void onPromise(String from, Promise message);

    void onView(String from, View message);

    void onLeaving(String from, Leaving message);

    void onReplicaGone(String from, ReplicaGone message);

    void onUnable(String from, Unable message);

    void onReceipt(String from, Receipt message);

    void onStandbyWanted(String from);

    void onStandbyReady(String from);

    void onLockCheck(String from, LockCheck message);

    void onCopyPart(String from, CopyPart message);

    void onCopyProgress(String from, CopyProgress message);

    void onAbandoned(String from);

    void onRestarted(String from, Restarted message);

    void onAcknowledged(String from, Acknowledged message);

    void onTimeWanted(String from, TimeWanted message);

    void onTime(String from, Time message);

    void onRemoveVoter(String from, RemoveVoter message);
  }

  /** Encodes the message without copying its large values yet. */
  default ByteWriter encode(String sender) {
    ByteWriter out = new ByteWriter().number(type()).text(sender);
    write(out);
    return out;
  }

  /** A decoded message and its sender. */
  record Envelope(String from, ControlMessage message) {}

  /**
   * Returns the message, or {@code null} if its type is unknown.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static @Nullable Envelope decode(Bytes bytes) {
    ByteReader in = new ByteReader(bytes);
    int type = in.small();
    String from = in.text();
    ControlMessage message =
        switch (type) {
          case Raft.TYPE -> {
            Group group = Group.read(in);
            yield new Raft(group, in.number(), RaftCodec.read(group, in));
          }
          case Request.TYPE ->
              new Request(Operation.read(in), in.number(), in.more() ? TermWitness.read(in) : null);
          case Response.TYPE -> new Response(in.number(), in.number(), Outcome.read(in));
          case Redirect.TYPE -> new Redirect(in.text());
          case Granted.TYPE -> new Granted(in.number(), in.number());
          case GroupWanted.TYPE -> new GroupWanted();
          case Propose.TYPE ->
              new Propose(
                  Ballot.read(in),
                  Group.readOptional(in),
                  in.more() ? GroupView.read(in) : null,
                  in.trailingFlag());
          case Promise.TYPE ->
              new Promise(
                  BootstrapPaxos.Vote.read(in), in.more() ? DataCopy.Position.read(in) : null);
          case View.TYPE -> new View(GroupView.read(in), NodeReport.readTrailing(in));
          case Leaving.TYPE -> new Leaving(in.trailingFlag());
          case ReplicaGone.TYPE -> new ReplicaGone(in.number());
          case Unable.TYPE -> new Unable(in.trailingFlag());
          case LockCheck.TYPE ->
              new LockCheck(new Held(in.text(), in.number(), in.number(), in.number()));
          case Receipt.TYPE -> new Receipt((int) in.number());
          case StandbyWanted.TYPE -> new StandbyWanted();
          case StandbyReady.TYPE -> new StandbyReady();
          case CopyPart.TYPE ->
              new CopyPart(
                  DataCopy.Position.read(in),
                  in.number(),
                  in.small(),
                  in.small(),
                  in.all(Operation::read));
          case CopyProgress.TYPE -> new CopyProgress(DataCopy.Position.read(in), in.small());
          case Abandoned.TYPE -> new Abandoned();
          case Restarted.TYPE -> new Restarted(in.number(), in.number());
          case Acknowledged.TYPE ->
              new Acknowledged(in.number(), in.number(), in.number(), in.number());
          case TimeWanted.TYPE -> new TimeWanted(in.number());
          case Time.TYPE -> new Time(in.number(), in.number());
          case RemoveVoter.TYPE -> new RemoveVoter(Endpoint.read(in));
          default -> null;
        };
    return message == null ? null : new Envelope(from, message);
  }

  /** A MicroRaft message for the replica with the given number. */
  record Raft(Group group, long replica, RaftMessage message) implements ControlMessage {
    static final int TYPE = 1;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      group.write(out);
      out.number(replica);
      RaftCodec.write(message, out);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onRaft(from, this);
    }
  }

  /**
   * A call to the leader.
   *
   * @param origin of the caller's group; 1 if it knows none, which any leader accepts
   */
  record Request(Operation operation, long origin, @Nullable TermWitness witness)
      implements ControlMessage {
    static final int TYPE = 2;

    @Override
    public boolean awaitsFlush() {
      return false;
    }

    public boolean isFor(Group group) {
      return origin == 1 || origin == group.origin();
    }

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      operation.write(out);
      out.number(origin);
      if (witness != null) {
        witness.write(out);
      }
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onRequest(from, this);
    }
  }

  /** The result of a request. */
  record Response(long life, long number, Outcome outcome) implements ControlMessage {
    static final int TYPE = 3;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      outcome.write(out.number(life).number(number));
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onResponse(from, this);
    }
  }

  /** The sender is not the leader. The hint is empty if it knows no leader. */
  record Redirect(String hint) implements ControlMessage {
    static final int TYPE = 4;

    @Override
    public boolean awaitsFlush() {
      return false;
    }

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.text(hint);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onRedirect(from, this);
    }
  }

  /** A queued lock request has been granted. */
  record Granted(long number, long fence) implements ControlMessage {
    static final int TYPE = 5;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.number(number).number(fence);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onGranted(from, this);
    }
  }

  /** Asks the receiver to bootstrap a group. */
  record GroupWanted() implements ControlMessage {
    static final int TYPE = 6;

    @Override
    public boolean awaitsFlush() {
      return false;
    }

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onGroupWanted(from, this);
    }
  }

  /**
   * A bootstrap round: prepare without a group, accept with one. In a recovery, {@code lost} is the
   * view whose quorum the sender knows to be lost, and {@code commanded} says that an operator has
   * asked.
   */
  record Propose(Ballot ballot, @Nullable Group group, @Nullable GroupView lost, boolean commanded)
      implements ControlMessage {
    static final int TYPE = 7;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      ballot.write(out);
      Group.writeOptional(group, out);
      if (lost != null) {
        lost.write(out);
        out.trailingFlag(commanded);
      }
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onPropose(from, this);
    }
  }

  /**
   * The response to a proposal. Nodes that support recovery and fence bases add the position of
   * their copy.
   */
  record Promise(BootstrapPaxos.Vote vote, DataCopy.@Nullable Position copy)
      implements ControlMessage {
    static final int TYPE = 8;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      vote.write(out);
      if (copy != null) {
        copy.write(out);
      }
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onPromise(from, this);
    }
  }

  /** The latest view that the sender knows. */
  record View(GroupView view, @Nullable NodeReport report) implements ControlMessage {
    static final int TYPE = 9;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      view.write(out);
      if (report != null) {
        report.write(out);
      }
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onView(from, this);
    }
  }

  /** The sender is shutting down, and may have time to wait for a replacement. */
  record Leaving(boolean canWait) implements ControlMessage {
    static final int TYPE = 10;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.trailingFlag(canWait);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onLeaving(from, this);
    }
  }

  /** The addressed replica no longer exists. */
  record ReplicaGone(long replica) implements ControlMessage {
    static final int TYPE = 11;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.number(replica);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onReplicaGone(from, this);
    }
  }

  /**
   * The sender cannot host a replica.
   *
   * @param stalled whether that lasts only until its disk works again
   */
  record Unable(boolean stalled) implements ControlMessage {
    static final int TYPE = 12;

    public Unable() {
      this(false);
    }

    @Override
    public boolean awaitsFlush() {
      return !stalled;
    }

    @Override
    public void write(ByteWriter out) {
      out.trailingFlag(stalled);
    }

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onUnable(from, this);
    }
  }

  /** Asks the recorded owner of a lock to release it unless it still uses it. */
  record LockCheck(Held lock) implements ControlMessage {
    static final int TYPE = 13;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.text(lock.name()).number(lock.life()).number(lock.number()).number(lock.fence());
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onLockCheck(from, this);
    }
  }

  /** A large message with this hash code has arrived. */
  record Receipt(int hash) implements ControlMessage {
    static final int TYPE = 14;

    @Override
    public boolean awaitsFlush() {
      return false;
    }

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.number(Integer.toUnsignedLong(hash));
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onReceipt(from, this);
    }
  }

  /** Asks the leader for a copy of the data on the sender or on a newer node. */
  record StandbyWanted() implements ControlMessage {
    static final int TYPE = 15;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onStandbyWanted(from);
    }
  }

  /** The receiver or a newer node holds a copy. */
  record StandbyReady() implements ControlMessage {
    static final int TYPE = 16;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onStandbyReady(from);
    }
  }

  /** One of {@code count} parts of the copy of a node that leaves without a quorum. */
  record CopyPart(
      DataCopy.Position position, long logTime, int index, int count, List<Operation> data)
      implements ControlMessage {
    static final int TYPE = 17;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      position.write(out);
      out.number(logTime).number(index).number(count);
      out.all(data, (bytes, each) -> each.write(bytes));
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onCopyPart(from, this);
    }
  }

  /** How many parts of a copy the sender no longer needs. */
  record CopyProgress(DataCopy.Position position, int parts) implements ControlMessage {
    static final int TYPE = 18;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      position.write(out);
      out.number(parts);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onCopyProgress(from, this);
    }
  }

  /** The sender closes without having handed over its seat. */
  record Abandoned() implements ControlMessage {
    static final int TYPE = 21;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onAbandoned(from);
    }
  }

  /** Asks what the sender's replica in the group with this origin has acknowledged so far. */
  record Restarted(long origin, long replica) implements ControlMessage {
    static final int TYPE = 22;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.number(origin).number(replica);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onRestarted(from, this);
    }
  }

  /** The latest term and log index that the restarted replica is known to have stored. */
  record Acknowledged(long origin, long replica, long term, long index) implements ControlMessage {
    static final int TYPE = 23;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.number(origin).number(replica).number(term).number(index);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onAcknowledged(from, this);
    }
  }

  /** Asks for the receiver's wall clock. */
  record TimeWanted(long survey) implements ControlMessage {
    static final int TYPE = 24;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.number(survey);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onTimeWanted(from, this);
    }
  }

  /** The sender's wall clock, in epoch milliseconds. */
  record Time(long survey, long time) implements ControlMessage {
    static final int TYPE = 25;

    @Override
    public boolean awaitsFlush() {
      return false;
    }

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      out.number(survey).number(time);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onTime(from, this);
    }
  }

  /** Asks the leader, for an operator, to remove a voter whose node has stopped. */
  record RemoveVoter(Endpoint voter) implements ControlMessage {
    static final int TYPE = 29;

    @Override
    public int type() {
      return TYPE;
    }

    @Override
    public void write(ByteWriter out) {
      voter.write(out);
    }

    @Override
    public void deliver(String from, Receiver to) {
      to.onRemoveVoter(from, this);
    }
  }
}

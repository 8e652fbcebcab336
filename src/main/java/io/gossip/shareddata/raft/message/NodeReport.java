package io.gossip.shareddata.raft.message;

import io.gossip.shareddata.raft.data.DataSummary;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node says about its part in the group that it follows. It accompanies the node's view.
 *
 * @param run the process that reports
 * @param version rises with each change during that run
 * @param durable whether the group has a member with a disk
 * @param pinned whether the node has the option {@code dataId}
 * @param endedReplica the node's replicas up to this number no longer run; -1 for none
 * @param tokenFloor the highest fencing token of the groups that the node has left or no longer
 *     sees
 * @param stalled whether the node's disk has failed or hangs
 * @param idle the nodes of the voters that do not acknowledge writes; only a leader knows them
 * @param data present only while the node sees another group, and then kept up to date
 * @param closed the nodes of the voters that are known to close without a successor
 * @param knowledge what the node knows of a group whose quorum is missing
 */
public record NodeReport(
    String node,
    String run,
    long version,
    Service service,
    boolean durable,
    boolean pinned,
    boolean holdsCopy,
    long endedReplica,
    long tokenFloor,
    boolean stalled,
    List<String> idle,
    @Nullable DataSummary data,
    @Nullable Verdict verdict,
    List<String> closed,
    Knowledge knowledge) {
  /** Whether a group works, in ascending order. */
  public enum Service {
    /** It has no quorum, or has been without a leader for a while. */
    DOWN(0),
    /** It has a quorum, and the node does not lead it. */
    FOLLOWING(1),
    LEADING(2);

    private final int code;

    Service(int code) {
      this.code = code;
    }
  }

  /** Why a node expects that its group may still run somewhere. */
  public enum Knowledge {
    /** It has no reason: the voters did not know it, and it has seen no node fall silent. */
    HEARSAY(0),
    /** It sees the quorum, was known to the voters, or lists a missing node as running. */
    FIRST_HAND(1),
    /** A missing node has failed, as this node or one that has gone has seen. */
    FAILURE(2);

    private final int code;

    Knowledge(int code) {
      this.code = code;
    }

    /** What a report without this field means. */
    private static Knowledge impliedBy(Service service) {
      return service == Service.DOWN ? FAILURE : FIRST_HAND;
    }
  }

  /**
   * A choice between sets of data.
   *
   * @param keep the data ID to follow
   * @param discard the origins of the groups to give up
   * @param commanded whether an operator has made it
   */
  public record Verdict(long keep, List<Long> discard, boolean commanded) {}

  /** The same report with another version and summary. */
  public NodeReport with(long newVersion, @Nullable DataSummary newData) {
    return new NodeReport(
        node,
        run,
        newVersion,
        service,
        durable,
        pinned,
        holdsCopy,
        endedReplica,
        tokenFloor,
        stalled,
        idle,
        newData,
        verdict,
        closed,
        knowledge);
  }

  public void write(ByteWriter out) {
    out.text(node).text(run).number(version).number(service.code);
    out.flag(durable).flag(pinned).flag(holdsCopy).number(endedReplica + 1).number(tokenFloor);
    out.flag(stalled).all(idle, ByteWriter::text);
    out.flag(data != null);
    if (data != null) {
      data.write(out);
    }
    out.flag(verdict != null);
    if (verdict != null) {
      out.number(verdict.keep).all(verdict.discard, ByteWriter::number).flag(verdict.commanded);
    }
    boolean implied = knowledge == Knowledge.impliedBy(service);
    if (!closed.isEmpty() || !implied) {
      out.all(closed, ByteWriter::text);
    }
    if (!implied) {
      out.number(knowledge.code);
    }
  }

  /** Returns {@code null} at the end of the input. */
  public static @Nullable NodeReport readTrailing(ByteReader in) {
    if (!in.more()) {
      return null;
    }
    String node = in.text();
    String run = in.text();
    long version = in.number();
    Service service = service(in.small());
    return new NodeReport(
        node,
        run,
        version,
        service,
        in.flag(),
        in.flag(),
        in.flag(),
        in.number() - 1,
        in.number(),
        in.flag(),
        in.all(ByteReader::text),
        in.flag() ? DataSummary.read(in) : null,
        in.flag() ? new Verdict(in.number(), in.all(ByteReader::number), in.flag()) : null,
        in.more() ? in.all(ByteReader::text) : List.of(),
        in.more() ? knowledge(in.small()) : Knowledge.impliedBy(service));
  }

  /** A value of a later release must not let this node give up the group. */
  private static Knowledge knowledge(int code) {
    return switch (code) {
      case 0 -> Knowledge.HEARSAY;
      case 1 -> Knowledge.FIRST_HAND;
      default -> Knowledge.FAILURE;
    };
  }

  private static Service service(int code) {
    return switch (code) {
      case 0 -> Service.DOWN;
      case 1 -> Service.FOLLOWING;
      case 2 -> Service.LEADING;
      default -> throw new IllegalArgumentException("unknown service state " + code);
    };
  }
}

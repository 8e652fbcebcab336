package io.gossip.raft.message;

import io.gossip.raft.data.DataSummary;
import io.gossip.raft.model.ByteReader;
import io.gossip.raft.model.ByteWriter;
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
    List<String> closed) {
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
        closed);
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
    if (!closed.isEmpty()) {
      out.all(closed, ByteWriter::text);
    }
  }

  /** Returns {@code null} at the end of the input, because older nodes send no report. */
  public static @Nullable NodeReport readTrailing(ByteReader in) {
    return !in.more()
        ? null
        : new NodeReport(
            in.text(),
            in.text(),
            in.number(),
            service(in.small()),
            in.flag(),
            in.flag(),
            in.flag(),
            in.number() - 1,
            in.number(),
            in.flag(),
            in.all(ByteReader::text),
            in.flag() ? DataSummary.read(in) : null,
            in.flag() ? new Verdict(in.number(), in.all(ByteReader::number), in.flag()) : null,
            in.more() ? in.all(ByteReader::text) : List.of());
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

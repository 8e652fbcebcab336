package io.gossip.shareddata.raft.model;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Raft group as it was created. {@link #compareTo} puts a group after the one that it continues.
 *
 * @param succession 1, plus the number of recoveries that have led to it
 * @param nodes how many nodes agreed to create it, plus the restarts of a sole voter since then
 * @param origin the {@link #fenceBase}; or the founding time in epoch milliseconds, in a stored
 *     group that a node of release 0.2.0 helped to found
 * @param founder id of the node that proposed it
 * @param first nodes of the first voters
 * @param dataId the origin of the group in which its data started empty
 */
public record Group(
    long succession, int nodes, long origin, String founder, List<String> first, long dataId)
    implements Comparable<Group> {
  private static final Comparator<Group> ORDER =
      Comparator.comparingLong(Group::succession)
          .thenComparingInt(Group::nodes)
          .thenComparing(Comparator.comparingLong(Group::origin).reversed())
          .thenComparing(Group::founder);

  /** Covers entries that no survivor has seen, should the clock be behind the fencing tokens. */
  public static final long FENCE_MARGIN = 1_000_000;

  /** Above any time in milliseconds, and below the current time in microseconds. */
  private static final long MIN_FENCE_BASE = 100_000_000_000_000L;

  /** The stored encoding has no field for an inherited data ID, so it follows the founder's id. */
  private static final Pattern WITH_DATA_ID = Pattern.compile("(.*)/(\\d{1,18})", Pattern.DOTALL);

  /** A group that starts empty. */
  public Group(long succession, int nodes, long origin, String founder, List<String> first) {
    this(succession, nodes, origin, founder, first, origin);
  }

  /**
   * The origin of a new group: the time in microseconds, which grows faster than any log. Its last
   * digits are random, to distinguish groups that are created in the same millisecond.
   */
  public static long originAt(Host host, long atLeast) {
    return Math.max(MIN_FENCE_BASE, Math.max(host.time() * 1_000, atLeast))
        + host.random().nextInt(1_000);
  }

  public boolean startedEmpty() {
    return dataId == origin;
  }

  /**
   * Added to the log index of a grant to form its fencing token, which keeps tokens above those of
   * all earlier groups.
   */
  public long fenceBase() {
    return origin >= MIN_FENCE_BASE ? origin : 0;
  }

  @Override
  public int compareTo(Group other) {
    return ORDER.compare(this, other);
  }

  /** The form that appears in MicroRaft's log lines. */
  @Override
  public String toString() {
    return founder + " " + succession;
  }

  /** Whether both groups have the same data ID. */
  public boolean related(Group other) {
    return dataId == other.dataId;
  }

  /** The group in which a restarted sole voter continues. It is ordered after this one. */
  public Group continuedBy(String voter, long newOrigin) {
    return new Group(succession, nodes + 1, newOrigin, voter, List.of(voter), dataId);
  }

  public List<Endpoint> voters() {
    return first.stream().map(node -> new Endpoint(node, 0)).toList();
  }

  public void write(ByteWriter out) {
    out.number(succession).number(nodes).number(origin);
    out.text(startedEmpty() ? founder : founder + "/" + dataId);
    out.all(first, ByteWriter::text);
  }

  public static Group read(ByteReader in) {
    Group read =
        new Group(in.number(), in.small(), in.number(), in.text(), in.all(ByteReader::text));
    if (read.founder.indexOf('/') < 0) {
      return read;
    }
    Matcher inherited = WITH_DATA_ID.matcher(read.founder);
    return inherited.matches()
        ? new Group(
            read.succession,
            read.nodes,
            read.origin,
            inherited.group(1),
            read.first,
            Long.parseLong(inherited.group(2)))
        : read;
  }

  public static void writeOptional(@Nullable Group group, ByteWriter out) {
    out.flag(group != null);
    if (group != null) {
      group.write(out);
    }
  }

  public static @Nullable Group readOptional(ByteReader in) {
    return in.flag() ? read(in) : null;
  }
}

package io.gossip.shareddata.replicated;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.DataReport;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.shareddata.calls.DataCalls;
import io.gossip.shareddata.raft.ConsensusStatus;
import io.gossip.shareddata.raft.data.Inventory;
import io.gossip.shareddata.raft.model.DataConflict;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Host;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives one node's reports about the shared data from the work that it has observed. It does no
 * I/O and reads only the clock of its {@link Host}, so it also runs in the simulator.
 */
public final class SharedDataCheck {
  private static final long SLOW_FLUSH_MILLIS = 500;
  private static final long HANGING_FLUSH_MILLIS = 5_000;
  private static final double NEARLY_FULL = 0.9;

  /** The manual asks for this many times {@code maxDataBytes} of disk space. */
  private static final int DISK_FACTOR = 3;

  /** The data counts as full for this long after a refusal. */
  private static final long REFUSAL_MILLIS = 5_000;

  /**
   * How long the maps count as full after a refusal if they are nearly full and have not shrunk.
   */
  private static final long UNRELIEVED_MILLIS = 60_000;

  /** Handovers, elections and single slow flushes are shorter. */
  private static final long TRANSIENT_MILLIS = 2_000;

  private static final List<String> OFTEN_TRANSIENT =
      List.of(
          DataProblems.TOLERANCE,
          DataProblems.VOTERS,
          DataProblems.DISK_SLOW,
          DataProblems.LEADER_LINK,
          DataProblems.ZONE_QUORUM);

  private static final List<String> MISSING_VOTERS =
      List.of(DataProblems.TOLERANCE, DataProblems.VOTERS);

  private record Refusal(long at, long time, long bytes) {}

  private final Host host;
  private final UnaryOperator<String> names;
  private final long maxDataBytes;
  private String diskNotice = "";
  private Map<String, Problem> seen = Map.of();
  private long refusals = -1;
  private @Nullable Refusal refusal;

  /**
   * Creates the check of one node.
   *
   * @param names gives the member name for a node ID
   */
  public SharedDataCheck(Host host, UnaryOperator<String> names, long maxDataBytes) {
    this.host = host;
    this.names = names;
    this.maxDataBytes = maxDataBytes;
  }

  /** Why nothing can commit, as far as that concerns the whole cluster; otherwise {@code null}. */
  public @Nullable QuorumLoss loss(ConsensusStatus status) {
    DataConflict conflict = status.conflict();
    // While other data is being served, the loss concerns this node and not the cluster.
    boolean servedElsewhere =
        conflict != null
            && conflict.dataSets().stream()
                .anyMatch(dataSet -> dataSet.serving() && !dataSet.followed());
    return servedElsewhere ? null : ownLoss(status);
  }

  /** Why the group that this node follows cannot commit; {@code null} if it can. */
  @Nullable QuorumLoss ownLoss(ConsensusStatus status) {
    String problem = status.problem();
    if (problem == null) {
      return null;
    }
    GroupView view = status.effectiveView();
    List<String> voters = view == null ? List.of() : view.voterNodes();
    List<String> present = host.nodes();
    return new QuorumLoss(
        self(),
        members(voters.stream()),
        members(status.unreachableVoters().stream()),
        withNames(problem, status),
        members(status.idleVoters().stream().filter(present::contains)),
        status.durable(),
        withNames(status.lossCause(), status),
        status.recoverable(),
        status.dataToKeep());
  }

  /**
   * The current report. Call it about twice a second.
   *
   * @param status {@code null} before Raft has started on this node
   * @param disk {@code null} without a data directory
   */
  public DataReport next(
      @Nullable ConsensusStatus status, @Nullable DiskSpace disk, DataCalls calls) {
    Inventory copy = status == null ? null : status.inventory();
    watchRefusals(copy);
    Stream<Optional<Problem>> found = Stream.of(noticed(), calls(status, calls));
    if (status != null) {
      found =
          Stream.concat(
              found,
              Stream.of(
                  new VoterCheck(host, names).problem(status),
                  new ZoneCheck(host, names).problem(status),
                  link(status),
                  flushes(status),
                  maps(status, copy)));
    }
    if (disk != null && disk.total() > 0) {
      long bytes = copy == null ? 0 : copy.storedBytes();
      found = Stream.concat(found, Stream.of(freeSpace(disk, bytes), diskSize(disk)));
    }
    return new DataReport(
        steady(found.flatMap(Optional::stream).toList()), calls.calling(host.now()));
  }

  /** When this node last saw the maps refuse a write, in epoch milliseconds; 0 for never. */
  public long refusedAt() {
    return refusal == null ? 0 : refusal.time();
  }

  /** Dates the problems on the monotonic clock, and leaves out those that may be transient. */
  private List<Problem> steady(List<Problem> found) {
    long now = host.now();
    Map<String, Problem> current = new HashMap<>();
    found.forEach(each -> current.put(each.code(), each.withSince(since(each.code(), now))));
    seen = current;
    return DataProblems.CODES.stream()
        .flatMap(code -> Stream.ofNullable(current.get(code)))
        .filter(
            each ->
                !OFTEN_TRANSIENT.contains(each.code()) || now - each.since() >= TRANSIENT_MILLIS)
        .toList();
  }

  /** Missing voters are one problem with two codes. Health must not be ok between them. */
  private long since(String code, long now) {
    return (MISSING_VOTERS.contains(code) ? MISSING_VOTERS : List.of(code))
        .stream()
            .flatMap(each -> Stream.ofNullable(seen.get(each)))
            .mapToLong(Problem::since)
            .min()
            .orElse(now);
  }

  private Optional<Problem> calls(@Nullable ConsensusStatus status, DataCalls calls) {
    String unanswered = status == null ? null : status.callProblem();
    if (status != null && unanswered != null) {
      return own(
          DataProblems.CALLS,
          true,
          "Calls on " + self() + " get no answer: " + withNames(unanswered, status),
          "Check the CPU load of this node and the Raft voters. Test the network between them with "
              + PeerProblems.DOCTOR);
    }
    return CallsCheck.problem(calls, host.now(), self())
        .map(problem -> problem.withText(withNames(problem.text(), status)));
  }

  private Optional<Problem> link(ConsensusStatus status) {
    String problem = status.linkProblem();
    return problem == null
        ? Optional.empty()
        : own(
            DataProblems.LEADER_LINK,
            false,
            "On " + self() + ": " + withNames(problem, status),
            "Calls still work, but take longer. Test the link in both directions with "
                + PeerProblems.DOCTOR);
  }

  /** Sets what the disk reports apart from failed writes; empty for nothing. */
  void diskNotice(String text) {
    diskNotice = text;
  }

  /** A failed write has the same code and is listed later, so it takes precedence. */
  private Optional<Problem> noticed() {
    return diskNotice.isEmpty()
        ? Optional.empty()
        : own(
            DataProblems.DISK_FAILED,
            false,
            diskNotice,
            "Find what changed the directory, such as a cleanup job. Stop a node before changing its files.");
  }

  private Optional<Problem> flushes(ConsensusStatus status) {
    String failure = status.storageProblem();
    // A node without a replica no longer writes, so its last flush times say nothing.
    boolean writes =
        failure != null
            || status.replicas().stream().anyMatch(each -> each.node().equals(host.self()));
    long millis = writes ? status.flushMillis() : 0;
    if (millis >= HANGING_FLUSH_MILLIS) {
      return own(
          DataProblems.DISK_HANGING,
          false,
          Objects.requireNonNullElse(failure, "writes to the disk take " + millis + " ms"),
          "Check the disk or volume, and the CPU load. The node acknowledges no writes while it waits.");
    }
    if (failure != null) {
      return own(
          DataProblems.DISK_FAILED,
          false,
          failure,
          "Free some space or repair the disk. The node then continues by itself.");
    }
    // The lower limit keeps a disk near the threshold from raising the warning again and again.
    long limit =
        seen.containsKey(DataProblems.DISK_SLOW) ? SLOW_FLUSH_MILLIS / 2 : SLOW_FLUSH_MILLIS;
    return millis < limit
        ? Optional.empty()
        : own(
            DataProblems.DISK_SLOW,
            false,
            "Writes to the data directory of " + self() + " take about " + millis + " ms",
            "Use a faster disk, or move other load off it. Writes and elections wait for it.");
  }

  /** The count is replicated and survives restarts, so only an increase indicates a new refusal. */
  private void watchRefusals(@Nullable Inventory copy) {
    if (copy != null && refusals >= 0 && copy.refusedWrites() > refusals) {
      refusal = new Refusal(host.now(), host.time(), DataUsage.fullest(copy, maxDataBytes).bytes());
    }
    refusals = copy == null ? -1 : copy.refusedWrites();
  }

  /** Only the leader's limit applies. */
  private Optional<Problem> maps(ConsensusStatus status, @Nullable Inventory copy) {
    if (copy == null || !status.leader().equals(host.self())) {
      return Optional.empty();
    }
    DataUsage usage = DataUsage.fullest(copy, maxDataBytes);
    boolean nearlyFull = usage.fraction() >= NEARLY_FULL;
    boolean refusing =
        refusal != null
            && host.now() - refusal.at()
                < (nearlyFull && usage.bytes() >= refusal.bytes()
                    ? UNRELIEVED_MILLIS
                    : REFUSAL_MILLIS);
    if (!refusing && !nearlyFull) {
      return Optional.empty();
    }
    return Optional.of(
        DataProblems.of(
            refusing ? DataProblems.MAPS_FULL : DataProblems.MAPS_NEARLY_FULL,
            refusing,
            List.of(),
            "%s use %s of %s (%s)%s"
                .formatted(
                    usage.subject(),
                    size(usage.bytes()),
                    size(usage.limit()),
                    usage.limitName(),
                    refusing ? ", and writes that add data are refused" : ""),
            usage.advice()));
  }

  /** A snapshot needs room for another copy. A tenth of a large disk may be more than enough. */
  private Optional<Problem> freeSpace(DiskSpace disk, long dataBytes) {
    double reserve = Math.min(disk.total() * (1 - NEARLY_FULL), (double) neededBytes());
    return disk.free() >= Math.max(reserve, (double) dataBytes)
        ? Optional.empty()
        : own(
            DataProblems.DISK_NEARLY_FULL,
            false,
            "The disk of %s has %s of %s free"
                .formatted(self(), size(disk.free()), size(disk.total())),
            "Free some space or enlarge the volume. A node with a full disk cannot vote.");
  }

  private Optional<Problem> diskSize(DiskSpace disk) {
    return disk.total() >= neededBytes()
        ? Optional.empty()
        : own(
            DataProblems.DISK_TOO_SMALL,
            false,
            "The disk of %s holds %s, but a maxDataBytes of %s needs %s"
                .formatted(self(), size(disk.total()), size(maxDataBytes), size(neededBytes())),
            "Enlarge the volume or lower maxDataBytes. Otherwise the disks can fill up before a write is refused.");
  }

  private long neededBytes() {
    return DISK_FACTOR * Math.min(maxDataBytes, Long.MAX_VALUE / DISK_FACTOR);
  }

  private Optional<Problem> own(String code, boolean critical, String text, String advice) {
    return Optional.of(DataProblems.of(code, critical, List.of(self()), text, advice));
  }

  private String self() {
    return names.apply(host.self());
  }

  /** Replaces the node IDs in Raft's messages with member names, which operators know. */
  private String withNames(String text, @Nullable ConsensusStatus status) {
    GroupView view = status == null ? null : status.effectiveView();
    List<String> longestFirst =
        Stream.concat(
                host.nodes().stream(), view == null ? Stream.empty() : view.voterNodes().stream())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    String named = text;
    for (String node : longestFirst) {
      named = named.replace(node, names.apply(node));
    }
    return named;
  }

  private List<String> members(Stream<String> nodes) {
    return nodes.map(names).toList();
  }

  private static String size(long bytes) {
    List<String> units = List.of("KiB", "MiB", "GiB", "TiB");
    double value = bytes / 1024.0;
    int unit = 0;
    for (; value >= 1024 && unit < units.size() - 1; unit++) {
      value /= 1024;
    }
    return String.format(Locale.ROOT, "%.1f %s", value, units.get(unit));
  }
}

package io.gossip.node.stats;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.DataReport;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.bus.internal.VertxNode;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Newest;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.Problem;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.monitoring.Monitoring;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallSeries;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows what nodes report about their Raft quorum and data, so that members without shared data
 * know it too. Used on the node's context only.
 */
public final class QuorumReports {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");
  private static final int REMEMBERED_EVENTS = 100;

  private final LongSupplier clock;
  private final long startedAt;
  private final Consumer<Recovery> recovered;
  private final Consumer<SharedDataEvent> dataEvents;
  private final PresentMembers present;
  private final CatchUpRule catchUp;
  private final Monitoring monitoring;
  private final Set<String> nodes = new HashSet<>();
  private final Set<String> announcers = new HashSet<>();
  private final Map<String, QuorumLoss> losses = new TreeMap<>();
  private final Map<String, DataReport> dataReports = new TreeMap<>();
  private final Map<String, Recovery> seen = Newest.added(REMEMBERED_EVENTS);
  private final Map<String, SharedDataConflict> conflicts = new TreeMap<>();
  private final Map<String, SharedDataEvent> seenDiscards = Newest.added(REMEMBERED_EVENTS);

  /** The data IDs that have been reported since the cluster was last free of conflicts. */
  private final Set<String> reportedIds = new HashSet<>();

  private long recoveries;
  private long discards;

  /** The consumers receive each event once, unless it happened before this call. */
  QuorumReports(
      LongSupplier clock,
      PresentMembers present,
      CatchUpRule catchUp,
      Monitoring monitoring,
      Consumer<Recovery> recovered,
      Consumer<SharedDataEvent> dataEvents) {
    this.present = present;
    this.catchUp = catchUp;
    this.monitoring = monitoring;
    this.clock = clock;
    this.startedAt = clock.getAsLong();
    this.recovered = recovered;
    this.dataEvents = dataEvents;
  }

  void stateChanged(StateEntry entry) {
    try {
      if (entry.gone()) {
        removed(entry);
      } else {
        written(entry);
      }
    } catch (DecodeException | ReplyException | ClassCastException e) {
      LOG.warn(
          "Ignoring the invalid key {} of {}",
          Printable.of(entry.key()),
          Printable.of(entry.peer()));
    }
  }

  private void removed(StateEntry entry) {
    switch (entry.key()) {
      case VertxNode.KEY -> nodes.remove(entry.peer());
      case VertxNode.VOTERS_KEY -> announcers.remove(entry.peer());
      case QuorumLoss.KEY -> losses.remove(entry.peer());
      case DataReport.KEY -> dataReports.remove(entry.peer());
      case SharedDataConflict.KEY -> {
        conflicts.remove(entry.peer());
        reportConflict();
      }
      default -> {}
    }
  }

  private void written(StateEntry entry) {
    switch (entry.key()) {
      case VertxNode.KEY -> nodes.add(entry.peer());
      case VertxNode.VOTERS_KEY -> announcers.add(entry.peer());
      case QuorumLoss.KEY -> losses.put(entry.peer(), QuorumLoss.ofJson(json(entry)));
      case DataReport.KEY -> dataReports.put(entry.peer(), DataReport.ofJson(json(entry)));
      case SharedDataConflict.KEY -> {
        conflicts.put(entry.peer(), SharedDataConflict.ofJson(json(entry)));
        reportConflict();
      }
      case SharedDataEvent.DISCARDS_KEY -> {
        for (Object discard : json(entry).getJsonArray("discards", new JsonArray())) {
          report(SharedDataEvent.ofJson((JsonObject) discard));
        }
      }
      case Recovery.KEY -> report(Recovery.ofJson(json(entry)));
      default -> {}
    }
  }

  private static JsonObject json(StateEntry entry) {
    return JsonFormat.object(entry.value());
  }

  private void report(Recovery recovery) {
    if (recovery.at() >= startedAt && seen.putIfAbsent(recovery.id(), recovery) == null) {
      recoveries++;
      LOG.warn("{}", Printable.of(recovery.message()));
      recovered.accept(recovery);
    }
  }

  private void report(SharedDataEvent discard) {
    if (discard.at() >= startedAt && seenDiscards.putIfAbsent(discard.id(), discard) == null) {
      discards++;
      LOG.warn("{}", Printable.of(discard.message()));
      dataEvents.accept(discard);
    }
  }

  void reportConflict() {
    Optional<SharedDataConflict> conflict = conflict();
    if (conflict.isEmpty()) {
      reportedIds.clear();
    } else if (reportedIds.addAll(conflict.get().ids())) {
      LOG.error("{}", Printable.of(conflict.get().message()));
      dataEvents.accept(SharedDataEvent.of(conflict.get(), clock.getAsLong()));
    }
  }

  /** Passes all reports to the {@link CatchUpRule}, which dates them. */
  void check() {
    dataReports(losses(null));
  }

  /** The losses that describe the present, beginning with this member's. */
  private List<QuorumLoss> losses(@Nullable JsonObject unpublished) {
    if (losses.isEmpty() && unpublished == null) {
      return List.of();
    }
    Stream<QuorumLoss> published =
        losses.entrySet().stream()
            .filter(each -> counts(each.getKey()))
            .sorted(Comparator.comparing(each -> !each.getKey().equals(present.self())))
            .map(Map.Entry::getValue);
    return Stream.concat(published, Stream.ofNullable(unpublished).map(QuorumLoss::ofJson))
        .filter(loss -> !catchUp.current(loss.reportedBy(), List.of(ofOneNode(loss))).isEmpty())
        .toList();
  }

  private boolean counts(String member) {
    return member.equals(present.self()) || present.contains(member);
  }

  /**
   * Whether the quorum works despite a report. One node's broken link would otherwise tell every
   * operator to run a recovery, which can lose writes.
   */
  private boolean contradicted(QuorumLoss loss) {
    // A member that is cut off cannot withdraw its report after a repair or a recovery.
    boolean outdated = !loss.reportedBy().equals(present.self()) && writesSucceed();
    // In a conflict, the same members may serve other data.
    return (outdated || mostVotersWork(loss)) && conflict().isEmpty();
  }

  /** Whether most voters respond and report no loss. */
  private boolean mostVotersWork(QuorumLoss loss) {
    // A node that knows no group names no voters.
    List<String> voters =
        loss.voters().isEmpty()
            ? announcers.stream().filter(present::contains).toList()
            : loss.voters();
    String reporter = loss.reportedBy();
    boolean current = reporter.equals(present.self()) || catchUp.responds(reporter);
    List<String> idle = current ? loss.idle() : List.of();
    long working =
        voters.stream()
            .distinct()
            .filter(voter -> nodes.contains(voter) && catchUp.responds(voter))
            .filter(voter -> !voter.equals(reporter) && !losses.containsKey(voter))
            .filter(voter -> !idle.contains(voter))
            .count();
    return 2 * working > voters.size();
  }

  private boolean writesSucceed() {
    return monitoring
        .calls()
        .find(CallKind.WRITE, "")
        .filter(writes -> monitoring.now() - writes.succeededAt() < CallSeries.FAILING_MILLIS)
        .isPresent();
  }

  private static Problem ofOneNode(QuorumLoss loss) {
    String node = loss.reportedBy();
    return DataProblems.of(
        DataProblems.CALLS,
        true,
        List.of(node),
        "The node "
            + node
            + " cannot use the Raft group, although most voters report no fault"
            + (loss.cause().isEmpty() ? "" : ". In its view, " + loss.cause()),
        "Check the log of "
            + node
            + ", and test its links to the voters with "
            + PeerProblems.DOCTOR);
  }

  /** The reports that describe the present, with each contradicted loss as that node's problem. */
  private Map<String, DataReport> dataReports(List<QuorumLoss> reported) {
    Map<String, DataReport> current = new TreeMap<>(dataReports);
    current.keySet().removeIf(name -> !counts(name));
    current.replaceAll((name, report) -> report.with(catchUp.current(name, report.problems())));
    for (QuorumLoss loss : reported) {
      if (contradicted(loss)) {
        DataReport report = current.getOrDefault(loss.reportedBy(), DataReport.NONE);
        List<Problem> problems = new ArrayList<>(report.problems());
        problems.add(0, ofOneNode(loss));
        current.put(loss.reportedBy(), report.with(problems));
      }
    }
    return current;
  }

  Optional<SharedDataConflict> conflict() {
    return current(conflicts);
  }

  /** This member's own report, or else that of a reachable member. */
  private <T> Optional<T> current(Map<String, T> reports) {
    if (reports.isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(reports.get(present.self()))
        .or(
            () ->
                reports.keySet().stream().filter(present::contains).findFirst().map(reports::get));
  }

  /** The member that can execute a recovery request. */
  public Optional<String> recoveryTarget() {
    return conflict()
        .map(SharedDataConflict::reportedBy)
        .or(() -> current(losses).map(QuorumLoss::reportedBy));
  }

  public QuorumStatus status() {
    if (conflict().isPresent()) {
      return QuorumStatus.CONFLICT;
    }
    if (!losses(null).stream().allMatch(this::contradicted)) {
      return QuorumStatus.LOST;
    }
    return announcers.stream().anyMatch(present::contains)
        ? QuorumStatus.AVAILABLE
        : QuorumStatus.UNKNOWN;
  }

  /** Adds nothing in a cluster that does not use maps, locks or counters. */
  JsonObject addTo(JsonObject stats, UnaryOperator<List<Problem>> shown) {
    boolean known = status() != QuorumStatus.UNKNOWN;
    if (known) {
      stats.getJsonObject("gauges").put("voting.quorum", 1).put(SharedDataConflict.GAUGE, 0);
    }
    conflict().ifPresent(conflict -> conflict.addTo(stats));
    // The section of a node shows the start and the end of its own loss before they are published.
    JsonObject own = (JsonObject) stats.remove(QuorumLoss.FIELD);
    boolean works = own == null && stats.containsKey("voting");
    List<QuorumLoss> reported =
        losses(own).stream()
            .filter(loss -> !(works && loss.reportedBy().equals(present.self())))
            .toList();
    reported.stream()
        .filter(loss -> !contradicted(loss))
        .findFirst()
        .ifPresent(l -> l.addTo(stats));
    Map<String, DataReport> current = dataReports(reported);
    if (known || !current.isEmpty()) {
      current.replaceAll((name, report) -> report.with(shown.apply(report.problems())));
      DataReport.addTo(stats, present.self(), current);
    }
    if (known || recoveries + discards > 0) {
      stats.getJsonObject("counters").put("recoveries", recoveries).put("discards", discards);
    }
    return stats;
  }
}

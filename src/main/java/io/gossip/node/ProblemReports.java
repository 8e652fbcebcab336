package io.gossip.node;

import io.gossip.bus.internal.Monitoring;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.bus.internal.Shortages;
import io.gossip.calls.CallSeries.Totals;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.Printable;
import io.gossip.member.Problem;
import io.gossip.member.StateEntry;
import io.vertx.core.Future;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The problems that this member and the other present members report. Every member lists all of
 * them, so monitoring needs to reach only one. Used on the node's context only.
 */
@NullMarked
final class ProblemReports implements NodeListener {
  /** Keys with this prefix are never stored, so a report cannot outlast its process. */
  static final String KEY = StateEntry.CLUSTER + "problems";

  static final long CHECK_MILLIS = 1_000;

  /** Each becomes a finding and a time series. */
  static final int MAX_LISTED = 100;

  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);

  private final Monitoring monitoring;
  private final OwnProblems own;
  private final PresentMembers present;
  private final Map<String, List<Problem>> others = new TreeMap<>();

  /** The publisher sets {@link #KEY}, or deletes it if the value is empty. */
  ProblemReports(
      Monitoring monitoring, PresentMembers present, Function<Bytes, Future<?>> publisher) {
    this.present = present;
    this.monitoring = monitoring;
    this.own = new OwnProblems(publisher);
  }

  /** Reads this member's problems. Call it every {@link #CHECK_MILLIS}, with the epoch time. */
  void check(long now) {
    String self = present.self();
    if (!self.isEmpty()) {
      List<Problem> found = monitoring.problems(self);
      Shortages shortages = new Shortages(self, Stream.concat(found.stream(), ofOthers()).toList());
      monitoring.shortages(shortages);
      own.update(shortages.applyTo(found), now);
    }
  }

  @Override
  public void changed(MemberEvent event) {}

  @Override
  public void stateChanged(StateEntry entry) {
    if (!entry.key().equals(KEY)) {
      return;
    }
    others.remove(entry.peer());
    try {
      if (!entry.gone()) {
        others.put(entry.peer(), ProblemJson.in(JsonFormat.object(entry.value().text())));
      }
    } catch (DecodeException | ClassCastException e) {
      LOG.warn("Ignoring the invalid key {} of {}", KEY, Printable.of(entry.peer()));
    }
  }

  /** Adds the fields {@code reports} and {@code calls}, unless they would be empty. */
  JsonObject addTo(JsonObject stats) {
    List<JsonObject> calls =
        monitoring.calls().totals().stream().map(ProblemReports::encode).toList();
    if (!calls.isEmpty()) {
      stats.put("calls", new JsonArray(calls));
    }
    return ProblemJson.addTo(stats, all());
  }

  private List<Problem> all() {
    Map<String, Problem> merged = new LinkedHashMap<>();
    // This member's problems come first, so that its own wording is preferred.
    Stream.concat(own.current().stream(), ofOthers())
        .forEach(problem -> merged.merge(problem.id(), problem, ProblemReports::join));
    return merged.values().stream()
        .sorted(Comparator.comparing(problem -> !problem.critical()))
        .limit(MAX_LISTED)
        .toList();
  }

  private Stream<Problem> ofOthers() {
    return others.entrySet().stream()
        .filter(
            report -> present.contains(report.getKey()) && !report.getKey().equals(present.self()))
        .flatMap(report -> report.getValue().stream());
  }

  private static Problem join(Problem first, Problem second) {
    return merge(first, second).withSince(Math.min(first.since(), second.since()));
  }

  /**
   * Merges two reports of one problem, keeping the text of the more severe, or else of the first.
   */
  static Problem merge(Problem first, Problem second) {
    return (second.critical() && !first.critical() ? second : first)
        .withMembers(
            Stream.concat(first.members().stream(), second.members().stream())
                .distinct()
                .sorted()
                .toList());
  }

  private static JsonObject encode(Totals totals) {
    return new JsonObject()
        .put("kind", totals.kind().text())
        .put("subject", totals.subject())
        .put("calls", totals.calls())
        .put("failed", totals.failed())
        .put("millis", totals.millis());
  }
}

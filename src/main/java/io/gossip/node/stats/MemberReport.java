package io.gossip.node.stats;

import io.gossip.bus.Recovery;
import io.gossip.bus.internal.ConditionJson;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.bus.internal.Shortages;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Printable;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.monitoring.PublishedReport;
import io.gossip.services.calls.CallSeries.Totals;
import io.vertx.core.Future;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one path of a member's problems: it reads those that the layers have registered, applies the
 * {@link CatchUpRule} and shortages, logs and publishes them, and assembles {@code gossip.stats}.
 * Every member lists the shared problems of all, so monitoring needs to reach only one. Used on the
 * node's context only.
 */
@NullMarked
public final class MemberReport {
  /** Keys with this prefix are never stored, so a report cannot outlast its process. */
  static final String KEY = StateEntry.CLUSTER + "problems";

  public static final long CHECK_MILLIS = 500;

  /** Each becomes a finding and a time series. */
  static final int MAX_LISTED = 100;

  /** Other members see the worst problems that fit. */
  static final int MAX_PUBLISHED_BYTES = 8_000;

  private static final long WORDING_MILLIS = 10_000;
  private static final Comparator<Problem> WORST_FIRST = Comparator.comparing(p -> !p.critical());
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** The local problems that their layers log in more detail. The application logs its stop. */
  private static final Set<String> LOGGED_ELSEWHERE =
      Set.of(
          Condition.PARTITION,
          Condition.ADDRESS,
          PeerProblems.OTHER,
          PeerProblems.STOPPING,
          PeerProblems.VERTX_MODULES,
          DataProblems.DISK_FAILED);

  /** What a check has found. The report and the log depend on nothing else. */
  private record Found(
      String self,
      List<Problem> shared,
      List<Problem> local,
      List<Problem> data,
      List<Problem> ofOthers) {}

  private final Monitoring monitoring;
  private final LongSupplier clock;
  private final PublishedReport published;
  private final QuorumReports quorum;
  private final PresentMembers present = new PresentMembers();
  private final ProblemLog log = new ProblemLog(LOG);
  private final Map<String, List<Problem>> others = new TreeMap<>();
  private final CatchUpRule catchUp;
  private LongSupplier silentMillis = () -> 0;
  private Shortages shortages = Shortages.NONE;
  private @Nullable Found processed;
  private @Nullable JsonObject report;
  private Object outline = List.of();

  /** The clock gives epoch times. The writer sets a state key, or deletes it for an empty value. */
  public MemberReport(
      Monitoring monitoring,
      LongSupplier clock,
      BiFunction<String, Bytes, Future<?>> writer,
      Consumer<Recovery> recovered,
      Consumer<SharedDataEvent> dataEvents) {
    this.monitoring = monitoring;
    this.clock = clock;
    this.published = new PublishedReport(value -> writer.apply(KEY, value), WORDING_MILLIS);
    this.catchUp = new CatchUpRule(monitoring, present, this::reportsCatchUp);
    this.quorum = new QuorumReports(clock, present, catchUp, monitoring, recovered, dataEvents);
  }

  /** Sets the source of the time for which the peer has received nothing. */
  public void watchSilence(LongSupplier millis) {
    silentMillis = millis;
  }

  public QuorumReports quorum() {
    return quorum;
  }

  public boolean present(String member) {
    return present.contains(member);
  }

  /** Logs and publishes this member's problems. Call it every {@link #CHECK_MILLIS}. */
  public void check() {
    catchUp.advance(silentMillis.getAsLong());
    catchUp.beginCheck();
    List<Problem> shared = found(Scope.SHARED);
    List<Problem> local = found(Scope.LOCAL);
    List<Problem> data = found(Scope.DATA);
    List<Problem> ofOthers = ofOthers();
    quorum.check();
    catchUp.endCheck(clock.getAsLong()).ifPresent(shared::add);

    Found found = new Found(present.self(), shared, local, data, ofOthers);
    if (!found.equals(processed)) {
      process(found);
      processed = found;
    }
    // A failed write is repeated, and a new wording waits for its turn.
    published.publish(report, outline, monitoring.now());
  }

  private void process(Found found) {
    shortages =
        new Shortages(
            found.self, Stream.concat(found.shared.stream(), found.ofOthers.stream()).toList());
    prepareReport(shortages.applyTo(found.shared));

    List<Problem> logged = new ArrayList<>(own());
    found.local.stream()
        .filter(problem -> !LOGGED_ELSEWHERE.contains(problem.code()))
        .forEach(problem -> logged.add(PeerProblems.complete(problem)));
    logged.addAll(found.data);
    log.update(shortages.explain(logged));
  }

  private void prepareReport(List<Problem> found) {
    Map<String, Long> since = new HashMap<>();
    own().forEach(old -> since.put(old.id(), old.since()));
    found.forEach(p -> since.putIfAbsent(p.id(), p.since() > 0 ? p.since() : clock.getAsLong()));
    monitoring.published(
        Problem.merge(found.stream().map(p -> p.withSince(since.getOrDefault(p.id(), 0L)))));

    List<Problem> fitting = new ArrayList<>();
    int room = MAX_PUBLISHED_BYTES;
    for (Problem problem : own().stream().sorted(WORST_FIRST).toList()) {
      int size = JsonFormat.buffer(ProblemJson.encode(problem)).length() + 1;
      if (size <= room) {
        room -= size;
        fitting.add(problem);
      }
    }
    report = fitting.isEmpty() ? null : ProblemJson.addTo(new JsonObject(), fitting);
    outline =
        fitting.stream().map(each -> List.of(each.id(), each.critical(), each.members())).toList();
  }

  private List<Problem> found(Scope scope) {
    return catchUp.current(present.self(), monitoring.problems(scope, present.self()));
  }

  private boolean reportsCatchUp(String member) {
    return !member.equals(present.self())
        && others.getOrDefault(member, List.of()).stream()
            .anyMatch(each -> each.code().equals(PeerProblems.CATCHING_UP));
  }

  public void changed(MemberEvent event) {
    present.changed(event);
    catchUp.changed(event);
    quorum.reportConflict();
  }

  public void stateChanged(StateEntry entry) {
    quorum.stateChanged(entry);
    if (!entry.gone()) {
      catchUp.sharesState(entry.peer());
    }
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

  /** Completes the peer's statistics. The store may be any verticle, so its problems are passed. */
  public JsonObject stats(JsonObject stats, List<Problem> ofStore) {
    if (catchUp.advance(silentMillis.getAsLong())) {
      check();
    }
    if (monitoring.cutOff()) {
      stats.put("cutOff", true);
    }
    monitoring.sections().forEach(section -> section.accept(stats));
    List<Problem> local = found(Scope.LOCAL);
    for (Problem problem : local) {
      if (shortages.replace(problem)) {
        boolean udp = problem.code().equals(Condition.UDP_BLOCKED);
        stats.getJsonObject("gauges").put(udp ? "blocked.udp" : "blocked.tcp", 0);
      }
    }
    local.addAll(ofStore);
    // The HTTP reference lists the event bus codes among the local conditions too.
    own().stream()
        .filter(each -> each.code().startsWith("event-bus-"))
        .forEach(each -> local.add(each.withSince(0)));
    quorum.addTo(ConditionJson.addProblems(stats, shortages.applyTo(local)), shortages::applyTo);
    List<JsonObject> calls =
        monitoring.calls().totals().stream().map(MemberReport::encode).toList();
    if (!calls.isEmpty()) {
      stats.put("calls", new JsonArray(calls));
    }
    // This member's problems come first, so that its own wording is preferred.
    List<Problem> all =
        new ArrayList<>(
            MergedProblems.of(Stream.concat(own().stream(), ofOthers().stream()).toList()));
    catchUp.expected().ifPresent(all::add);
    return ProblemJson.addTo(stats, all.stream().sorted(WORST_FIRST).limit(MAX_LISTED).toList());
  }

  private List<Problem> own() {
    return monitoring.published();
  }

  private List<Problem> ofOthers() {
    List<Problem> problems = new ArrayList<>();
    others.forEach(
        (member, reported) -> {
          if (present.contains(member) && !member.equals(present.self())) {
            problems.addAll(catchUp.current(member, reported));
          }
        });
    return problems;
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

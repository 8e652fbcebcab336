package io.gossip.monitoring.health;

import static io.gossip.monitoring.health.PeerFindings.object;
import static io.gossip.monitoring.health.PeerFindings.texts;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for the cluster's maps, locks and counters. */
final class SharedDataFindings {
  private static final String SOLE_VOTER =
      "Of two nodes, only one votes, and exclusive keyed services and singletons stop with it."
          + " To tolerate its loss, run three nodes or keep shared data in PostgreSQL."
          + " Services for which two instances are harmless can use setExclusive(false).";
  private static final String KEEP_RUNNING =
      "Keep the remaining nodes running, because they may hold the last copy.";

  private final Observation seen;
  private final JsonObject stats;
  private final Optional<SharedDataConflict> conflict;

  SharedDataFindings(Observation seen) {
    this.seen = seen;
    stats = seen.stats();
    conflict =
        Optional.ofNullable(stats.getJsonObject(SharedDataConflict.FIELD))
            .map(SharedDataConflict::ofJson);
  }

  List<Finding> current() {
    List<Finding> findings = new ArrayList<>();
    conflict.map(SharedDataFindings::conflict).ifPresent(findings::add);
    quorum().ifPresent(findings::add);
    DataProblems.in(stats).forEach(problem -> findings.add(reported(problem)));
    return findings;
  }

  private Finding reported(Problem problem) {
    Finding finding = Finding.of(problem);
    return problem.code().equals(DataProblems.ZONE_QUORUM)
        ? finding.withTags(zone(problem.members()))
        : finding;
  }

  /** Reports do not contain tag values, so the zone comes from this peer's member list. */
  private Map<String, String> zone(List<String> names) {
    return seen.members().stream()
        .filter(member -> names.contains(member.name()))
        .map(member -> member.tags().getOrDefault("zone", ""))
        .filter(zone -> !zone.isEmpty())
        .findFirst()
        .map(zone -> Map.of("zone", zone))
        .orElse(Map.of());
  }

  private static Finding conflict(SharedDataConflict conflict) {
    return new Finding(
        "data-conflict",
        Severity.CRITICAL,
        "Data conflict: nodes use different maps, locks and counters",
        Words.sentence(conflict.description()),
        Words.sentence(SharedDataConflict.ADVICE),
        conflict.data().stream().flatMap(data -> data.nodes().stream()).distinct().toList(),
        0);
  }

  private Optional<Finding> quorum() {
    JsonObject report = stats.getJsonObject(QuorumLoss.FIELD, object(stats, "voting"));
    List<String> missing = texts(report, "missing");
    int voters = texts(report, "voters").size();
    boolean unreachable = voters > 0 && 2 * missing.size() >= voters;
    // Only the first releases leave it to their readers to count the missing voters.
    if (!stats.containsKey(QuorumLoss.FIELD)
        && (!unreachable || stats.containsKey(ProblemJson.OWN))) {
      return Optional.empty();
    }
    if (voters == 0) {
      // A node waits for the data that its option dataId names.
      return Optional.of(
          new Finding(
              "quorum",
              Severity.CRITICAL,
              "Maps, locks and counters are unavailable",
              Words.sentence(report.getString("reason", "")),
              "Start the missing nodes, or correct the options dataId and expectNodes.",
              List.of(),
              0));
    }
    List<String> idle = texts(report, "idle");
    List<String> causes = new ArrayList<>();
    if (!missing.isEmpty()) {
      causes.add(
          missing.size()
              + " of "
              + voters
              + " Raft voters "
              + Words.choose(missing.size(), "is", "are")
              + " unreachable.");
    }
    if (!unreachable) {
      causes.add(
          idle.isEmpty()
              ? Words.sentence(cause(report))
              : Sentence.of("The " + Words.choose(idle.size(), "voter ", "voters "))
                  .members(idle)
                  .words(Words.choose(idle.size(), " is running but does", " are running but do"))
                  .words(" not acknowledge writes.")
                  .toString());
    }
    return Optional.of(
        new Finding(
            "quorum",
            Severity.CRITICAL,
            "Quorum lost: maps, locks and counters are unavailable",
            String.join(" ", causes),
            quorumAdvice(report, voters),
            Stream.concat(missing.stream(), unreachable ? Stream.empty() : idle.stream()).toList(),
            0));
  }

  /** A report without a cause has it as the first sentence of its reason, before the remedy. */
  private static String cause(JsonObject report) {
    return report.getString("cause", report.getString("reason", "").split("\\. ", 2)[0]);
  }

  /** Only the reporting node knows which remedy can work, so its words are used. */
  private String quorumAdvice(JsonObject report, int voters) {
    if (conflict.isPresent()) {
      return "Resolve the data conflict first.";
    }
    String reason = report.getString("reason", "");
    String remedy = reason.replaceFirst(Pattern.quote(cause(report)) + "(\\. )?", "");
    return Stream.of(
            report.getBoolean("durable", false) ? "" : KEEP_RUNNING,
            Words.sentence(remedy),
            voters == 1 ? SOLE_VOTER : "")
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** Warnings about events that may have lost writes. */
  List<Finding> recent() {
    return Stream.of(
            recent(
                HistoryNote.RECOVERY,
                "Recovered from quorum loss",
                "Check the data that your application wrote shortly before the outage."),
            recent(
                HistoryNote.DATA_KEPT,
                "An operator chose the shared data to keep",
                "Check whether your application needs writes that were not kept."),
            recent(
                HistoryNote.DATA_DISCARDED,
                "Shared data was discarded",
                "Check the data that your application wrote on the nodes concerned."))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Finding> recent(String type, String title, String advice) {
    return PeerFindings.recent(seen, type)
        .map(
            note ->
                new Finding(
                    type,
                    Severity.WARNING,
                    title,
                    Words.sentence(note.text()),
                    advice,
                    List.of(),
                    note.at()));
  }
}

package io.gossip.node.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.DataReport;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.gossip.monitoring.metrics.MetricValue;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the results for each problem code with those that 0.5.0 gave for the same input. */
class RecordedFindingsTest {
  private static final List<Member> MEMBERS =
      List.of(SampleMembers.self("a", 1), SampleMembers.plain("b", MemberState.ALIVE, 1));
  private static final Problem SHORTAGE =
      new Problem(
          "cpu-shortage",
          "",
          false,
          "b is short of CPU time",
          "late",
          "Add CPUs.",
          List.of("b"),
          5);

  private final Monitoring monitoring = new Monitoring(() -> 0);
  private final MemberReport report =
      new MemberReport(
          monitoring, () -> 5, (key, value) -> Future.succeededFuture(), r -> {}, e -> {});

  static Stream<JsonObject> recorded() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/released/findings.jsonl")).stream()
        .map(line -> line.replace("snapshot save'", "snapshot save FILE --local --web HOST:PORT'"))
        .map(JsonObject::new);
  }

  @ParameterizedTest
  @MethodSource("recorded")
  void statisticsMetricsAndFindingsStayTheSame(JsonObject recorded) {
    JsonObject stats = replay(recorded);

    assertThat(MetricValue.of(stats))
        .filteredOn(each -> each.value() != 0)
        .<Object>map(
            each ->
                each.metric().name() + new TreeMap<>(each.metric().labels()) + " " + each.value())
        .containsExactlyInAnyOrderElementsOf(recorded.getJsonArray("metrics"));
    assertFindings(recorded, stats);
    List.of("counters", "gauges", "histograms", ProblemJson.OWN).forEach(stats::remove);
    assertEquals(recorded.getJsonObject("stats"), stats);
  }

  /**
   * A sentence may have moved from the text to the advice, and missing advice may have been added.
   */
  private static void assertFindings(JsonObject recorded, JsonObject stats) {
    JsonArray expected = recorded.getJsonArray("findings");
    JsonArray actual =
        Health.of(Observation.of(5, MEMBERS, stats)).toJson().getJsonArray("findings");
    assertEquals(expected.size(), actual.size());
    for (int i = 0; i < expected.size(); i++) {
      JsonObject before = expected.getJsonObject(i);
      JsonObject after = actual.getJsonObject(i);
      if (recorded.getString("source").equals("local")) {
        assertThat(takeSentences(after)).containsAll(takeSentences(before));
      }
      if (recorded.getString("source").equals(QuorumLoss.KEY)
          && before.getString("code").equals("quorum")) {
        before.remove("advice");
        assertThat((String) after.remove("advice")).as("the reporter's remedy").endsWith("Act.");
      }
      assertEquals(before, after);
    }
  }

  private static List<String> takeSentences(JsonObject finding) {
    return List.of((finding.remove("text") + " " + finding.remove("advice")).split("\\. ?"));
  }

  private JsonObject replay(JsonObject recorded) {
    for (Member member : MEMBERS) {
      report.changed(
          new MemberEvent(
              "run",
              1,
              0,
              MemberEventType.UPDATE,
              member,
              MemberCounts.of(MEMBERS),
              "",
              Evidence.NONE));
    }
    if (recorded.getBoolean("shortage")) {
      receive("b", MemberReport.KEY, ProblemJson.addTo(new JsonObject(), List.of(SHORTAGE)));
    }
    JsonObject input = recorded.getJsonObject("input");
    Supplier<List<Problem>> problems =
        () -> ProblemJson.in(JsonObject.of("reports", JsonArray.of(input)));
    switch (recorded.getString("source")) {
      case "local" -> monitoring.report(Scope.LOCAL, problems);
      case "shared" -> monitoring.report(problems);
      case "data" -> receive("a", DataReport.KEY, new DataReport(problems.get(), true).toJson());
      default -> receive("b", recorded.getString("source"), input);
    }
    report.check();
    JsonObject stats = new JsonObject();
    List.of("counters", "gauges", "histograms")
        .forEach(field -> stats.put(field, new JsonObject()));
    return report.stats(stats, List.of());
  }

  private void receive(String member, String key, JsonObject json) {
    Bytes value = Bytes.ofText(json.encode());
    report.stateChanged(
        new StateEntry(
            member, key, value, new StateVersion(1, 1), 0, OptionalLong.empty(), "", false));
  }
}

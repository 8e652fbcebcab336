package io.gossip.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortageFindingsTest {
  private final JsonObject stats = JsonObject.of("gauges", new JsonObject());

  private static Problem problem(String code, boolean critical, String... members) {
    return new Problem(code, "", critical, code, "observed", "Fix it.", List.of(members), 0);
  }

  private Health health(Problem... reports) {
    return Health.of(
        Observation.of(
            0,
            List.of(
                SampleMembers.self("self", 1), SampleMembers.plain("listed", MemberState.ALIVE, 1)),
            ProblemJson.addTo(stats, List.of(reports))));
  }

  private static String advice(Health health, String code) {
    return health.findings().stream()
        .filter(finding -> finding.code().equals(code))
        .findFirst()
        .orElseThrow()
        .advice();
  }

  @ParameterizedTest
  @CsvSource({
    "calls, cpu-shortage, false, voter, CPU time",
    "calls, cpu-shortage, false, listed, CPU time",
    "calls, cpu-shortage, false, self,",
    "tolerance, file-descriptors, true, voter, file descriptors",
    "tolerance, file-descriptors, false, voter,",
    "leader-link, cpu-shortage, false, listed, CPU time",
    "isolated, cpu-shortage, false, self, CPU time",
    "agreement, file-descriptors, true, listed, file descriptors",
    "keyed-cut-off, cpu-shortage, false, voter,",
    "packets-over-tcp, cpu-shortage, false, listed, CPU time",
    "packets-over-tcp, file-descriptors, true, listed,",
    "disk-hanging, cpu-shortage, false, listed, CPU time",
    "disk-hanging, cpu-shortage, false, voter,",
    "disk-failed, cpu-shortage, false, listed,",
    "maps-full, cpu-shortage, false, listed,"
  })
  void aFindingNamesOnlyAShortageThatCanCauseIt(
      String code, String shortage, boolean critical, String member, String resource) {
    stats.put("voting", JsonObject.of("voters", JsonArray.of("voter")));
    Health health =
        health(problem(code, false, "listed"), problem(shortage, critical, "unrelated", member));
    String cause =
        resource == null ? "" : "This may be because " + member + " is short of " + resource + ". ";
    assertThat(advice(health, code)).isEqualTo(cause + "Fix it.");
  }

  @Test
  void aLostQuorumKeepsItsHeadlineAndItsWarningOfDataLoss() {
    new QuorumLoss(
            "a", List.of("a", "b", "c"), List.of(), "no leader. The latest writes may be lost")
        .addTo(stats);
    Health health = health(problem("cpu-shortage", false, "b", "c"));
    assertThat(health.headline()).startsWith("Quorum lost");
    assertThat(advice(health, "quorum"))
        .startsWith("This may be because b, c are short of CPU time. ")
        .endsWith("The latest writes may be lost.");
  }

  @Test
  void aShortageComesBeforeItsEffectsOnly() {
    Health health =
        health(
            problem("maps-nearly-full", false, "listed"),
            problem("disk-hanging", false, "listed"),
            problem("cpu-shortage", false, "listed"));
    assertThat(health.findings())
        .map(Finding::code)
        .containsExactly("maps-nearly-full", "cpu-shortage", "disk-hanging");
  }

  @Test
  void tcpThatWasConfiguredNeedsNoExplanation() {
    stats.put("overTcp", JsonArray.of("listed")).put("tcpOnly", true);
    assertThat(advice(health(problem("cpu-shortage", false, "self")), "packets-over-tcp"))
        .isEmpty();
  }
}

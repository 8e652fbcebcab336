package io.gossip.monitoring.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.SampleMembers;
import io.gossip.bus.Schemas;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.ConditionJson;
import io.gossip.member.Member;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberState;
import io.gossip.member.internal.PeerProblems;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthTest {
  private static final long CHANGED = 1_700_000_000_000L;

  private final List<Member> members =
      new ArrayList<>(List.of(SampleMembers.self("a", 1), member("b", MemberState.ALIVE)));
  private final JsonObject stats = new JsonObject().put("gauges", new JsonObject());
  private List<HistoryNote> notes = List.of();
  private long now = CHANGED + 60_000;

  private static Member member(String name, MemberState state) {
    return SampleMembers.plain(name, state, 1);
  }

  private Health health() {
    Health health =
        Health.of(
            new Observation(
                now, members, stats, new JsonObject(), notes, Set.of(), CHANGED, List.of()));
    Schemas.assertValid("cluster-health", health.toJson());
    assertEquals(health, Health.ofJson(new JsonObject(health.toJson().encode())));
    return health;
  }

  private List<String> findings() {
    return health().findings().stream()
        .map(each -> each.severity().text() + " " + each.code())
        .toList();
  }

  @Test
  void membersThatLeftAreNotCounted() {
    members.add(member("old", MemberState.LEFT));
    assertEquals(new Health(Severity.OK, "Both members are alive.", 2, 2, List.of()), health());
    members.add(member("c", MemberState.DEAD));
    assertEquals("1 of 3 members has failed", health().headline());
  }

  @Test
  void keyedServicesReportHeldSavesAndLateTimers() {
    JsonObject gauges = JsonObject.of("saves.held", 0, "timer.delay.seconds", 2);
    stats.put("keyed", JsonObject.of("carts", JsonObject.of("gauges", gauges)));
    assertEquals(List.of(), findings());
    gauges.put("saves.held", 1).put("timer.delay.seconds", 3);
    assertEquals(List.of("warning keyed-saves-held", "warning keyed-timers-late"), findings());
  }

  @Test
  void keyedServicesReportACutAndDisagreementAboutExclusive() {
    JsonObject gauges = JsonObject.of("cut.off", 0, "disagreeing.members", 0);
    stats.put("keyed", JsonObject.of("carts", JsonObject.of("gauges", gauges)));
    assertEquals(List.of(), findings());
    gauges.put("cut.off", 1).put("disagreeing.members", 2);
    assertEquals(List.of("warning keyed-cut-off", "warning keyed-exclusive"), findings());
    assertEquals("Services: carts.", health().findings().get(0).text());
  }

  @Test
  void aReplacedMemberIsANoticeThatHidesNoOtherFailure() {
    members.add(member("c", MemberState.DEAD));
    stats.put("replaced", new JsonArray().add("c"));
    assertEquals(List.of("notice replaced"), findings());
    assertEquals("1 failed member has been replaced", health().headline());
    members.add(member("d", MemberState.DEAD));
    assertEquals(List.of("critical failed", "notice replaced"), findings());
    assertEquals(List.of("d"), health().findings().get(0).members());
  }

  @Test
  void anUnseenMemberIsNeverGreen() {
    stats.put("unseen", new JsonArray().add("c"));
    assertEquals("1 of 3 members has not been seen since this peer restarted", health().headline());
    assertEquals(Severity.WARNING, health().status());
  }

  @Test
  void maintenanceIsANoticeUntilItsWindowEnds() {
    Member c = member("c", MemberState.DEAD);
    MemberDetails away =
        new MemberDetails(
            OptionalLong.of(now + 1),
            OptionalDouble.empty(),
            OptionalDouble.empty(),
            Optional.empty());
    members.add(
        new Member("c", c.address(), c.state(), 1, c.tags(), c.since(), false, c.dialect(), away));
    assertEquals(List.of("notice maintenance"), findings());
    now++;
    assertEquals(List.of("critical failed"), findings());
  }

  @ParameterizedTest
  @CsvSource({
    "isolated, critical",
    "not-joined, critical",
    "refused, critical",
    "conflict, critical",
    "seed, warning"
  })
  void eachConditionIsOneFinding(String code, String severity) {
    ConditionJson.addProblems(stats, List.of(PeerProblems.of(code, "text")));
    assertEquals(List.of(severity + " " + code), findings());
  }

  @Test
  void quorumLossComesFirstAndNoProblemIsDropped() {
    members.add(member("c", MemberState.DEAD));
    stats.put("storage", new JsonObject().put("problem", "disk full"));
    ConditionJson.addProblems(
        stats,
        List.of(
            PeerProblems.of(PeerProblems.STORAGE, "store: disk full"),
            PeerProblems.other("Something new", "", "")));
    new QuorumLoss("b", List.of("b", "c"), List.of("c"), "too few voters").addTo(stats);
    assertEquals(
        List.of("critical quorum", "critical failed", "warning storage", "warning problem"),
        findings());
  }

  @Test
  void aDataConflictDescribesEachSetAndReplacesTheAdviceToRecover() {
    new QuorumLoss("b", List.of("b", "c"), List.of("c"), "too few voters").addTo(stats);
    new SharedDataConflict(
            "b",
            List.of(
                new SharedDataConflict.Data("1", List.of("b", "c"), true, false, -1, 0, 0),
                new SharedDataConflict.Data("2", List.of("d"), false, true, 1_200, 9_000, CHANGED)))
        .addTo(stats);
    assertEquals(List.of("critical data-conflict", "critical quorum"), findings());
    assertEquals(
        "Data 1 on b, c: durable, no quorum, size unknown, last write unknown."
            + " Data 2 on d: in memory, serving, 1,200 entries and counters (9,000 bytes), last write 2023-11-14T22:13:20Z."
            + " Both are intact.",
        health().findings().get(0).text());
    assertEquals("Resolve the data conflict first.", health().findings().get(1).advice());
  }

  @Test
  void votersWithoutTheirDataAreNotCalledUnreachable() {
    new QuorumLoss("b", List.of("a", "b", "c"), List.of(), "too few replicas. Recover")
        .addTo(stats);
    assertEquals("Too few replicas.", health().findings().get(0).text());
  }

  @Test
  void theLossOfASoleVoterNamesTheRemediesForTwoNodes() {
    new QuorumLoss("b", List.of("a"), List.of("a"), "cause. Run 'gossip recover'").addTo(stats);
    assertThat(health().findings().getFirst().advice())
        .contains("gossip recover", "three nodes", "PostgreSQL", "setExclusive(false)");
  }

  @Test
  void theAdviceIsTheRemedyOfTheReportingNode() {
    durableLoss(List.of("b", "c"), "no majority (of 3). Start b. Start c", List.of()).addTo(stats);
    assertEquals("Start b. Start c.", health().findings().get(0).advice());
  }

  private static QuorumLoss durableLoss(List<String> missing, String reason, List<String> idle) {
    return new QuorumLoss("a", List.of("a", "b", "c"), missing, reason, idle, true, "", true, "");
  }

  @Test
  void aQuorumLossNamesTheRunningVotersThatDoNotWork() {
    durableLoss(List.of("b"), "reason", List.of("c")).addTo(stats);
    Finding finding = health().findings().get(0);
    assertEquals(
        "1 of 3 Raft voters is unreachable. The voter c is running but does not acknowledge writes.",
        finding.text());
    assertEquals(List.of("b", "c"), finding.members());
  }

  @Test
  void aDiscardIsAWarningForTenMinutes() {
    notes = List.of(new HistoryNote(now, HistoryNote.DATA_DISCARDED, List.of(), "Data 1 is gone"));
    now += 599_999;
    assertEquals(List.of("warning data-discarded"), findings());
    now++;
    assertEquals(List.of(), findings());
  }

  @Test
  void viewsMayDifferForTenSecondsAfterAChange() {
    stats.put("agreement", new JsonObject().put("differing", new JsonArray().add("b")));
    now = CHANGED + 9_999;
    assertEquals(List.of(), findings());
    now++;
    assertEquals(List.of("warning agreement"), findings());
  }

  @Test
  void aRecoveryIsReportedForTenMinutes() {
    notes = List.of(new HistoryNote(now, HistoryNote.RECOVERY, List.of("b"), "recovered"));
    now += 599_999;
    assertEquals(List.of("warning recovery"), findings());
    now++;
    assertEquals(List.of(), findings());
  }
}

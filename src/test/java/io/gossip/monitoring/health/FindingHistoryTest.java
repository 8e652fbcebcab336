package io.gossip.monitoring.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.Film;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingHistoryTest {
  private static final Finding LOST = finding("quorum", Severity.CRITICAL, "b", "c");

  private final FindingChanges changes = new FindingChanges();
  private final List<HistoryNote> notes = new ArrayList<>();
  private long now = 1_000;

  private static Finding finding(String code, Severity severity, String... members) {
    return new Finding(code, severity, "Title", "Text.", "Advice.", List.of(members), 0);
  }

  private void observe(int seconds, Finding... findings) {
    for (int i = 0; i < seconds; i++, now += 1_000) {
      notes.addAll(changes.next(now, new Health(Severity.OK, "", 3, 3, List.of(findings))));
    }
  }

  private Film film() {
    JsonObject start =
        new JsonObject().put("run", "r").put("seq", 0).put("members", new JsonArray());
    return Film.ofJson(Film.toJson("a", 0, now, start, List.of(), false));
  }

  private List<String> steps() {
    return History.of(film(), notes, List.of()).steps().stream()
        .map(step -> step.at() + " " + step.kind().text() + " " + step.sentence())
        .toList();
  }

  @Test
  void recordsTheStartAndTheEndOfAFinding() {
    observe(85, LOST);
    observe(5);
    assertEquals(
        List.of(
            "1000 critical Title (b and c). Text.",
            "86000 resolved Resolved after 85 seconds: Title."),
        steps());
    assertEquals(
        "Health became critical with “Title”.",
        History.of(film(), notes, List.of()).summary().get(1).toString());
  }

  @Test
  void theSummaryCountsHowOftenAFindingBecameCritical() {
    observe(5, LOST);
    observe(5, finding("quorum", Severity.CRITICAL, "b"));
    observe(5);
    observe(5, LOST);
    assertEquals(
        List.of("Health became critical with “Title”, the last of 2 such findings."),
        summaryDetails());
  }

  @Test
  void theSummaryCountsDiscardsRecoveriesAndOverlaps() {
    for (int at = 1; at <= 3; at++) {
      notes.add(new HistoryNote(at, HistoryNote.DATA_DISCARDED, List.of(), "Discarded"));
    }
    notes.add(new HistoryNote(4, HistoryNote.RECOVERY, List.of(), "Recovered on a"));
    notes.add(new HistoryNote(5, HistoryNote.RECOVERY, List.of(), "Recovered on b"));
    String overlap = "job ran twice for 2000 ms";
    notes.add(new HistoryNote(6, HistoryNote.SINGLETON_OVERLAP, List.of("a", "b"), overlap));
    notes.add(new HistoryNote(7, HistoryNote.SINGLETON_OVERLAP, List.of("b", "c"), overlap));
    assertEquals(
        List.of(
            "Discarded. This was the last of 3 discards of shared data.",
            "Recovered on b. This was the last of 2 recoveries.",
            "The singleton job ran on both b and c for 2 seconds. This was the last of 2 singleton overlaps."),
        summaryDetails());
  }

  private List<String> summaryDetails() {
    return History.of(film(), notes, List.of()).summary().stream()
        .skip(1)
        .map(Sentence::toString)
        .toList();
  }

  @Test
  void recordsChangesOfSeverityAndMembers() {
    observe(20, finding("new-code", Severity.WARNING, "b"));
    observe(
        20, finding("new-code", Severity.WARNING, "c"), finding("new-code", Severity.WARNING, "b"));
    observe(20, finding("new-code", Severity.CRITICAL, "b", "c"));
    observe(2);
    assertEquals(
        List.of(
            "1000 warning Title (b). Text.",
            "21000 warning Title (b and c). Text.",
            "41000 critical Title (b and c). Text.",
            "61000 resolved Resolved after 60 seconds: Title."),
        steps());
  }

  @Test
  void omitsSingleObservationsNoticesAndMemberFailures() {
    observe(1, LOST);
    observe(5, finding("failed", Severity.CRITICAL, "b"), finding("alone", Severity.NOTICE));
    assertEquals(List.of(), notes);
  }

  @Test
  void recordsACatchUpOnceItsMemberIsKnown() {
    observe(1, finding("catching-up", Severity.CRITICAL));
    observe(1, finding("catching-up", Severity.WARNING, "b"));
    assertEquals(List.of("2000 warning Title (b). Text."), steps());
  }

  @Test
  void listsAFindingOnceIfTwoServersRecordIt() {
    observe(2, LOST);
    notes.add(new FindingNote(LOST).at(1_500));
    assertEquals(List.of("1000 critical Title (b and c). Text."), steps());
  }

  @Test
  void aReplacementResolvesTheFailureInTheHistoryAndInAReplay() {
    observe(5, finding("replaced", Severity.NOTICE, "b"));
    assertEquals(List.of("1000 resolved Title (b). Text."), steps());
    assertEquals(List.of(Severity.CRITICAL, Severity.NOTICE), replayWithFailedMember());
  }

  @Test
  void aWithdrawnReplacementIsCriticalAgainInTheHistoryAndInAReplay() {
    observe(5, finding("replaced", Severity.NOTICE, "b"));
    observe(5);
    assertEquals(
        List.of(
            "1000 resolved Title (b). Text.",
            "6000 critical The cluster shrank again, which withdrew the replacement of b."),
        steps());
    assertEquals(
        List.of(Severity.CRITICAL, Severity.NOTICE, Severity.CRITICAL), replayWithFailedMember());
  }

  @Test
  void theReturnOfAReplacedMemberWithdrawsNothing() {
    observe(5, finding("replaced", Severity.NOTICE, "b"));
    observe(5);
    Fact back = new Fact(Step.Kind.BACK, 5_500, List.of("b"), 0, Sentence.EMPTY, false);
    assertEquals(List.of(), WithdrawalFacts.of(notes, List.of(back)));
  }

  private List<Severity> replayWithFailedMember() {
    List<Member> members = List.of(SampleMembers.plain("b", MemberState.DEAD, 1));
    Film film = new Film("a", 0, now, "r", 0, members, List.of(), false);
    return HealthTimeline.of(film, notes).values().stream().map(Health::status).toList();
  }

  @Test
  void aReplacementEndsAPartitionInAReplay() {
    notes.add(new HistoryNote(0, HistoryNote.PARTITION, List.of("b"), ""));
    observe(5, finding("replaced", Severity.NOTICE, "b"));
    assertEquals(List.of(Severity.CRITICAL, Severity.NOTICE), replayWithFailedMember());
  }

  @Test
  void replayShowsTheFindingWhileItLasted() {
    observe(10);
    observe(30, LOST);
    observe(10);
    var timeline = HealthTimeline.of(film(), notes);
    assertEquals(List.of(0L, 11_000L, 41_000L), List.copyOf(timeline.keySet()));
    assertEquals(
        List.of(Severity.OK, Severity.CRITICAL, Severity.OK),
        timeline.values().stream().map(Health::status).toList());
  }
}

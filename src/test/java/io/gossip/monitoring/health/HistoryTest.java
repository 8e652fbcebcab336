package io.gossip.monitoring.health;

import static io.gossip.member.MemberEventType.ALIVE;
import static io.gossip.member.MemberEventType.FAILED;
import static io.gossip.member.MemberEventType.JOIN;
import static io.gossip.member.MemberEventType.LEAVE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.Schemas;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Film;
import io.gossip.member.Dialect;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.EventReasons;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The exact sentences for a peer {@code me} with the members {@code a} and {@code b}. */
class HistoryTest {
  private final List<MemberEvent> events = new ArrayList<>();
  private final List<HistoryNote> notes = new ArrayList<>();
  private final List<AuditEntry> actions = new ArrayList<>();
  private String run = "first";

  private static Member member(String name, MemberState state, long second) {
    return new Member(
        name,
        MemberAddress.parse("10.0.0.1:7946"),
        state,
        1,
        Map.of(),
        1_000 * second,
        name.equals("me"),
        Dialect.SERF,
        MemberDetails.NONE);
  }

  private void at(long second, MemberEventType type, String name, String reason) {
    MemberState state =
        type == FAILED ? MemberState.DEAD : type == LEAVE ? MemberState.LEFT : MemberState.ALIVE;
    // A refutation does not change the state of the peer itself.
    long since = type == ALIVE && name.equals("me") ? 1 : second;
    events.add(
        new MemberEvent(
            run,
            events.size() + 10,
            1_000 * second,
            type,
            member(name, state, since),
            new MemberCounts(0, 0, 0, 0, 0),
            reason,
            Evidence.NONE));
  }

  private History history() {
    List<Member> start =
        Stream.of("me", "a", "b").map(name -> member(name, MemberState.ALIVE, 1)).toList();
    History history =
        History.of(
            new Film("me", 2_000, 9_000_000, "first", 9, start, events, false), notes, actions);
    Schemas.assertValid("history", history.toJson());
    return history;
  }

  private List<String> steps() {
    return history().steps().stream().map(step -> step.sentence().toString()).toList();
  }

  private List<String> incidents() {
    return history().incidents().stream()
        .map(
            incident ->
                String.join(" ", incident.sentences().stream().map(Sentence::toString).toList()))
        .toList();
  }

  @Test
  void restartsOfOtherMembersAreNamed() {
    at(10, MemberEventType.UPDATE, "a", "restarted");
    at(100, FAILED, "a", "");
    at(130, ALIVE, "a", "restarted");
    at(200, LEAVE, "b", "left");
    at(230, MemberEventType.JOIN, "b", "restarted");
    assertEquals(
        List.of(
            "a restarted.",
            "a was declared failed.",
            "a came back 30 seconds after being declared failed (restarted).",
            "b left the cluster.",
            "b joined (restarted)."),
        steps());
  }

  private void catchesUp(long second, String title, String text, String... names) {
    notes.add(
        new HistoryNote(
            1_000 * second, "finding.warning.catching-up", List.of(names), title + "\n" + text));
  }

  @Test
  void aReportedPauseExplainsOnlyTheFailureDuringIt() {
    at(100, FAILED, "a", "");
    at(115, ALIVE, "a", "");
    catchesUp(116, "a was paused for 20 s and is catching up", "", "a");
    at(1_000, FAILED, "a", "");
    at(1_015, ALIVE, "a", "");
    catchesUp(1_016, "a was cut off for 20 s and is catching up", "", "a");
    catchesUp(1_060, "a was paused for 6 s and is catching up", "", "a");
    at(2_000, FAILED, "b", "");
    at(2_015, ALIVE, "b", "");
    String quote = "One reports \"b was paused for 19 s and is catching up\": Its calls failed";
    catchesUp(2_016, "2 members are catching up", quote, "a", "b");
    String back = " was declared failed. It was back 15 seconds later.";
    assertEquals(
        List.of(
            "a" + back + " a reported that it was paused for 20 seconds.",
            "a" + back,
            "b" + back + " b reported that it was paused for 19 seconds."),
        incidents());
  }

  @Test
  void flappingEndsFiveMinutesAfterTheLastReturn() {
    for (long second : List.of(8_000L, 8_100L, 8_200L, 8_600L, 8_700L, 8_800L)) {
      at(second, FAILED, "a", "");
      at(second + 10, ALIVE, "a", "");
    }
    at(8_900, FAILED, "b", "");
    at(8_910, ALIVE, "b", "");
    assertEquals(
        List.of(false, true, false),
        history().incidents().stream().map(Incident::flapping).toList());
  }

  @Test
  void theSummarySaysWhenUserEventsAreOmitted() {
    for (int i = 1; i < HistoryNote.MAX_LISTED; i++) {
      notes.add(new HistoryNote(60_000 + i, HistoryNote.USER_EVENT, List.of("tick"), ""));
    }
    assertEquals(1, history().summary().size());
    notes.add(new HistoryNote(70_000, HistoryNote.USER_EVENT, List.of("tick"), ""));
    assertEquals(
        "Any user events before " + HistoryStart.moment(60_001) + " are omitted.",
        history().summary().getLast().toString());
  }

  @Test
  void forceLeaveIsNotARecovery() {
    at(100, FAILED, "a", "");
    at(101, FAILED, "b", "");
    at(200, LEAVE, "a", EventReasons.FORCE_LEAVE);
    at(201, LEAVE, "b", "was told to leave");
    assertEquals(
        List.of(
            "a and b were declared failed. a was removed with force-leave. b was later reported as left."),
        incidents());
  }

  @Test
  void aRestartOfTheObserverIsNoOutageOfTheOthers() {
    at(780, LEAVE, "me", "left");
    run = "second";
    Stream.of("me", "a", "b").forEach(name -> at(795, JOIN, name, ""));
    assertEquals(
        List.of(
            "me left the cluster.",
            "me (this peer) restarted 15 seconds after leaving. Nothing was recorded while it was down."),
        steps());
    assertEquals(List.of(), incidents());
  }

  @Test
  void aRefutationHasNoDuration() {
    at(720, ALIVE, "me", "refuted");
    assertEquals(List.of("me (this peer) refuted a report about itself."), steps());
  }

  @Test
  void separateOutagesAreSeparateIncidents() {
    notes.add(new HistoryNote(70_000, HistoryNote.USER_EVENT, List.of("deploy"), "v2"));
    for (long start : List.of(100L, 600L)) {
      at(start, FAILED, "a", "");
      at(start + 40, ALIVE, "a", "");
    }
    String outage = "a was declared failed. It was back 40 seconds later.";
    assertEquals(
        List.of(
            outage + " The event deploy (v2) was received, 30 seconds before this incident.",
            outage),
        incidents());
  }

  @Test
  void aKeyLookupIsNotOfferedAsTheCauseOfAnIncident() {
    actions.add(new AuditEntry(90_000, "local", "::1", "", "services/locate", "", "done", 200));
    at(100, FAILED, "a", "");
    at(140, ALIVE, "a", "");
    assertEquals(List.of("a was declared failed. It was back 40 seconds later."), incidents());
  }

  @Test
  void aFlappingMemberIsOneIncident() {
    for (long start = 100; start < 900; start += 100) {
      at(start, FAILED, "a", "");
      at(start + 20, ALIVE, "a", "");
      if (start == 300) {
        at(350, FAILED, "b", "");
        at(360, ALIVE, "b", "");
      }
    }
    at(1200, FAILED, "a", "");
    assertEquals(
        List.of(
            "a was declared failed 8 times. It was back 12 minutes after the first failure.",
            "b was declared failed. It was back 10 seconds later.",
            "a was declared failed. a had not come back by the end of this period."),
        incidents());
  }

  @Test
  void flappingThatEndsInAFailureIsNotReportedAsRecovered() {
    for (long start : List.of(100L, 200L)) {
      at(start, FAILED, "a", "");
      at(start + 20, ALIVE, "a", "");
    }
    assertEquals(2, incidents().size());
    at(300, FAILED, "a", "");
    assertEquals(
        List.of("a was declared failed 3 times. a had not come back by the end of this period."),
        incidents());
  }

  @Test
  void flappingKeepsItsOrder() {
    at(100, FAILED, "a", "");
    at(102, ALIVE, "a", "");
    at(104, FAILED, "a", "");
    assertEquals(
        List.of(
            "a was declared failed.",
            "a came back 2 seconds after being declared failed.",
            "a was declared failed."),
        steps());
  }

  @Test
  void theStartAndTheEndOfMaintenanceDiffer() {
    actions.add(new AuditEntry(3_000, "local", "::1", "", "away", "900000", "done", 200));
    actions.add(new AuditEntry(4_000, "local", "::1", "", "away", "0", "done", 200));
    assertEquals(
        List.of(
            "A local user started the maintenance of this peer.",
            "A local user ended the maintenance of this peer."),
        steps());
  }

  @Test
  void actionsNameTheirTargetAndOutcome() {
    actions.add(new AuditEntry(3_000, "ada", "::1", "", "state/set", "mode", "refused", 403));
    actions.add(new AuditEntry(4_000, "", "::1", "", "state/set", "", "refused", 401));
    actions.add(new AuditEntry(5_000, "owner", "::1", "", "join", "h:1", "failed", 200));
    actions.add(new AuditEntry(6_000, "local", "::1", "", "keys/use", "sha256:1a", "partial", 200));
    actions.add(new AuditEntry(7_000, "owner", "::1", "", "force-leave", "a", "done", 200));
    assertEquals(
        List.of(
            "User ada at ::1 tried to set the state key mode, but was refused.",
            "A client at ::1 tried to set a state key, but was refused.",
            "The owner of this peer tried to make this peer join h:1, but the request failed.",
            "A local user tried to change the primary encryption key to sha256:1a, which succeeded only in part.",
            "The owner of this peer ran force-leave on a."),
        steps());
  }
}

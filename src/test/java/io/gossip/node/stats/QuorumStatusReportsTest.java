package io.gossip.node.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import io.gossip.member.Dialect;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.QuorumStatus;
import io.gossip.monitoring.Monitoring;
import io.gossip.services.calls.CallKind;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QuorumStatusReportsTest {
  private final PresentMembers present = new PresentMembers();
  private final AtomicLong now = new AtomicLong();
  private final Monitoring monitoring = new Monitoring(now::get);
  private final CatchUpRule catchUp = new CatchUpRule(monitoring, present, member -> false);
  private final QuorumReports reports =
      new QuorumReports(() -> 1_000, present, catchUp, monitoring, recovery -> {}, event -> {});

  @Test
  void theQuorumIsAvailableWhileAPresentMemberAnnouncesVoters() {
    see("b", MemberState.ALIVE, false);
    assertEquals(QuorumStatus.UNKNOWN, reports.status());
    write("b", VertxNode.VOTERS_KEY, "{}");
    assertEquals(QuorumStatus.AVAILABLE, reports.status());
    see("b", MemberState.DEAD, false);
    assertEquals(QuorumStatus.UNKNOWN, reports.status());
    see("b", MemberState.ALIVE, false);
    write("b", VertxNode.VOTERS_KEY, "");
    assertEquals(QuorumStatus.UNKNOWN, reports.status());
  }

  @Test
  void theLocalReportOfALossPrecedesThoseOfOtherMembers() {
    see("c", MemberState.ALIVE, true);
    see("b", MemberState.ALIVE, false);
    lose("b");
    lose("c");
    assertEquals(QuorumStatus.LOST, reports.status());
    assertEquals(Optional.of("c"), reports.recoveryTarget());
    write("c", QuorumLoss.KEY, "");
    assertEquals(Optional.of("b"), reports.recoveryTarget());
    see("b", MemberState.DEAD, false);
    assertEquals(Optional.empty(), reports.recoveryTarget());
  }

  @Test
  void theStatisticsShowTheQuorumOnlyIfItIsKnown() {
    assertEquals(emptyStats(), stats());
    see("b", MemberState.ALIVE, false);
    write("b", VertxNode.VOTERS_KEY, "{}");
    assertEquals(1, stats().getJsonObject("gauges").getInteger("voting.quorum"));
    assertEquals(0, stats().getJsonObject("counters").getInteger("recoveries"));
    lose("b");
    assertEquals(0, stats().getJsonObject("gauges").getInteger("voting.quorum"));
  }

  @Test
  void theStatisticsOfANodeShowTheEndOfItsLossBeforeItsWithdrawal() {
    see("a", MemberState.ALIVE, true);
    lose("a");
    assertEquals(0, stats().getJsonObject("gauges").getInteger("voting.quorum"));

    JsonObject ofNode = reports.addTo(emptyStats().put("voting", new JsonObject()), all -> all);
    assertEquals(1, ofNode.getJsonObject("gauges").getInteger("voting.quorum"));
  }

  @Test
  void aLossThatMostVotersContradictIsTheProblemOfOneNode() {
    List<String> voters = List.of("b", "c", "d");
    for (String voter : voters) {
      see(voter, MemberState.ALIVE, false);
      write(voter, VertxNode.KEY, "{}");
    }
    write("c", VertxNode.VOTERS_KEY, "{}");
    write(
        "b",
        QuorumLoss.KEY,
        new QuorumLoss("b", voters, List.of("c", "d"), "lost").toJson().encode());

    assertEquals(QuorumStatus.AVAILABLE, reports.status());
    assertEquals(1, stats().getJsonObject("gauges").getInteger("voting.quorum"));
    assertEquals(
        List.of("calls [b]"),
        DataProblems.in(stats()).stream().map(each -> each.code() + " " + each.members()).toList());

    write("c", QuorumLoss.KEY, new QuorumLoss("c", voters, List.of(), "lost").toJson().encode());
    assertEquals(QuorumStatus.LOST, reports.status());
    assertEquals(List.of(), DataProblems.in(stats()));
  }

  @Test
  void votersContradictASuspectMemberThatReportedThemAsIdle() {
    List<String> voters = reportTheOtherVotersAsIdle();
    assertEquals(QuorumStatus.LOST, reports.status());

    see("b", MemberState.SUSPECT, false);
    assertEquals(QuorumStatus.AVAILABLE, reports.status());

    write("c", QuorumLoss.KEY, new QuorumLoss("c", voters, List.of(), "lost").toJson().encode());
    assertEquals(QuorumStatus.LOST, reports.status());
  }

  @Test
  void aRecentWriteOfThisMemberContradictsAReportOfIdleVoters() {
    reportTheOtherVotersAsIdle();
    monitoring.calls().series(CallKind.WRITE, "").succeeded(0, 0);
    now.set(2_999);
    assertEquals(QuorumStatus.AVAILABLE, reports.status());

    now.set(3_000);
    assertEquals(QuorumStatus.LOST, reports.status());
  }

  @Test
  void aRecentWriteContradictsTheVotersOfAReplacedGroupButNotThisMember() {
    see("a", MemberState.ALIVE, true);
    see("b", MemberState.ALIVE, false);
    write("a", VertxNode.VOTERS_KEY, "{}");
    lose("b");
    assertEquals(QuorumStatus.LOST, reports.status());

    monitoring.calls().series(CallKind.WRITE, "").succeeded(0, 0);
    assertEquals(QuorumStatus.AVAILABLE, reports.status());

    lose("a");
    assertEquals(QuorumStatus.LOST, reports.status());
  }

  /** Returns the voters, of which b reports. */
  private List<String> reportTheOtherVotersAsIdle() {
    List<String> voters = List.of("b", "c", "d");
    for (String voter : voters) {
      see(voter, MemberState.ALIVE, false);
      write(voter, VertxNode.KEY, "{}");
    }
    write("c", VertxNode.VOTERS_KEY, "{}");
    QuorumLoss loss =
        new QuorumLoss("b", voters, List.of(), "lost", List.of("c", "d"), true, "", false, "");
    write("b", QuorumLoss.KEY, loss.toJson().encode());
    return voters;
  }

  private JsonObject stats() {
    return reports.addTo(emptyStats(), all -> all);
  }

  private static JsonObject emptyStats() {
    return JsonObject.of("gauges", new JsonObject(), "counters", new JsonObject());
  }

  private void lose(String reporter) {
    QuorumLoss loss = new QuorumLoss(reporter, List.of("b", "d"), List.of("d"), "d has failed");
    write(reporter, QuorumLoss.KEY, loss.toJson().encode());
  }

  private void write(String owner, String key, String value) {
    reports.stateChanged(
        new StateEntry(
            owner,
            key,
            Bytes.ofText(value),
            new StateVersion(1, 1),
            1_000,
            OptionalLong.empty(),
            "",
            false));
  }

  private void see(String name, MemberState state, boolean self) {
    Member member =
        new Member(
            name,
            MemberAddress.parse("127.0.0.1:7946"),
            state,
            1,
            Map.of(),
            1_000,
            self,
            Dialect.SERF,
            MemberDetails.NONE);
    MemberEvent event =
        new MemberEvent(
            "run",
            1,
            1_000,
            MemberEventType.UPDATE,
            member,
            MemberCounts.of(List.of(member)),
            "",
            Evidence.NONE);
    present.changed(event);
    catchUp.changed(event);
  }
}

package io.gossip.node.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.SampleMembers;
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
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberReportTest {
  private final Monitoring monitoring = new Monitoring(() -> this.now);
  private final List<Bytes> published = new ArrayList<>();
  private long now;
  private final MemberReport reports =
      new MemberReport(monitoring, () -> now, (key, value) -> publish(value), r -> {}, e -> {});
  private List<Problem> own = List.of();
  private boolean writable = true;

  @BeforeEach
  void start() {
    monitoring.report(() -> own);
    see(SampleMembers.self("a", 1));
  }

  private Future<?> publish(Bytes value) {
    return writable ? Future.succeededFuture(published.add(value)) : Future.failedFuture("full");
  }

  private void check(long time) {
    now = time;
    reports.check();
  }

  private void see(Member member) {
    MemberCounts counts = MemberCounts.of(List.of(member));
    MemberEvent event =
        new MemberEvent("run", 1, 0, MemberEventType.UPDATE, member, counts, "", Evidence.NONE);

    reports.changed(event);
  }

  private void receive(String member, String value) {
    reports.stateChanged(
        new StateEntry(
            member,
            MemberReport.KEY,
            Bytes.ofText(value),
            new StateVersion(1, 1),
            0,
            OptionalLong.empty(),
            "",
            false));
  }

  private static Problem problem(String subject, boolean critical, String text, String... members) {
    return new Problem("keyed-loads", subject, critical, "Title", text, "", List.of(members), 5);
  }

  private static String report(Problem problem) {
    return ProblemJson.addTo(new JsonObject(), List.of(problem)).encode();
  }

  private List<Problem> listed() {
    return ProblemJson.in(reports.stats(new JsonObject(), List.of()));
  }

  @Test
  void reportsOfOneProblemAreMergedWhileTheirMembersArePresent() {
    own = List.of(problem("carts", false, "some fail"));
    check(10);
    see(SampleMembers.plain("b", MemberState.ALIVE, 1));
    receive("b", report(problem("carts", true, "all fail", "b")));
    assertEquals(List.of(problem("carts", true, "all fail", "a", "b")), listed());

    see(SampleMembers.plain("b", MemberState.DEAD, 1));
    assertEquals(List.of(problem("carts", false, "some fail", "a")), listed());
  }

  @ParameterizedTest
  @CsvSource({
    "cpu-shortage, 2 members are short of CPU time",
    "file-descriptors, 2 members are short of file descriptors",
    "event-loop-blocked, 2 members have a blocked event loop",
    "catching-up, 2 members are catching up",
    "event-bus-port, 2 nodes have an event bus that others cannot reach",
    "event-bus-unreachable, 2 nodes cannot reach the event bus of another node"
  })
  void aTitleCountsTheMembersIfSeveralReportTheProblem(String code, String title) {
    for (String name : List.of("b", "c")) {
      see(SampleMembers.plain(name, MemberState.ALIVE, 1));
      receive(
          name,
          report(
              new Problem(code, "", false, name + " is slow", "It waits", "", List.of(name), 5)));
    }
    assertThat(listed()).map(Problem::title).containsExactly(title);
    assertThat(listed()).map(Problem::text).containsExactly("One reports \"b is slow\": It waits");

    receive("b", "");
    assertThat(listed()).map(Problem::title).containsExactly("c is slow");
  }

  @Test
  void aReportThatACatchUpHasCoveredDoesNotReturnWithItsEarlyEnd() {
    Problem fault = problem("carts", true, "all fail", "b");
    Problem catchUp = new Problem("catching-up", "", false, "Title", "text", "", List.of("b"), 5);
    see(SampleMembers.plain("c", MemberState.ALIVE, 1));
    see(SampleMembers.plain("b", MemberState.DEAD, 1));
    now = 20_000;
    see(SampleMembers.plain("b", MemberState.ALIVE, 2));
    receive("b", ProblemJson.addTo(new JsonObject(), List.of(catchUp, fault)).encode());
    check(20_001);

    receive("b", report(fault));
    for (long time = 21_000; time <= 30_000; time += 1_000) {
      check(time);
      assertEquals(List.of(), listed());
    }
    check(31_000);
    assertEquals(List.of(fault), listed());
  }

  private void returnAfter(MemberState state, long millis, long incarnation) {
    see(SampleMembers.plain("c", MemberState.ALIVE, 1));
    see(SampleMembers.plain("b", state, 1));
    check(millis);
    see(SampleMembers.plain("b", MemberState.ALIVE, incarnation));
  }

  @ParameterizedTest
  @CsvSource({"SUSPECT, false", "DEAD, true"})
  void aReturnKeepsItsSeverityForTwoSecondsIfNoReportArrives(MemberState state, boolean critical) {
    receive("b", "{}");
    returnAfter(state, 2_000, 2);
    check(3_999);
    assertThat(listed()).map(Problem::critical).containsExactly(critical);
    check(4_000);
    assertEquals(List.of(), listed());
    assertEquals(List.of(), published);
  }

  @ParameterizedTest
  @CsvSource({"DEAD, 2000, 9", "DEAD, 2000, 1", "LEFT, 2000, 2", "SUSPECT, 500, 2"})
  void noCatchUpIsExpectedAfterARestartOrABriefSuspicion(
      MemberState state, long millis, long incarnation) {
    receive("b", "{}");
    returnAfter(state, millis, incarnation);
    assertEquals(List.of(), listed());
  }

  @Test
  void noCatchUpIsExpectedFromAMemberWithoutSharedState() {
    returnAfter(MemberState.DEAD, 2_000, 2);
    assertEquals(List.of(), listed());
  }

  @Test
  void anInvalidReportIsIgnored() {
    see(SampleMembers.plain("b", MemberState.ALIVE, 1));
    for (String value : List.of("[]", "{", "{\"reports\":[{\"code\":\"a\"}]}", "{\"reports\":1}")) {
      receive("b", value);
      assertEquals(List.of(), listed(), value);
    }
  }

  @Test
  void aHealthyMemberPublishesNothingAndAChangingTextOnlyNowAndThen() {
    check(0);
    assertEquals(List.of(), published);
    for (int second = 1; second <= 25; second++) {
      own = List.of(problem("carts", true, "error " + second));
      check(second * 1_000L);
    }
    assertEquals(3, published.size());
    own = List.of();
    check(26_000);
    assertEquals(Bytes.EMPTY, published.get(3));
  }

  @Test
  void aProblemWithoutAStartDatesFromItsFirstCheck() {
    own = List.of(problem("carts", false, "slow").withSince(0));
    check(1_000);
    check(2_000);
    assertThat(listed()).extracting(Problem::since).containsExactly(1_000L);
  }

  @Test
  void aNewTextWaitsTenSecondsAndANewSeverityDoesNot() {
    own = List.of(problem("carts", false, "slow"));
    check(1_000);
    own = List.of(problem("carts", false, "slower"));
    check(10_999);
    assertThat(published).hasSize(1);
    check(11_000);
    assertThat(published).hasSize(2);
    own = List.of(problem("carts", true, "slower"));
    check(11_001);
    assertThat(published).hasSize(3);
  }

  @Test
  void twoReportsOfEqualSeverityKeepTheFirstText() {
    own = List.of(problem("carts", true, "first"), problem("carts", true, "second"));
    check(1_000);
    assertThat(listed()).extracting(Problem::text).containsExactly("first");
  }

  @Test
  void aMemberIsNoLongerCutOffOnceTheOthersAreMarkedAsLeft() {
    see(SampleMembers.plain("b", MemberState.ALIVE, 1));
    reports.watchSilence(() -> now);
    IntStream.range(0, 5).forEach(second -> check(second * 1_000L));
    see(SampleMembers.plain("b", MemberState.DEAD, 1));
    check(5_000);
    assertThat(monitoring.cutOff()).isTrue();

    see(SampleMembers.plain("b", MemberState.LEFT, 1));
    check(6_000);
    assertThat(monitoring.cutOff()).isFalse();
  }

  @Test
  void aFailedWriteIsRepeated() {
    own = List.of(problem("carts", true, "all fail"));
    writable = false;
    check(1_000);
    writable = true;
    check(2_000);
    assertEquals(1, published.size());
  }

  @Test
  void manyProblemsAreBoundedAndTheCriticalOneIsKept() {
    own = IntStream.range(0, 500).mapToObj(i -> problem("s" + i, i == 499, "fail")).toList();
    check(1_000);
    assertThat(published.get(0).length()).isLessThan(MemberReport.MAX_PUBLISHED_BYTES + 20);
    assertThat(published.get(0).text()).contains("s499");
    assertThat(listed()).hasSize(MemberReport.MAX_LISTED).first().matches(Problem::critical);
  }
}

package io.gossip.services.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.internal.Problem;
import io.gossip.services.calls.CallSeries.Totals;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallRecorderTest {
  private final CallRecorder recorder = new CallRecorder();

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"READ", "WRITE", "LOCK", "BUS_PROBE"})
  void lastingFailureOfAnyKindIsAProblemUntilACallSucceeds(CallKind kind) {
    CallSeries series = recorder.series(kind, "100% carts");
    series.failed(0, 10, Cause.of("Connection refused"));
    assertEquals(List.of(), CallProblems.of(recorder, "a", 10));

    series.failed(3_000, 3_010, Cause.of("Connection refused"));
    Problem problem = CallProblems.of(recorder, "a", 3_010).get(0);
    assertThat(problem.critical()).isTrue();
    assertThat(problem.title()).contains("100% carts");
    assertThat(problem.text()).endsWith("Connection refused");
    assertEquals(List.of("a"), problem.members());

    series.succeeded(4_000, 4_010);
    assertEquals(List.of(), CallProblems.of(recorder, "a", 8_010));
  }

  @Test
  void oneSilentMemberDoesNotMakeARequestToAllCritical() {
    CallSeries series = recorder.series(CallKind.REQUEST, "load");
    series.succeeded(0, 2);
    series.failed(0, 5_000, Cause.of("member c did not respond"));
    Problem problem = CallProblems.of(recorder, "a", 5_000).get(0);
    assertThat(problem.critical()).isFalse();
    assertThat(problem.text()).startsWith("Some requests");

    series.failed(100, 5_100, Cause.of("member b did not respond"));
    assertThat(CallProblems.of(recorder, "a", 5_100).get(0).critical()).isTrue();
  }

  @Test
  void successesOfOneSubjectDoNotHideTheFailuresOfAnother() {
    for (int now = 0; now <= 30_000; now += 1_000) {
      recorder.series(CallKind.KEYED_LOAD, "carts").succeeded(now, now);
      recorder.series(CallKind.KEYED_LOAD, "games").failed(now, now, Cause.of("down"));
    }
    assertThat(CallProblems.of(recorder, "a", 30_000))
        .extracting(Problem::id)
        .containsExactly("keyed-loads games");
  }

  @Test
  void subjectsBeyondTheLimitShareOneSeries() {
    for (int i = 0; i < 10_000; i++) {
      recorder.series(CallKind.REQUEST, "name-" + i).succeeded(0, 1);
    }
    assertThat(recorder.totals())
        .hasSize(CallRecorder.MAX_SUBJECTS + 1)
        .contains(new Totals(CallKind.REQUEST, "(other)", 9_900, 0, 9_900));
  }

  @Test
  void probesOfMembersThatHaveGoneStayInOneTotal() {
    for (int i = 0; i < 1_000; i++) {
      recorder.series(CallKind.BUS_PROBE, "pod-" + i).failed(0, 5_000, Cause.of("timeout"));
      recorder.forget(CallKind.BUS_PROBE, "pod-" + (i - 1));
    }
    assertEquals(
        List.of(new Totals(CallKind.BUS_PROBE, "", 1_000, 1_000, 5_000_000)), recorder.totals());
    assertThat(recorder.failing(5_000)).extracting(each -> each.subject()).containsOnly("pod-999");
  }
}

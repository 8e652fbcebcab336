package io.gossip.services.calls;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AbsenceTest {
  private final CallRecorder recorder = new CallRecorder();
  private final CallSeries series = recorder.series(CallKind.KEYED_REQUEST, "carts");

  private void fail(long start, long end) {
    series.failed(start, end, Cause.of("no response"));
  }

  private void failDuringAnAbsence() {
    fail(11_000, 20_000);
    recorder.returned(new Absence(10_000, 25_000));
  }

  @Test
  void theFirstSuccessAfterAReturnEndsEvenTheFailuresThatArriveLate() {
    failDuringAnAbsence();
    fail(20_000, 25_000);
    assertThat(series.failing(25_000)).isPresent();
    series.succeeded(25_000, 25_100);
    fail(24_000, 29_000);
    assertThat(series.failing(29_000)).isEmpty();
    assertThat(series.totals().failed()).isEqualTo(3);
  }

  @Test
  void withoutFurtherCallsTheFailuresEndWithTheCatchUp() {
    failDuringAnAbsence();
    assertThat(series.failing(34_999)).isPresent();
    assertThat(series.failing(35_000)).isEmpty();
  }

  @Test
  void aNewFailureContinuesTheProblemAtOnce() {
    failDuringAnAbsence();
    fail(20_000, 25_000);
    series.succeeded(25_000, 25_100);
    fail(26_000, 26_001);
    assertThat(series.failing(26_001)).isPresent();
  }

  @Test
  void anAbsenceDoesNotExplainFailuresThatBeganEarlier() {
    fail(0, 4_000);
    failDuringAnAbsence();
    fail(20_000, 25_000);
    series.succeeded(25_000, 25_100);
    assertThat(series.failing(25_100)).isPresent();
  }
}

package io.gossip.services.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.keyed.Activity.Figure;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActivityTest {
  /** The clock of a JVM can be negative. */
  private long now = -30_000;

  private final CallSeries requests = new CallRecorder().series(CallKind.KEYED_REQUEST, "carts");
  private final Activity activity = new Activity(now, totals());

  private Activity.Totals totals() {
    return new Activity.Totals(requests.durations(), requests.durations())
        .with(Figure.REQUESTS, requests.totals().calls());
  }

  private void run(int seconds, int perSecond, long millis) {
    for (int second = 0; second < seconds; second++) {
      for (int i = 0; i < perSecond; i++) {
        requests.succeeded(now - millis, now);
      }
      now += 1_000;
      activity.sample(now, totals());
    }
  }

  private List<Long> steps() {
    return activity.report().steps().getOrDefault(Figure.REQUESTS, List.of());
  }

  @Test
  void stepsEndAtTheLastSecondAndLatenciesCoverTheWindow() {
    run(200, 2, 700);
    run(9, 10, 0);
    run(1, 3, 1);
    assertEquals(Collections.nCopies(22, 10L), steps().subList(0, 22));
    assertEquals(List.of(50L, 43L), steps().subList(22, 24));
    assertEquals(Map.of(1L, 90L, 2L, 3L), activity.report().requestMillis());
  }

  @Test
  void aPauseIsIdleAndOldRequestsExpire() {
    run(10, 1, 0);
    now += 19_000;
    run(1, 7, 0);
    assertEquals(List.of(0L, 5L, 5L, 0L, 0L, 0L, 7L), steps().subList(17, 24));
    now += 3_600_000;
    run(1, 0, 0);
    assertEquals(Map.of(), activity.report().steps());
  }

  @Test
  void aBoundedSampleFindsTheBusyKeyAmongManyAndForgetsIt() {
    KeySample sample = new KeySample(0);
    for (int i = 0; i < 150_000; i++) {
      sample.tick(i / 10);
      sample.add(i % 4 == 0 ? "busy" : "key-" + i);
    }
    Map<String, Double> rates = sample.rates(15_000);
    assertTrue(rates.size() <= 2 * KeySample.SIZE, rates.size() + " keys");
    assertEquals(2_500, rates.get("busy"), 600);
    assertEquals(10_000, rates.values().stream().mapToDouble(rate -> rate).sum(), 1);
    sample.tick(20_000);
    sample.tick(30_000);
    assertEquals(Map.of(), sample.rates(30_000));
  }
}

package io.gossip.integration.cluster;

import static io.gossip.integration.cluster.CallHistory.NOT_APPLIED;
import static io.gossip.integration.cluster.CallHistory.UNKNOWN;
import static io.gossip.integration.cluster.ModelOperation.get;
import static io.gossip.integration.cluster.ModelOperation.getCount;
import static io.gossip.integration.cluster.ModelOperation.increment;
import static io.gossip.integration.cluster.ModelOperation.lock;
import static io.gossip.integration.cluster.ModelOperation.put;
import static io.gossip.integration.cluster.ModelOperation.release;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The oracle of {@link PostgresFailoverTest} rejects each error that a failover could cause. */
class CallHistoryTest {
  private final CallHistory history = new CallHistory();

  @Test
  void rejectsAStaleRead() {
    succeed(put("key", "old"), null);
    succeed(put("key", "new"), null);
    assertImpossible(get("key"), "old");
  }

  @Test
  void rejectsTheEffectOfAWriteThatWasNotApplied() {
    timeOut(put("key", "value"), NOT_APPLIED);
    assertImpossible(get("key"), "value");
  }

  @Test
  void allowsAWriteWithAnUnknownOutcomeToTakeEffectLateButOnlyOnce() {
    timeOut(increment("counter"), UNKNOWN);
    succeed(getCount("counter"), 0L);
    succeed(getCount("counter"), 1L);
    assertImpossible(getCount("counter"), 2L);
  }

  @Test
  void rejectsASecondHolder() {
    succeed(lock("lock", 1), null);
    assertImpossible(lock("lock", 2), null);
  }

  @Test
  void rejectsARepeatedToken() {
    succeed(lock("lock", 1), null);
    succeed(release("lock", 1), null);
    assertImpossible(lock("lock", 1), null);
  }

  @Test
  void reportsAHistoryWithTooManyUnknownOutcomes() {
    for (int i = 0; i < 11; i++) {
      timeOut(increment("counter"), UNKNOWN);
    }
    assertThat(history.violations()).singleElement().asString().startsWith("Cannot check counter");
  }

  private void assertImpossible(ModelOperation operation, @Nullable Object result) {
    assertThat(history.violations()).isEmpty();
    succeed(operation, result);
    assertThat(history.violations())
        .singleElement()
        .asString()
        .endsWith(operation + " -> " + result + "  <- impossible\n");
  }

  private void succeed(ModelOperation operation, @Nullable Object result) {
    history.succeeded("caller", operation, nextTime(), result);
  }

  private void timeOut(ModelOperation operation, String message) {
    history.failed("caller", operation, nextTime(), new TimeoutException(message));
  }

  /** Calls with equal times count as concurrent, and the clock may be coarse. */
  private long nextTime() {
    long last = history.now();
    while (history.now() == last) {
      Thread.onSpinWait();
    }
    return history.now();
  }
}

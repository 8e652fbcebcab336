package io.gossip.services.keyed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.services.Scheduler;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureBatcherTest {
  private final List<Runnable> timers = new ArrayList<>();
  private int changes;

  @Test
  void theFirstFailureIsAppliedAtOnceAndTheRestInABatch() {
    Scheduler scheduler =
        new Scheduler() {
          @Override
          public long now() {
            return 0;
          }

          @Override
          public Runnable after(long millis, Runnable action) {
            timers.add(action);
            return () -> timers.remove(action);
          }
        };
    FailureBatcher batcher = new FailureBatcher(scheduler, () -> changes++);

    for (int i = 0; i < 20; i++) {
      batcher.failed();
    }
    assertEquals(1, changes);
    assertEquals(1, timers.size());

    timers.get(0).run();
    assertEquals(2, changes);
  }
}

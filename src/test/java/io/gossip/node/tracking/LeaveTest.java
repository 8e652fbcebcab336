package io.gossip.node.tracking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.node.HandTimers;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeaveTest {
  private final HandTimers timers = new HandTimers();
  private final Leave leave = new Leave(timers.vertx(), 2_000);

  @Test
  void aLeaveStartsOnceAndEndsHalfASecondAfterItsTimeoutAtTheLatest() {
    AtomicInteger starts = new AtomicInteger();
    List<Future<Void>> callers =
        List.of(leave.begin(starts::incrementAndGet), leave.begin(starts::incrementAndGet));
    assertEquals(1, starts.get());
    assertEquals(List.of(2_500L), timers.set());
    assertThat(callers).noneMatch(Future::isComplete);
    timers.fire();
    assertThat(callers).allMatch(Future::succeeded);
  }

  @Test
  void aRejoinCompletesAPendingLeave() {
    Future<Void> left = leave.begin(() -> {});
    leave.reset();
    assertTrue(left.succeeded());
    assertFalse(leave.begun());
    assertEquals(List.of(), timers.set());
  }
}

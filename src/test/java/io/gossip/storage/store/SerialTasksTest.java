package io.gossip.storage.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerialTasksTest {
  private final SerialTasks tasks = new SerialTasks();
  private final Promise<Void> first = Promise.promise();

  @Test
  void longBacklogRunsInOrder() {
    List<Integer> expected = IntStream.range(0, 20_000).boxed().toList();
    List<Integer> started = new ArrayList<>();
    tasks.submit(first::future);
    expected.forEach(each -> tasks.submit(() -> Future.succeededFuture(started.add(each))));
    assertEquals(List.of(), started);

    first.complete();
    assertEquals(expected, started);
  }

  @Test
  void failureReachesOnlyItsOwnCaller() {
    Future<Void> failed = tasks.submit(first::future);
    Future<Void> thrown =
        tasks.submit(
            () -> {
              throw new IllegalStateException("closed");
            });
    Future<String> last = tasks.submit(() -> Future.succeededFuture("stored"));
    assertFalse(last.isComplete());

    first.fail("full");
    assertEquals("full", failed.cause().getMessage());
    assertEquals("closed", thrown.cause().getMessage());
    assertEquals("stored", last.result());
  }
}

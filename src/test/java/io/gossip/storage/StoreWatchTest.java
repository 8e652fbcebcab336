package io.gossip.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreWatchTest {
  private final List<Promise<Void>> checks = new ArrayList<>();
  private final StoreWatch watch = new StoreWatch(this::check);

  private Future<Void> check() {
    Promise<Void> check = Promise.promise();
    checks.add(check);
    return check.future();
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) {
      watch.tick();
    }
  }

  @Test
  void reportsAHangAfterTenSecondsUntilTheCheckCompletes() {
    tick(10);
    assertEquals("", watch.problem());
    tick(1);
    assertEquals(
        "the disk has not responded for at least 10 s; changes wait in memory", watch.problem());
    assertEquals(1, checks.size());

    checks.get(0).complete();
    tick(1);
    assertEquals("", watch.problem());
    assertEquals(2, checks.size());
  }
}

package io.gossip.storage;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Writing resumes after a hang, however many requests have waited for it. */
class DiskHangTest {
  /** With the default options, a busy peer requests this many flushes in 42 minutes. */
  private static final int REQUESTS = 10_000;

  private final Promise<Void> disk = Promise.promise();
  private final List<Object> written = new ArrayList<>();
  private final List<Future<?>> replies = new ArrayList<>();
  private final PeerStore store =
      (PeerStore)
          Proxy.newProxyInstance(
              PeerStore.class.getClassLoader(),
              new Class<?>[] {PeerStore.class},
              (proxy, method, arguments) -> {
                written.addAll(
                    arguments[0] instanceof Batch batch
                        ? batch.disagreements()
                        : (List<?>) arguments[0]);
                return disk.future();
              });

  @Test
  void peerStoreResumes() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      // Only this thread may flush, so the timer must not fire.
      BatchWriter writer =
          new BatchWriter(vertx, store, new StorageOptions().setBatchMillis(60_000));
      List<Disagreement> rows =
          IntStream.rangeClosed(0, REQUESTS)
              .mapToObj(at -> new Disagreement("b", at, at + 1))
              .toList();
      for (Disagreement row : rows.subList(0, REQUESTS)) {
        writer.add(row);
        replies.add(writer.flush());
      }
      resume();

      writer.add(rows.get(REQUESTS));
      assertTrue(writer.flush().succeeded());
      assertEquals(rows, written);
    } finally {
      await(vertx.close());
    }
  }

  @Test
  void auditTrailResumes() {
    AuditKeeper keeper = new AuditKeeper(store);
    for (int at = 1; at <= REQUESTS; at++) {
      replies.add(keeper.keep(refusedLogin(at).toJson()));
    }
    resume();
    assertEquals(1_001, written.size(), "the write that hung, and the latest 1,000 entries");

    assertTrue(keeper.keep(refusedLogin(REQUESTS + 1).toJson()).succeeded());
    assertEquals(refusedLogin(REQUESTS + 1), written.get(1_001));
  }

  private void resume() {
    assertEquals(0, replies.stream().filter(Future::isComplete).count());
    disk.complete();
    assertEquals(REQUESTS, replies.stream().filter(Future::succeeded).count());
  }

  private static AuditEntry refusedLogin(long at) {
    return new AuditEntry(at, "", "::1", "", "login", "", AuditEntry.REFUSED, 401);
  }
}

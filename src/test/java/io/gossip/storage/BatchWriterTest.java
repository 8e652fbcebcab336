package io.gossip.storage;

import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.Disagreement;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.node.Waiting;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BatchWriterTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger refusals = new AtomicInteger();
  private final AtomicInteger stored = new AtomicInteger();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  @Test
  void theWriteIntervalReturnsToNormalAfterFailures() throws Exception {
    refusals.set(4);
    BatchWriter writer =
        new BatchWriter(vertx, refusing(), new StorageOptions().setBatchMillis(20));
    vertx.runOnContext(
        on -> writer.add(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1))));
    Waiting.until(vertx, 30, () -> Future.succeededFuture(stored.get()), number -> number == 1);
    assertTrue(refusals.get() < 0, "it was not refused before");
    Waiting.until(
        vertx, 30, () -> Future.succeededFuture(writer.problem()), problem -> problem.isEmpty());
    assertEquals(20, writer.pauseMillis());
    JsonObject stats = writer.stats(new JsonObject());
    assertEquals(1, stats.getInteger("received"));
    assertEquals(2, stats.getInteger("written"), "a row and an event");
    assertEquals(1, stats.getInteger("batches"));
    assertEquals(4, stats.getInteger("failed"));
    assertEquals(0, stats.getInteger("queued"));
  }

  @Test
  void eachKindOfWriteIsStoredSoonWithoutAFlush() throws Exception {
    BatchWriter writer = new BatchWriter(vertx, refusing(), new StorageOptions().setBatchMillis(1));
    StateEntry entry = PeerStoreContract.entry("a", "k", "1", 1, OptionalLong.empty());
    vertx.runOnContext(on -> writer.add(entry));
    awaitWritten(writer, 1);
    vertx.runOnContext(on -> writer.add(new Disagreement("b", 1, 2)));
    awaitWritten(writer, 2);
    vertx.runOnContext(on -> writer.add(new Identity("a", 1, "")));
    awaitWritten(writer, 3);
  }

  private void awaitWritten(BatchWriter writer, int rows) throws Exception {
    Waiting.until(
        vertx,
        30,
        () -> Future.succeededFuture(writer.stats(new JsonObject()).getInteger("written")),
        written -> written == rows);
  }

  @Test
  void failedWritesBackOffAndReportTheCause() throws Exception {
    refusals.set(Integer.MAX_VALUE);
    BatchWriter writer =
        new BatchWriter(vertx, refusing(), new StorageOptions().setBatchMillis(20));
    assertEquals("", writer.problem());
    vertx.runOnContext(
        on -> writer.add(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1))));
    Waiting.until(
        vertx, 30, () -> Future.succeededFuture(writer.pauseMillis()), pause -> pause >= 80);
    assertEquals("cannot write: full", writer.problem());
    JsonObject stats = writer.stats(new JsonObject());
    assertEquals(2, stats.getInteger("queued"), "a row and an event");
    assertEquals(0, stats.getInteger("written"));
    assertTrue(stats.getInteger("failed") >= 2, stats.encode());
  }

  /** A store that fails a few times. */
  private PeerStore refusing() {
    return (PeerStore)
        Proxy.newProxyInstance(
            PeerStore.class.getClassLoader(),
            new Class<?>[] {PeerStore.class},
            (proxy, method, arguments) -> {
              if (refusals.getAndDecrement() > 0) {
                return Future.failedFuture("full");
              }
              stored.incrementAndGet();
              return Future.succeededFuture();
            });
  }
}

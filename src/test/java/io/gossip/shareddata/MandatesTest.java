package io.gossip.shareddata;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.assembly.ServiceData;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.services.Loop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A candidate that withdraws does not block the others. */
@Timeout(30)
class MandatesTest {
  private static final JsonObject LEADS = new JsonObject().put("leads", true).put("fence", 7L);
  private static final JsonObject DOES_NOT = new JsonObject().put("leads", false);

  private final Promise<Lock> granted = Promise.promise();
  private final Promise<Boolean> held = Promise.promise();
  private final ServiceData mandates =
      new ServiceData(new Inline(), new ExternalBackend(new OneLock(granted.future()), () -> 0));
  private int released;

  private final class Task implements FencedLock {
    @Override
    public long fence() {
      return 7;
    }

    @Override
    public Future<Boolean> held() {
      return held.future();
    }

    @Override
    public void release() {
      released++;
    }
  }

  private record OneLock(Future<Lock> granted) implements Agreement {
    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      return granted;
    }

    @Override
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      throw new UnsupportedOperationException(name);
    }

    @Override
    public Future<Counter> counter(String name) {
      throw new UnsupportedOperationException(name);
    }
  }

  /** Runs tasks at once, and no timers. */
  private static final class Inline implements Loop {
    @Override
    public long now() {
      return 0;
    }

    @Override
    public Runnable after(long millis, Runnable action) {
      return () -> {};
    }

    @Override
    public void later(Runnable task) {
      task.run();
    }
  }

  @BeforeEach
  void open() {
    mandates.open();
  }

  private Future<JsonObject> asks() {
    return mandates.lead(JsonObject.of("task", "cron", "id", "me"));
  }

  private void ends() {
    assertEquals(
        DOES_NOT, mandates.lead(JsonObject.of("task", "cron", "id", "me", "ends", true)).result());
  }

  @Test
  void aCandidateThatStoppedWaitingGetsNoMandate() {
    Future<JsonObject> answer = asks();
    ends();
    granted.complete(new Task());
    assertEquals(DOES_NOT, answer.result());
    assertEquals(1, released);
  }

  @Test
  void aLeavingMemberGrantsNoMandate() {
    Future<JsonObject> answer = asks();
    mandates.resignAll();
    granted.complete(new Task());
    assertEquals(DOES_NOT, answer.result());
    assertEquals(1, released);
  }

  @Test
  void aMandateThatEndsDuringItsCheckIsNotRenewed() {
    granted.complete(new Task());
    assertEquals(LEADS, asks().result());
    Future<JsonObject> answer = asks();
    ends();
    held.complete(true);
    assertEquals(DOES_NOT, answer.result());
    assertEquals(1, released);
  }
}

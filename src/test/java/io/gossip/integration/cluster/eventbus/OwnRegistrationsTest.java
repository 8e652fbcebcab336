package io.gossip.integration.cluster.eventbus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.Registrations;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which local consumers are published, and when. */
@Timeout(30)
class OwnRegistrationsTest {
  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();
  private final BlockingQueue<Write> writes = new LinkedBlockingQueue<>();
  private final BusNodes nodes = new BusNodes(new RegistrationListener() {}, Runnable::run);
  private final OwnRegistrations own =
      new OwnRegistrations(
          vertx,
          "id",
          "run",
          nodes,
          values -> {
            Write write = new Write(values, Promise.promise());
            writes.add(write);
            return write.done().future();
          });

  private record Write(Map<String, Bytes> values, Promise<Void> done) {
    int handlers(String address) {
      Bytes value = values.get(Registrations.key(address));
      return Registrations.decode(value, UnaryOperator.identity()).handlers(address);
    }
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(10, TimeUnit.SECONDS);
  }

  private <T> Future<T> here(Supplier<Future<T>> action) {
    Promise<T> done = Promise.promise();
    context.runOnContext(now -> action.get().onComplete(done));
    return done.future();
  }

  private Future<Void> add(String address, long handler) {
    return here(() -> own.add(address, new RegistrationInfo("id", handler, false)));
  }

  private Write written() throws InterruptedException {
    return writes.poll(10, TimeUnit.SECONDS);
  }

  @Test
  void aRegistrationCompletesOnceConfirmedAndLocalOnesAreNotPublished() throws Exception {
    here(() -> own.add("local", new RegistrationInfo("id", 0, true))).await(5, TimeUnit.SECONDS);
    assertEquals(1, nodes.registrations("local").size());
    Future<Void> added = add("a", 1);
    Write first = written();
    assertEquals(1, first.handlers("a"));
    assertFalse(added.isComplete());
    first.done().complete();
    added.await(5, TimeUnit.SECONDS);
    Future<Void> removed = here(() -> own.remove("a", new RegistrationInfo("id", 1, false)));
    Write second = written();
    assertEquals(0, second.handlers("a"));
    second.done().complete();
    removed.await(5, TimeUnit.SECONDS);
    assertEquals(0, nodes.registrations("a").size());
  }

  /** An unresponsive cluster must not delay each further consumer by a second. */
  @Test
  void aBatchDoesNotWaitLongForThePreviousOne() throws Exception {
    add("a", 1);
    written();
    add("b", 2);
    assertEquals(1, written().handlers("b"));
  }

  @Test
  void aRejectedRegistrationIsUndoneAndTheRestContinues() throws Exception {
    Future<Void> refused = add("a", 1);
    written().done().fail(new LimitExceeded("the state", 2, 1));
    assertThrows(LimitExceeded.class, () -> refused.await(5, TimeUnit.SECONDS));
    assertEquals(0, nodes.registrations("a").size());
    Write without = written();
    assertEquals(0, without.handlers("a"));
    without.done().complete();
    Future<Void> added = add("b", 2);
    Write next = written();
    next.done().complete();
    added.await(5, TimeUnit.SECONDS);
    assertEquals(1, nodes.registrations("b").size());
    assertTrue(writes.isEmpty());
  }
}

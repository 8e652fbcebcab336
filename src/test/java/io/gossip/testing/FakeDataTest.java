package io.gossip.testing;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.client.Mandate;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.FencedLock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import java.io.File;
import java.math.BigDecimal;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@NullMarked
@Timeout(60)
class FakeDataTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(20), 5);
  private static final long FOREVER = Long.MAX_VALUE;

  private final Vertx vertx = Vertx.vertx();
  private final FakeGossip fake = FakeGossip.create(vertx);
  private final Gossip gossip = Gossip.start(vertx).await();
  private final SharedData data = gossip.sharedData();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void theDataBelongsToOneFake() throws Exception {
    await(map().put("key", "value"));
    await(counter().incrementAndGet());
    lock();

    assertThat(await(map().entries())).isEqualTo(Map.of("key", "value"));
    assertThat(await(counter().get())).isEqualTo(1);
    assertUnused(vertx.sharedData());
    await(gossip.close());
    await(fake.close());
    FakeGossip.create(vertx);
    assertUnused(await(Gossip.start(vertx)).sharedData());
  }

  private static void assertUnused(SharedData other) throws Exception {
    assertThat(await(await(other.getAsyncMap("name")).keys())).isEmpty();
    assertThat(await(other.getCounter("name").compose(Counter::get))).isZero();
    await(other.getLock("name")); // The first fake never releases its lock.
  }

  @Test
  void mapsStoreCopiesAndCompareLikeTheRealOnes() throws Exception {
    AsyncMap<Object, Object> map = map();
    JsonObject order = JsonObject.of("a", 1, "b", 2);
    await(map.put(new byte[] {1}, order));
    order.put("c", 3);

    assertThat(await(map.get(new byte[] {1}))).isEqualTo(JsonObject.of("a", 1, "b", 2));
    assertThat(await(map.replaceIfPresent(new byte[] {1}, order, "next"))).isFalse();
    assertThat(await(map.replaceIfPresent(new byte[] {1}, JsonObject.of("b", 2, "a", 1), "next")))
        .isTrue();
    assertThat(await(map.putIfAbsent(new byte[] {1}, "other"))).isEqualTo("next");
    assertThat(await(map.replace(new byte[] {1}, BigDecimal.ONE))).isEqualTo("next");
    assertThat(await(map.removeIfPresent(new byte[] {1}, BigDecimal.ONE))).isTrue();
    assertThat(await(map.remove(new byte[] {1}))).isNull();
    assertThatThrownBy(() -> map.put("key", new LinkedHashMap<>(Map.of("a", new Object()))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("Cannot serialize");
  }

  @Test
  void mapsRefuseClassesThatTheFilterDoesNotAllow() throws Exception {
    AsyncMap<Object, Object> map = map();
    assertThatThrownBy(() -> map.put("key", List.of(Thread.State.NEW)))
        .hasMessageContaining("-Djdk.serialFilter='java.lang.Thread$State'");
    assertThat(await(map.size())).isZero();
  }

  @Test
  void entriesExpireAfterTheirVerticleHasStopped() throws Exception {
    AsyncMap<Object, Object> map = map();
    await(map.put("stays", 1));
    await(map.put("replaced", 1));
    await(map.put("compared", 1));
    String writer =
        await(
            vertx.deployVerticle(
                context ->
                    Future.all(
                        map.put("put", 1, 200),
                        map.putIfAbsent("absent", 1, 200),
                        map.replace("replaced", 2, 200),
                        map.replaceIfPresent("compared", 1, 2, 200))));
    await(vertx.undeploy(writer));

    POLL.untilEqual("the expiry", 1, () -> await(map.size()));
    assertThat(await(map.keys())).containsExactly("stays");
  }

  @Test
  void waitersGetTheLockInOrderWithRisingTokens() throws Exception {
    FencedLock first = lock();
    Future<Lock> second = data.getLockWithTimeout("name", FOREVER);
    Future<Lock> late = data.getLockWithTimeout("name", 1);
    Future<Lock> third = data.getLockWithTimeout("name", FOREVER);
    assertFails(late, TimeoutException.class, "Timed out waiting to get lock");
    assertThat(await(first.held())).isTrue();

    first.release();
    first.release();
    FencedLock next = (FencedLock) await(second);
    assertThat(next.fence()).isGreaterThan(first.fence());
    assertThat(await(first.held())).isFalse();
    assertThat(await(next.held())).isTrue();
    next.release();
    assertThat(((FencedLock) await(third)).fence()).isGreaterThan(next.fence());
  }

  @Test
  void locksAndMandatesShareTheirTokens() throws Exception {
    fake.enableConsensus();
    long before = lock().fence();
    Promise<Mandate> elected = Promise.promise();
    GossipClient.create(vertx).leader("task").onChange(now -> now.ifPresent(elected::tryComplete));

    assertThat(((Mandate.Agreed) await(elected.future())).fence()).isGreaterThan(before);
  }

  @Test
  void callsFailWithoutAQuorumAndTheDataOutlastsIt() throws Exception {
    AsyncMap<Object, Object> map = map();
    await(map.put("key", "before"));
    await(counter().incrementAndGet());
    FencedLock held = lock();
    Lock released = await(data.getLock("released"));
    Future<Lock> waiter = data.getLockWithTimeout("released", FOREVER);

    fake.loseQuorum("b", "c");
    released.release();

    assertFails(waiter, TimeoutException.class, "Timed out waiting to get lock");
    for (Future<?> call :
        List.of(
            map.get("key"),
            map.put("key", "during"),
            map.clear(),
            counter().incrementAndGet(),
            data.getLockWithTimeout("free", FOREVER),
            held.held())) {
      assertFails(call, TimeoutException.class, "Shared data call timed out: no majority");
    }

    await(GossipClient.create(vertx).recover());
    assertThat(await(map.get("key"))).isEqualTo("before");
    assertThat(await(counter().incrementAndGet())).isEqualTo(2);
    assertThat(await(held.held())).isTrue();
    assertThat(((FencedLock) await(data.getLock("released"))).fence()).isGreaterThan(held.fence());
  }

  @Test
  void aRestartLosesOnlyTheLocks() throws Exception {
    await(counter().incrementAndGet());
    FencedLock before = lock();
    Future<Lock> waiter = data.getLockWithTimeout("name", FOREVER);

    fake.restart();

    assertFails(waiter, IllegalStateException.class, "This node has left its cluster");
    assertThat(await(before.held())).isFalse();
    FencedLock after = lock();
    before.release();
    assertThat(await(after.held())).isTrue();
    assertThat(after.fence()).isGreaterThan(before.fence());
    assertThat(await(counter().get())).isEqualTo(1);
  }

  @Test
  void aMemberThatHasLeftOrClosedHasNoAccess() throws Exception {
    Counter counter = counter();
    FencedLock before = lock();
    await(vertx.eventBus().request("gossip.leave", new JsonObject()));
    assertFails(counter.get(), IllegalStateException.class, "This node has left its cluster");
    await(vertx.eventBus().request("gossip.rejoin", new JsonObject()));
    assertThat(await(before.held())).isFalse();

    lock();
    Future<Lock> waiter = data.getLockWithTimeout("name", FOREVER);
    await(fake.close());
    assertFails(waiter, IllegalStateException.class, "This node has left its cluster");
    assertFails(counter.get(), IllegalStateException.class, "This node has left its cluster");
  }

  @Test
  void futuresCompleteOnTheContextOfTheCaller() throws Exception {
    Counter counter = counter();
    lock();
    await(
        vertx.deployVerticle(
            context ->
                Future.all(
                    completesOn(context, counter.incrementAndGet()),
                    completesOn(context, data.getAsyncMap("name").compose(map -> map.get("key"))),
                    completesOn(context, data.getLock("free")),
                    completesOn(context, data.getLockWithTimeout("name", 1)))));
  }

  private static Future<?> completesOn(Context context, Future<?> call) {
    return call.transform(
        ended ->
            context.equals(Vertx.currentContext())
                ? Future.succeededFuture()
                : Future.failedFuture("Completed on " + Vertx.currentContext()));
  }

  @Test
  void theFakeNeedsNoMicroRaft() throws Exception {
    List<URL> jars = new ArrayList<>();
    for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!path.contains("microraft")) {
        jars.add(new File(path).toURI().toURL());
      }
    }
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (var own =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(own);
      assertThatThrownBy(() -> own.loadClass("io.microraft.RaftNode"))
          .isInstanceOf(ClassNotFoundException.class);
      Object application =
          own.loadClass(Application.class.getName()).getConstructor().newInstance();
      assertThat(((Callable<?>) application).call()).isEqualTo(List.of(1L, 1L));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /** Runs in its own class loader, and returns a token from a map and a counter's value. */
  public static final class Application implements Callable<List<Long>> {
    @Override
    public List<Long> call() throws Exception {
      Vertx vertx = Vertx.vertx();
      try {
        FakeGossip.create(vertx);
        SharedData data = await(Gossip.start(vertx)).sharedData();
        AsyncMap<String, Long> map = await(data.getAsyncMap("name"));
        await(map.put("token", ((FencedLock) await(data.getLock("name"))).fence()));
        return List.of(
            await(map.get("token")),
            await(data.getCounter("name").compose(Counter::incrementAndGet)));
      } finally {
        await(vertx.close());
      }
    }
  }

  private AsyncMap<Object, Object> map() throws Exception {
    return await(data.getAsyncMap("name"));
  }

  private Counter counter() throws Exception {
    return await(data.getCounter("name"));
  }

  private FencedLock lock() throws Exception {
    return (FencedLock) await(data.getLock("name"));
  }

  /** The cause tells a failed call from one that the test has waited for in vain. */
  private static void assertFails(Future<?> call, Class<?> type, String message) {
    assertThatThrownBy(() -> await(call))
        .isInstanceOf(ExecutionException.class)
        .cause()
        .isInstanceOf(type)
        .hasMessageStartingWith(message);
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(20, SECONDS);
  }
}

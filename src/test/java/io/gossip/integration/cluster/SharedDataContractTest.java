package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static io.gossip.integration.cluster.PostgresNodes.eventually;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import io.gossip.Seeds;
import io.gossip.Slow;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.ExternalResource;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/**
 * Runs the same seeded operations on Vert.x' local implementations and on two nodes of each
 * backend, and compares every result. Use {@code -Dseeds=N} for a longer run.
 */
@RunWith(Parameterized.class)
@Category(Slow.class)
public class SharedDataContractTest {
  private static final int SEEDS = 3;
  private static final int STEPS = 250;
  private static final long SHORT_TTL = 30;
  private static final List<Long> TTLS =
      List.of(Long.MIN_VALUE, -1L, 0L, 600_000L, 3_600_000L, 1L << 45, Long.MAX_VALUE);
  private static final List<Long> NUMBERS =
      List.of(0L, 1L, -1L, 7L, Long.MAX_VALUE, Long.MIN_VALUE);
  private static final List<Object> KEYS = List.of("", "ключ", 1, 1L, Buffer.buffer("k"));

  /** The values within a group are equal, but their encodings differ. */
  private static final List<List<Object>> VALUES =
      List.of(
          List.of(""),
          List.of(1),
          List.of(1L),
          List.of(true),
          List.of(1.5),
          List.of(Buffer.buffer("v")),
          List.of(sparseSet(), new HashSet<>(Set.of("a", "b")), Set.of("a", "b")),
          List.of(new HashMap<>(Map.of("a", 1)), Map.of("a", 1)),
          List.of(JsonObject.of("a", 1, "b", 2), JsonObject.of("b", 2, "a", 1)),
          List.of(new Pair("1", "1"), new Pair("1", Integer.toString(1))));

  private record Pair(String left, String right) implements Serializable {}

  private static final class WithoutEquals implements Serializable {
    final Set<String> content = sparseSet();

    @Override
    public String toString() {
      return "WithoutEquals" + content;
    }
  }

  @Rule public final ExternalResource server;

  private final List<Vertx> nodes = new ArrayList<>();
  private final Map<String, List<Lock>> held = new HashMap<>();
  private final Map<String, Long> tokens = new HashMap<>();
  private Random random;
  private String name;
  private String position;

  public SharedDataContractTest(String backend) {
    server = backend.equals("PostgreSQL") ? new PostgresServer() : new ExternalResource() {};
  }

  @Parameterized.Parameters(name = "{0}")
  public static List<String> backends() {
    return List.of("Raft", "PostgreSQL");
  }

  @Before
  public void startNodes() throws Exception {
    StoredClasses.allow();
    Managers managers = new Managers();
    for (int i = 0; i < 2; i++) {
      GossipClusterManager manager =
          server instanceof PostgresServer postgres
              ? managers.next(postgres.agreement())
              : managers.next();
      nodes.add(within(40, Managers.start(manager, new VertxOptions())));
    }
  }

  @After
  public void closeNodes() throws Exception {
    for (Vertx node : nodes) {
      within(40, node.close());
    }
  }

  @Test
  public void behavesLikeTheLocalImplementations() throws Exception {
    for (long seed : Seeds.stream(SEEDS).toArray()) {
      random = new Random(seed);
      name = "seed-" + seed;
      for (int step = 0; step < STEPS; step++) {
        position = name + ", step " + step + ": ";
        switch (random.nextInt(20)) {
          case 0 -> expiryStep();
          case 1 -> readModifyWriteStep();
          case 2, 3 -> lockStep();
          case 4, 5, 6, 7 -> counterStep();
          default -> mapStep();
        }
      }
    }
  }

  @Test
  public void everyWriteRefusesAClassThatTheFilterDoesNotAllow() throws Exception {
    AsyncMap<Object, Object> map = within(30, nodes.get(0).sharedData().getAsyncMap("refused"));
    Object refused = List.of(Thread.State.NEW);
    List<Runnable> writes =
        List.of(
            () -> map.put("key", refused),
            () -> map.put(refused, "value", 1_000),
            () -> map.putIfAbsent("key", refused),
            () -> map.replace("key", refused),
            () -> map.replaceIfPresent("key", "old", refused));
    for (Runnable write : writes) {
      assertThatIllegalArgumentException()
          .isThrownBy(write::run)
          .withMessageContaining("-Djdk.serialFilter='java.lang.Thread$State'");
    }
  }

  @Test
  public void aShortWaitDoesNotExpireWhileItsHandlerIsStillRunning() throws Exception {
    SharedData data = nodes.get(0).sharedData();
    Promise<Lock> second = Promise.promise();
    nodes
        .get(0)
        .runOnContext(
            ignored ->
                data.getLock("a")
                    .onSuccess(
                        first -> {
                          data.getLockWithTimeout("a", 10).onComplete(second);
                          // The thread loses its CPU, as on a busy host.
                          new CompletableFuture<>()
                              .completeOnTimeout(true, 300, TimeUnit.MILLISECONDS)
                              .join();
                          first.release();
                        })
                    .onFailure(second::fail));
    assertTrue(within(40, ((FencedLock) within(40, second.future())).held()));
  }

  private void mapStep() throws Exception {
    Object key = pick(KEYS);
    Object value = pick(pick(VALUES));
    Object expected = random.nextInt(4) == 0 ? pick(pick(VALUES)) : equalToCurrent(key);
    long ttl = pick(TTLS);
    position += List.of(key, expected, value, ttl) + " ";
    switch (random.nextInt(17)) {
      case 0 -> onMap("put with TTL", map -> map.put(key, value, ttl));
      case 1 -> onMap("putIfAbsent", map -> map.putIfAbsent(key, value));
      case 2 -> onMap("putIfAbsent with TTL", map -> map.putIfAbsent(key, value, ttl));
      case 3 -> onMap("replace", map -> map.replace(key, value));
      case 4 -> onMap("replace with TTL", map -> map.replace(key, value, ttl));
      case 5, 6 -> onMap("replaceIfPresent", map -> map.replaceIfPresent(key, expected, value));
      case 7 ->
          onMap(
              "replaceIfPresent with TTL", map -> map.replaceIfPresent(key, expected, value, ttl));
      case 8 -> onMap("removeIfPresent", map -> map.removeIfPresent(key, expected));
      case 9 -> onMap("remove", map -> map.remove(key));
      case 10 -> onMap("clear", AsyncMap::clear);
      default -> onMap("put", map -> map.put(key, value));
    }
    read(key);
  }

  private void read(Object key) throws Exception {
    switch (random.nextInt(5)) {
      case 0 -> onMap("get", map -> map.get(key));
      case 1 -> onMap("size", AsyncMap::size);
      case 2 -> onMap("keys", AsyncMap::keys);
      case 3 -> onMap("values", map -> map.values().map(SharedDataContractTest::frequencies));
      default -> onMap("entries", AsyncMap::entries);
    }
  }

  /** No result depends on whether an operation runs before the short TTL has elapsed. */
  private void expiryStep() throws Exception {
    Object key = pick(KEYS);
    onMap("put", map -> map.put(key, 1));
    switch (random.nextInt(6)) {
      case 0 -> onMap("expiring put", map -> map.put(key, 1, SHORT_TTL));
      case 1 -> onMap("expiring replace", map -> map.replace(key, 1, SHORT_TTL));
      case 2 ->
          onMap("expiring replaceIfPresent", map -> map.replaceIfPresent(key, 1, 1, SHORT_TTL));
      case 3 ->
          onMap(
              "expiring putIfAbsent",
              map -> map.remove(key).compose(old -> map.putIfAbsent(key, 1, SHORT_TTL)));
      case 4 -> onMap("refused putIfAbsent", map -> map.putIfAbsent(key, 1, SHORT_TTL));
      default ->
          onMap("cleared TTL", map -> map.put(key, 1, SHORT_TTL).compose(done -> map.put(key, 1)));
    }
    within(40, nodes.get(0).timer(SHORT_TTL + 5));
    // The local map's size() counts an expired entry until its timer has run.
    AsyncMap<Object, Object> reference = within(40, local().getLocalAsyncMap(name));
    eventually(
        "the local entry is removed",
        () -> within(40, reference.size()) == within(40, reference.entries()).size());
    switch (random.nextInt(6)) {
      case 0 -> onMap("putIfAbsent after TTL", map -> map.putIfAbsent(key, true));
      case 1 -> onMap("replace after TTL", map -> map.replace(key, true));
      case 2 -> onMap("removeIfPresent after TTL", map -> map.removeIfPresent(key, 1));
      default -> read(key);
    }
  }

  /** Uses values that change, or lose their identity, when they are encoded and decoded. */
  private void readModifyWriteStep() throws Exception {
    Object key = pick(KEYS);
    Object value =
        pick(
            List.of(
                JsonObject.of("price", new BigDecimal("9.90")),
                sparseSet(),
                new WithoutEquals(),
                new byte[] {1}));
    onMap("put", map -> map.put(key, value));
    onMap(
        "replace the " + value + " just read",
        map -> map.get(key).compose(read -> map.replaceIfPresent(key, read, 1)));
  }

  private void counterStep() throws Exception {
    Counter reference = within(40, local().getLocalCounter(name));
    long number = pick(NUMBERS);
    long expected = random.nextBoolean() ? pick(NUMBERS) : within(40, reference.get());
    List<Function<Counter, Future<?>>> operations =
        List.of(
            Counter::get,
            Counter::incrementAndGet,
            Counter::getAndIncrement,
            Counter::decrementAndGet,
            counter -> counter.addAndGet(number),
            counter -> counter.getAndAdd(number),
            counter -> counter.compareAndSet(expected, number));
    compare("counter", reference, within(40, clustered().getCounter(name)), pick(operations));
  }

  private void lockStep() throws Exception {
    String lock = name + "-" + random.nextInt(2);
    List<Lock> previous = held.getOrDefault(lock, List.of());
    if (!previous.isEmpty() && random.nextBoolean()) {
      for (Future<Lock> refused :
          List.of(
              local().getLocalLockWithTimeout(lock, 10),
              clustered().getLockWithTimeout(lock, 10))) {
        String message =
            assertThrows(position, Throwable.class, () -> within(40, refused)).getMessage();
        assertTrue(position + message, message.startsWith("Timed out waiting to get lock"));
      }
      return;
    }
    // A free lock is granted however short the timeout is.
    long timeout = previous.isEmpty() ? 1 : pick(List.of(30_000L, Long.MAX_VALUE));
    Future<Lock> reference = local().getLocalLock(lock);
    Future<Lock> waiting = clustered().getLockWithTimeout(lock, timeout);
    previous.forEach(Lock::release);
    FencedLock granted = (FencedLock) within(40, waiting);
    held.put(lock, List.of(within(40, reference), granted));
    previous.forEach(Lock::release);
    assertTrue(position + "a second release has no effect", within(40, granted.held()));
    assertTrue(position + "the token increases", granted.fence() > tokens.getOrDefault(lock, 0L));
    tokens.put(lock, granted.fence());
  }

  private void onMap(String what, Function<AsyncMap<Object, Object>, Future<?>> operation)
      throws Exception {
    compare(
        what,
        within(40, local().getLocalAsyncMap(name)),
        within(40, clustered().getAsyncMap(name)),
        operation);
  }

  private <T> void compare(String what, T reference, T actual, Function<T, Future<?>> operation)
      throws Exception {
    position += what + "; ";
    assertEquals(position, outcome(reference, operation), outcome(actual, operation));
  }

  private static <T> Object outcome(T target, Function<T, Future<?>> operation) throws Exception {
    try {
      return within(
          40,
          operation
              .apply(target)
              .<Object>map(result -> result)
              .otherwise(failure -> "failed with " + failure));
    } catch (IllegalArgumentException e) {
      return "threw IllegalArgumentException";
    }
  }

  private Object equalToCurrent(Object key) throws Exception {
    Object current = within(40, local().getLocalAsyncMap(name).compose(map -> map.get(key)));
    return pick(
        VALUES.stream()
            .filter(group -> group.get(0).equals(current))
            .findFirst()
            .orElse(VALUES.get(0)));
  }

  private SharedData local() {
    return nodes.get(0).sharedData();
  }

  private SharedData clustered() {
    return pick(nodes).sharedData();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static Map<Object, Long> frequencies(List<Object> values) {
    return values.stream().collect(Collectors.groupingBy(value -> value, Collectors.counting()));
  }

  /** A HashSet serializes its capacity, which deserialization does not restore. */
  private static Set<String> sparseSet() {
    Set<String> set = new HashSet<>(256);
    Collections.addAll(set, "a", "b");
    return set;
  }
}

package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossip.integration.cluster.ModelOperation.Kind;
import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Makes one call of shared data at a time, as a verticle would, and adds each to a history. */
final class RecordingCaller {
  static final List<String> COUNTERS = List.of("counter-1", "counter-2");

  private static final List<String> KEYS = List.of("key-1", "key-2", "key-3", "key-4");
  private static final List<String> LOCKS = List.of("lock-1", "lock-2");
  private static final long PAUSE_MILLIS = 20;

  /** Longer than every timeout of the backend. */
  private static final long HANG_SECONDS = 40;

  enum Role {
    /** Competes for a few keys, counters and locks. */
    WRITER,
    READER,
    /** Writes each key once, so that the effect of a failed call stays visible. */
    APPENDER;

    List<Kind> kinds() {
      return switch (this) {
        case WRITER -> List.copyOf(EnumSet.complementOf(EnumSet.of(Kind.RELEASE)));
        case READER -> List.of(Kind.GET, Kind.GET_COUNT);
        case APPENDER -> List.of(Kind.PUT);
      };
    }
  }

  final String name;
  final Role role;
  private final SharedData data;
  private final AsyncMap<String, String> map;
  private final CallHistory history;
  private final SplittableRandom random;
  private final Thread thread;
  private volatile boolean stopped;
  private int values;

  RecordingCaller(String name, Role role, SharedData data, CallHistory history)
      throws TimeoutException {
    this.name = name;
    this.role = role;
    this.data = data;
    this.history = history;
    map = await(data.getAsyncMap("map"));
    random = new SplittableRandom(name.hashCode());
    thread = Thread.ofPlatform().daemon().name(name).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Returns once the current call has ended. */
  void stop() throws InterruptedException {
    stopped = true;
    thread.join();
  }

  /** Reads a key or counter. */
  void read(String object) throws InterruptedException, TimeoutException {
    if (COUNTERS.contains(object)) {
      call(ModelOperation.getCount(object), await(data.getCounter(object))::get);
    } else {
      call(ModelOperation.get(object), () -> map.get(object));
    }
  }

  private void run() {
    try {
      // Callers start at different kinds, so that a fault meets a mix of calls.
      for (int turn = random.nextInt(role.kinds().size()); !stopped; turn++) {
        make(role.kinds().get(turn % role.kinds().size()));
        Thread.sleep(random.nextLong(2 * PAUSE_MILLIS));
      }
    } catch (InterruptedException | TimeoutException e) {
      throw new AssertionError(e);
    }
  }

  private void make(Kind kind) throws InterruptedException, TimeoutException {
    String value = name + "/" + ++values;
    String key = role == Role.APPENDER ? value : any(KEYS);
    String count = any(COUNTERS);
    Counter counter = await(data.getCounter(count));
    switch (kind) {
      case PUT -> call(ModelOperation.put(key, value), () -> map.put(key, value));
      case GET -> read(key);
      case PUT_IF_ABSENT ->
          call(ModelOperation.putIfAbsent(key, value), () -> map.putIfAbsent(key, value));
      case REPLACE_IF_PRESENT -> {
        String old = call(ModelOperation.get(key), () -> map.get(key)).orElse("never written");
        call(
            ModelOperation.replaceIfPresent(key, old, value),
            () -> map.replaceIfPresent(key, old, value));
      }
      case REMOVE -> call(ModelOperation.remove(key), () -> map.remove(key));
      case INCREMENT -> call(ModelOperation.increment(count), counter::incrementAndGet);
      case GET_COUNT -> read(count);
      case COMPARE_AND_SET -> {
        long old = call(ModelOperation.getCount(count), counter::get).orElse(0L);
        long next = old + 1_000; // Unknown increments cannot explain this step.
        call(
            ModelOperation.compareAndSet(count, old, next), () -> counter.compareAndSet(old, next));
      }
      case LOCK, RELEASE -> lockAndRelease(any(LOCKS));
    }
  }

  private void lockAndRelease(String lockName) throws InterruptedException {
    long called = history.now();
    try {
      FencedLock lock = (FencedLock) result(data.getLock(lockName));
      history.succeeded(name, ModelOperation.lock(lockName, lock.fence()), called, null);
      Thread.sleep(PAUSE_MILLIS);
      history.succeeded(name, ModelOperation.release(lockName, lock.fence()), history.now(), null);
      lock.release();
    } catch (ExecutionException e) {
      history.failed(name, ModelOperation.lock(lockName, 0), called, e.getCause());
    }
  }

  private <T> Optional<T> call(ModelOperation operation, Supplier<Future<T>> call)
      throws InterruptedException {
    long called = history.now();
    try {
      T result = result(call.get());
      history.succeeded(name, operation, called, result);
      return Optional.ofNullable(result);
    } catch (ExecutionException e) {
      history.failed(name, operation, called, e.getCause());
      return Optional.empty();
    }
  }

  private static <T> T result(Future<T> call) throws InterruptedException, ExecutionException {
    try {
      return call.toCompletionStage().toCompletableFuture().get(HANG_SECONDS, SECONDS);
    } catch (TimeoutException e) {
      throw new ExecutionException(new AssertionError("No result in " + HANG_SECONDS + " s", e));
    }
  }

  private String any(List<String> names) {
    return names.get(random.nextInt(names.size()));
  }
}

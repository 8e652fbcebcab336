package io.gossip.shareddata.sessions;

import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Maps whose writes a test can delay and inspect, with a clock that only the test moves. */
final class SlowData implements SessionHost.Source {
  private static final Set<String> READS = Set.of("get", "size");

  record Write(String method, List<Object> arguments) {}

  final AtomicLong clock = new AtomicLong(1_800_000_000_000L);
  final AtomicInteger reads = new AtomicInteger();

  /** The writes to the sessions, in the order of their calls. */
  final List<Write> writes = new CopyOnWriteArrayList<>();

  private final List<PendingSaves> members = new CopyOnWriteArrayList<>();
  private final Vertx vertx;
  private volatile Future<Void> open = Future.succeededFuture();

  SlowData(Vertx vertx) {
    this.vertx = vertx;
  }

  /** Delays the writes from now on until the result completes; its failure fails them. */
  Promise<Void> delayWrites() {
    Promise<Void> release = Promise.promise();
    open = release.future();
    return release;
  }

  /** Returns another member on the same maps, which can ask the others. */
  @Override
  public SessionHost sessions() {
    members.add(new PendingSaves());
    return new Member(this, members.getLast(), members.size() - 1);
  }

  private record Member(SlowData data, PendingSaves saves, int tag) implements SessionHost {
    @Override
    public List<Future<Bytes>> ask(int other, Bytes request) {
      return other == tag || other >= data.members.size()
          ? List.of()
          : List.of(data.members.get(other).handle("", request, 0));
    }

    @Override
    public int maxValueBytes() {
      return 1_000;
    }
  }

  @Override
  public long now() {
    return clock.get();
  }

  @Override
  @SuppressWarnings("unchecked")
  public <K, V> Future<AsyncMap<K, V>> map(String name) {
    return vertx
        .sharedData()
        .getLocalAsyncMap(name)
        .map(
            map ->
                (AsyncMap<K, V>)
                    Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {AsyncMap.class},
                        (_, method, arguments) -> call(name, map, method, arguments)));
  }

  private Future<?> call(String name, Object map, Method method, Object[] arguments) {
    if (READS.contains(method.getName())) {
      reads.incrementAndGet();
      return invoke(map, method, arguments);
    }
    if (name.endsWith(".sessions")) {
      writes.add(new Write(method.getName(), List.of(arguments)));
    }
    return open.compose(_ -> invoke(map, method, arguments));
  }

  private static Future<?> invoke(Object map, Method method, Object[] arguments) {
    try {
      return (Future<?>) method.invoke(map, arguments);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(method.getName(), e);
    }
  }

  @Override
  public Future<Lock> lock(String name, long timeoutMillis) {
    throw new AssertionError("Sessions need no lock");
  }

  @Override
  public Future<Counter> counter(String name) {
    throw new AssertionError("Sessions need no counter");
  }

  @Override
  public Future<Long> increment(String name, long ttlMillis) {
    throw new AssertionError("Sessions need no increment");
  }
}

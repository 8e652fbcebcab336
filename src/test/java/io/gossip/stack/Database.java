package io.gossip.stack;

import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.member.Bytes;
import io.gossip.shareddata.encoding.EncodedMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A backend for shared data that every process reaches, whatever happens between the processes.
 * Locks are leases with the times of {@code PostgresAgreement}.
 */
final class Database {
  private static final long LEASE_MILLIS = 10_000;
  private static final long POLL_MILLIS = 100;

  boolean down;

  private final Cluster cluster;
  private final Map<String, Map<Bytes, Bytes>> maps = new HashMap<>();
  private final Map<String, Lease> leases = new LinkedHashMap<>();
  private long lastFence;

  Database(Cluster cluster) {
    this.cluster = cluster;
  }

  Agreement connect(AppProcess process) {
    return new Connection(process);
  }

  private <T> Future<T> execute(AppProcess process, Supplier<T> statement) {
    Promise<T> done = Promise.promise();
    cluster.time.after(
        1L + cluster.noise.nextInt(3),
        () -> {
          if (down) {
            process.after(100, () -> done.fail(new ConnectException("Connection refused")));
          } else {
            T result = statement.get();
            process.after(1, () -> done.complete(result));
          }
        });
    return done.future();
  }

  private final class Connection implements Agreement {
    private final AppProcess process;

    Connection(AppProcess process) {
      this.process = process;
    }

    @Override
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      return Future.succeededFuture(
          new Table<>(process, name, maps.computeIfAbsent(name, first -> new LinkedHashMap<>())));
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      Promise<Lock> done = Promise.promise();
      poll(name, process.now() + timeoutMillis, done);
      return done.future();
    }

    private void poll(String name, long deadline, Promise<Lock> done) {
      execute(process, () -> acquire(name))
          .onFailure(done::fail)
          .onSuccess(
              lease -> {
                if (lease != null) {
                  lease.renewPeriodically();
                  done.complete(lease);
                } else if (process.now() >= deadline) {
                  done.fail("Timed out waiting to get lock " + name);
                } else {
                  process.after(POLL_MILLIS, () -> poll(name, deadline, done));
                }
              });
    }

    private Lease acquire(String name) {
      Lease held = leases.get(name);
      if (held != null && held.until > process.now()) {
        return null;
      }
      Lease lease = new Lease(process);
      leases.put(name, lease);
      return lease;
    }

    @Override
    public Future<Counter> counter(String name) {
      return Future.failedFuture("the model application uses no counter");
    }

    @Override
    public Future<Void> leave() {
      leases.values().stream().filter(each -> each.holder.equals(process)).forEach(Lease::release);
      return execute(process, () -> null);
    }
  }

  private final class Lease implements FencedLock {
    private final AppProcess holder;
    private final long fence = ++lastFence;
    private long until = cluster.time.now() + LEASE_MILLIS;
    private boolean released;

    Lease(AppProcess holder) {
      this.holder = holder;
    }

    void renewPeriodically() {
      if (!released && until > holder.now()) {
        holder.after(LEASE_MILLIS / 4, () -> held().onComplete(any -> renewPeriodically()));
      }
    }

    @Override
    public long fence() {
      return fence;
    }

    @Override
    public Future<Boolean> held() {
      return execute(
          holder,
          () -> {
            boolean valid = !released && until > holder.now();
            until = valid ? holder.now() + LEASE_MILLIS : until;
            return valid;
          });
    }

    @Override
    public void release() {
      released = true;
      execute(holder, () -> until = 0);
    }
  }

  /** Entries never expire. Only sessions set a TTL, and no oracle depends on it. */
  private final class Table<K, V> extends EncodedMap<K, V> {
    private final AppProcess process;
    private final Map<Bytes, Bytes> rows;

    Table(AppProcess process, String name, Map<Bytes, Bytes> rows) {
      super(name);
      this.process = process;
      this.rows = rows;
    }

    @Override
    public Future<Bytes> getBytes(Bytes key) {
      return execute(process, () -> rows.get(key));
    }

    @Override
    public Future<Void> putBytes(Bytes key, Bytes value, long ttl) {
      return execute(process, () -> rows.put(key, value)).mapEmpty();
    }

    @Override
    public Future<Bytes> putBytesIfAbsent(Bytes key, Bytes value, long ttl) {
      return execute(process, () -> rows.putIfAbsent(key, value));
    }

    @Override
    public Future<Bytes> removeBytes(Bytes key) {
      return execute(process, () -> rows.remove(key));
    }

    @Override
    public Future<Attempt> removeBytesIf(Bytes key, Bytes expected) {
      return execute(process, () -> new Attempt(rows.remove(key, expected), rows.get(key)));
    }

    @Override
    public Future<Bytes> replaceBytes(Bytes key, Bytes value, long ttl) {
      return execute(process, () -> rows.replace(key, value));
    }

    @Override
    public Future<Attempt> replaceBytesIf(Bytes key, Bytes expected, Bytes value, long ttl) {
      return execute(process, () -> new Attempt(rows.replace(key, expected, value), rows.get(key)));
    }

    @Override
    public Future<Void> clear() {
      return execute(
          process,
          () -> {
            rows.clear();
            return null;
          });
    }

    @Override
    public Future<Integer> size() {
      return execute(process, rows::size);
    }

    @Override
    protected Future<Void> list(boolean withValues, BiConsumer<Bytes, Bytes> each) {
      return execute(
          process,
          () -> {
            rows.forEach(each);
            return null;
          });
    }
  }
}

package io.gossip.testing;

import io.gossip.integration.cluster.FencedLock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Lock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Fenced locks that are granted in the order of the requests. Used on the data's context. */
@NullMarked
final class FakeLocks {
  private record Waiter(String name, Promise<Lock> result) {}

  private final Map<String, Grant> holders = new HashMap<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private final FakeData data;
  private final Vertx vertx;
  private final LongSupplier tokens;

  FakeLocks(FakeData data, Vertx vertx, LongSupplier tokens) {
    this.data = data;
    this.vertx = vertx;
    this.tokens = tokens;
  }

  Future<Lock> acquire(String name, long timeoutMillis) {
    if (isFree(name)) {
      return Future.succeededFuture(grant(name));
    }
    Waiter waiter = new Waiter(name, Promise.promise());
    waiters.add(waiter);
    long timer = vertx.setTimer(Math.max(1, timeoutMillis), due -> fail(waiter, timeout()));
    return waiter.result.future().andThen(ended -> vertx.cancelTimer(timer));
  }

  private boolean isFree(String name) {
    return !holders.containsKey(name) && !data.withheld(name);
  }

  /** Takes the mandates that are withheld from their leaders, and grants those that are free. */
  void checkMandates() {
    for (Grant holder : List.copyOf(holders.values())) {
      if (data.withheld(holder.name)) {
        holder.revoked = true;
        holders.remove(holder.name);
      }
    }
    waiters.stream().map(Waiter::name).distinct().toList().forEach(this::passOn);
  }

  void timeOutWaiters() {
    failWaiters(timeout());
  }

  void releaseAll(Exception forWaiters) {
    holders.clear();
    failWaiters(forWaiters);
  }

  private void failWaiters(Exception cause) {
    List.copyOf(waiters).forEach(waiter -> fail(waiter, cause));
  }

  private void fail(Waiter waiter, Exception cause) {
    if (waiters.remove(waiter)) {
      waiter.result.fail(cause);
    }
  }

  private static TimeoutException timeout() {
    return new TimeoutException("Timed out waiting to get lock");
  }

  private Lock grant(String name) {
    Grant grant = new Grant(name, tokens.getAsLong());
    holders.put(name, grant);
    return grant;
  }

  private void passOn(String name) {
    if (isFree(name)) {
      waiters.stream()
          .filter(waiter -> waiter.name.equals(name))
          .findFirst()
          .ifPresent(
              next -> {
                waiters.remove(next);
                next.result.complete(grant(next.name));
              });
    }
  }

  private final class Grant implements FencedLock {
    private final String name;
    private final long fence;

    /** Its leader learns this even without a quorum, so that a test need not wait for the lease. */
    private volatile boolean revoked;

    Grant(String name, long fence) {
      this.name = name;
      this.fence = fence;
    }

    @Override
    public long fence() {
      return fence;
    }

    @Override
    public Future<Boolean> held() {
      return revoked
          ? Future.succeededFuture(false)
          : data.call(() -> Future.succeededFuture(equals(holders.get(name))));
    }

    @Override
    public void release() {
      data.run(
          () -> {
            if (holders.remove(name, this)) {
              passOn(name);
            }
          });
    }
  }
}

package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.isolation.Contexts;
import io.gossip.member.Member;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Sends one request to each of several members, and collects the results. Thread-safe. */
@NullMarked
final class GroupRequest<T> {
  /** At the largest body size, these requests fill a quarter of the peer's send queue. */
  private static final int MAX_IN_FLIGHT = 64;

  private final List<Member> members;
  private final Function<String, Future<T>> request;
  private final Map<String, AsyncResult<T>> results = new ConcurrentSkipListMap<>();
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicInteger ended = new AtomicInteger();
  private final Promise<Map<String, AsyncResult<T>>> done = Promise.promise();

  private GroupRequest(List<Member> members, Function<String, Future<T>> request) {
    this.members = members;
    this.request = request;
  }

  /** Succeeds on the caller's context when a group has its first list, or after the timeout. */
  static Future<?> await(Future<?> listed, long timeoutMillis) {
    if (timeoutMillis < 1 || timeoutMillis > DirectRequest.MAX_TIMEOUT_MILLIS) {
      return Future.failedFuture(
          new NotDeliveredException(
              FailureCode.BAD_REQUEST,
              "timeoutMillis must be between 1 and %d, was %d"
                  .formatted(DirectRequest.MAX_TIMEOUT_MILLIS, timeoutMillis)));
    }
    if (listed.isComplete()) {
      return listed;
    }
    Context caller = Vertx.currentContext();
    return (caller == null ? listed : Contexts.after(caller, listed))
        .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
        .otherwiseEmpty();
  }

  /** Succeeds with the results, sorted by member name, once every request has ended. */
  static <T> Future<Map<String, AsyncResult<T>>> send(
      List<Member> members, Function<String, Future<T>> request) {
    if (members.isEmpty()) {
      return Future.succeededFuture(Map.of());
    }
    GroupRequest<T> all = new GroupRequest<>(members, request);
    for (int i = 0; i < MAX_IN_FLIGHT; i++) {
      all.sendNext();
    }
    return all.done.future();
  }

  private void sendNext() {
    for (int i = started.getAndIncrement(); i < members.size(); i = started.getAndIncrement()) {
      String member = members.get(i).name();
      Future<T> response = Future.succeededFuture(member).compose(request);
      response.onComplete(result -> record(member, response));
      // Without a peer, every request fails at once, and a recursion could overflow the stack.
      if (!response.isComplete()) {
        response.onComplete(result -> sendNext());
        return;
      }
    }
  }

  private void record(String member, AsyncResult<T> result) {
    results.put(member, result);
    if (ended.incrementAndGet() == members.size()) {
      done.complete(Collections.unmodifiableMap(results));
    }
  }
}

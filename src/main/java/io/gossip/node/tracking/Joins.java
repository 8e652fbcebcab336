package io.gossip.node.tracking;

import io.gossip.bus.JoinResult;
import io.gossip.member.HostAndPort;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tracks the joins that an application has requested, and combines their results. The result of a
 * join is the reason for its failure, or an empty string on success. Used on the node's context
 * only.
 */
public final class Joins {
  /** The number of concurrent joins in a batch, which must stay below the outbound stream limit. */
  static final int MAX_CONCURRENT = 64;

  /**
   * No join of a batch starts after this time. The caller waits 30 seconds, and the last join may
   * take ten seconds to time out.
   */
  public static final long BATCH_MILLIS = 18_000;

  private final Map<Long, Promise<String>> waiting = new HashMap<>();
  private final Map<Long, String> endedEarly = new HashMap<>();
  private boolean starting;

  /**
   * Starts a join.
   *
   * @param start starts it in the peer and returns its token; the join may end before it returns
   */
  public Future<String> start(LongSupplier start) {
    starting = true;
    try {
      long token = start.getAsLong();
      String problem = endedEarly.get(token);
      return problem == null
          ? waiting.computeIfAbsent(token, key -> Promise.promise()).future()
          : Future.succeededFuture(problem);
    } finally {
      starting = false;
      endedEarly.clear();
    }
  }

  /** Completes a join. Ignores the joins that the peer started by itself. */
  public void ended(long token, String problem) {
    Promise<String> promise = waiting.remove(token);
    if (promise != null) {
      promise.complete(problem);
    } else if (starting) {
      endedEarly.put(token, problem);
    }
  }

  /** Ends all pending joins with the given reason. */
  public void close(String problem) {
    for (Long token : waiting.keySet().toArray(Long[]::new)) {
      ended(token, problem);
    }
  }

  /** Succeeds as soon as one attempt succeeds. If all fail, the result lists all reasons. */
  public static Future<String> firstSuccess(List<Future<String>> attempts) {
    Promise<String> first = Promise.promise();
    attempts.forEach(
        attempt ->
            attempt.onSuccess(
                problem -> {
                  if (problem.isEmpty()) {
                    first.tryComplete(problem);
                  }
                }));
    Future.all(attempts)
        .onComplete(
            ended -> first.tryComplete(String.join("; ", ended.<String>list())),
            problem -> first.tryComplete(String.valueOf(problem.getMessage())));
    return first.future();
  }

  /**
   * Joins every host, a limited number at a time, and skips those that remain after the timeout.
   */
  public static Future<JoinResult> joinAll(
      List<HostAndPort> hosts, long timeoutMillis, Function<HostAndPort, Future<String>> join) {
    Batch batch = new Batch(hosts, timeoutMillis, join);
    List<Future<Void>> workers =
        Stream.generate(batch::joinRemaining).limit(MAX_CONCURRENT).toList();
    return Future.all(workers).map(done -> JoinResult.of(Arrays.asList(batch.results)));
  }

  private static final class Batch {
    private final Function<HostAndPort, Future<String>> join;
    private final List<HostAndPort> hosts;
    private final JoinResult.Result[] results;
    private final long timeoutNanos;
    private final long startNanos = System.nanoTime();
    private int next;

    Batch(List<HostAndPort> hosts, long timeoutMillis, Function<HostAndPort, Future<String>> join) {
      this.hosts = hosts;
      this.results = new JoinResult.Result[hosts.size()];
      this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
      this.join = join;
    }

    /** Joins one host after another until none is left. */
    Future<Void> joinRemaining() {
      while (next < hosts.size() && System.nanoTime() - startNanos > timeoutNanos) {
        record(
            next,
            "not attempted: the previous "
                + next
                + " addresses took too long; join fewer addresses at a time");
        next++;
      }
      if (next == hosts.size()) {
        return Future.succeededFuture();
      }
      int index = next++;
      return join.apply(hosts.get(index))
          .compose(
              problem -> {
                record(index, problem);
                return joinRemaining();
              });
    }

    private void record(int index, String problem) {
      results[index] = new JoinResult.Result(hosts.get(index).toString(), problem);
    }
  }
}

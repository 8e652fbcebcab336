package io.gossip.node;

import io.gossip.bus.JoinResult;
import io.gossip.member.HostAndPort;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Joins each of many hosts, a few at a time, since a peer opens only so many streams. Who asks for
 * it waits half a minute: what has not begun by then is answered as not tried.
 */
final class JoinAll {
  static final int AT_ONCE = 64;

  /** A stream that nobody answers takes up to ten seconds more. */
  static final long PATIENCE_MILLIS = 18_000;

  private final Function<HostAndPort, Future<String>> join;
  private final List<HostAndPort> hosts;
  private final JoinResult.Result[] results;
  private final long patienceNanos;
  private final long began = System.nanoTime();
  private int next;

  /**
   * Nothing is joined yet.
   *
   * @param join its result says why it failed, or is empty
   */
  JoinAll(
      List<HostAndPort> hosts, long patienceMillis, Function<HostAndPort, Future<String>> join) {
    this.hosts = hosts;
    this.results = new JoinResult.Result[hosts.size()];
    this.patienceNanos = TimeUnit.MILLISECONDS.toNanos(patienceMillis);
    this.join = join;
  }

  /** To be called once, on the node's context. */
  Future<JoinResult> start() {
    List<Future<Void>> lines = Stream.generate(this::line).limit(AT_ONCE).toList();
    return Future.all(lines).map(done -> JoinResult.of(Arrays.asList(results)));
  }

  /** One host after the other until none is left. */
  private Future<Void> line() {
    while (next < hosts.size() && System.nanoTime() - began > patienceNanos) {
      ended(
          next,
          "not attempted: the previous "
              + next
              + " addresses took too long; join fewer addresses at a time");
      next++;
    }
    if (next == hosts.size()) {
      return Future.succeededFuture();
    }
    int place = next++;
    return join.apply(hosts.get(place))
        .compose(
            problem -> {
              ended(place, problem);
              return line();
            });
  }

  private void ended(int place, String problem) {
    results[place] = new JoinResult.Result(hosts.get(place).toString(), problem);
  }
}

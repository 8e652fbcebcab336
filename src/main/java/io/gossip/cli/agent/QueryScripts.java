package io.gossip.cli.agent;

import io.gossip.bus.FailureCode;
import io.gossip.bus.QueryHeard;
import io.gossip.cli.common.CommandFailed;
import io.gossip.client.GossipClient;
import io.gossip.member.Bytes;
import io.gossip.member.internal.Printable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers queries with what commands print: {@code --on-query}. Whoever is in the group can make a
 * command run, so only a few run at a time, and only a few more wait. The peer logs what fails.
 */
final class QueryScripts {
  private static final int AT_ONCE = 4;
  private static final int AT_ONCE_AND_WAITING = 20;

  /** An encoded answer may take 1,024 bytes; this much is not payload, and the own name. */
  private static final int ANSWER_BYTES = 1024 - 64;

  private final Supplier<String> self;
  private final WorkerExecutor workers;
  private final AtomicInteger accepted = new AtomicInteger();
  private final List<QueryScript> scripts = new ArrayList<>();

  private QueryScripts(Vertx vertx, Supplier<String> self) {
    this.self = self;
    this.workers = vertx.createSharedWorkerExecutor("on-query", AT_ONCE);
  }

  /**
   * Serves the queries of one peer.
   *
   * @param address the peer's option {@code address}
   * @param self the peer's name
   * @param commands by name of the query
   * @param key the cluster key, which the commands must not inherit
   */
  static QueryScripts serve(
      Vertx vertx,
      String address,
      Supplier<String> self,
      Map<String, String> commands,
      @Nullable String key) {
    QueryScripts scripts = new QueryScripts(vertx, self);
    GossipClient client = GossipClient.create(vertx, address);
    commands.forEach(
        (name, command) -> {
          QueryScript script = new QueryScript(command, key);
          scripts.scripts.add(script);
          client.onQuery(name, query -> scripts.answer(script, query));
        });
    return scripts;
  }

  /** Ends what runs. */
  void close() {
    scripts.forEach(QueryScript::close);
  }

  private Future<Bytes> answer(QueryScript script, QueryHeard query) {
    if (accepted.incrementAndGet() > AT_ONCE_AND_WAITING) {
      accepted.decrementAndGet();
      return Future.failedFuture(FailureCode.CONFLICT.failure("too many concurrent queries"));
    }
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(left(query));
    return workers
        .executeBlocking(() -> run(script, query, end), false)
        .onComplete(done -> accepted.decrementAndGet());
  }

  /** How long an answer counts. The deadline is by a clock that may have been set since. */
  private static long left(QueryHeard query) {
    return query.leftMillis() > 0
        ? query.leftMillis()
        : query.deadline() - System.currentTimeMillis();
  }

  /**
   * Runs a command.
   *
   * @param end when no answer counts any more, by {@link System#nanoTime}
   */
  private Bytes run(QueryScript script, QueryHeard query, long end) throws Exception {
    long left = end - System.nanoTime();
    if (left <= 0) {
      throw FailureCode.NO_ANSWER.failure("the query expired while all handlers were busy");
    }
    try {
      int limit = ANSWER_BYTES - Bytes.ofText(self.get()).length();
      return Bytes.wrap(
          script.run(
              query.payload().toArray(),
              environment(query),
              limit,
              1 + TimeUnit.NANOSECONDS.toMillis(left)));
    } catch (IOException | CommandFailed e) {
      throw FailureCode.INTERNAL.failure(e.getMessage());
    }
  }

  private Map<String, String> environment(QueryHeard query) {
    Map<String, String> environment = new HashMap<>();
    for (String prefix : List.of("SERF_", "GOSSIP_")) {
      environment.put(prefix + "EVENT", "query");
      environment.put(prefix + "QUERY_NAME", query.name());
      environment.put(prefix + "SELF_NAME", self.get());
    }
    environment.put("GOSSIP_QUERY_FROM", Printable.of(query.from()));
    return environment;
  }
}

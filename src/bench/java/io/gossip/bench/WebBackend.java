package io.gossip.bench;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.ExtendedMapEntry;
import com.hazelcast.map.IMap;
import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.SharedData;
import io.vertx.ext.web.sstore.ClusteredSessionStore;
import io.vertx.ext.web.sstore.SessionStore;
import io.vertx.ext.web.sstore.redis.RedisSessionStore;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Redis;
import io.vertx.redis.client.RedisOptions;
import io.vertx.redis.client.Request;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a process of {@link WebBench} uses its system.
 *
 * @param connect is called in each verticle instance
 */
@NullMarked
record WebBackend(Vertx vertx, Supplier<Future<Calls>> connect) {
  private static final long WINDOW_MILLIS = 60_000;

  private static final String REDIS_INCREMENT =
      "local n = redis.call('INCR', KEYS[1]) if n == 1 then redis.call('PEXPIRE', KEYS[1], ARGV[1]) end return n";

  /** The calls of one verticle instance. */
  record Calls(
      Supplier<SessionStore> sessions,
      Function<String, Future<Long>> increment,
      SharedData locks) {}

  static WebBackend gossip(int number, List<Integer> ports) {
    Vertx vertx = Vertx.vertx();
    var options = new GossipVariant("gossip", false, false).options(number, ports);
    Gossip gossip = Gossip.start(vertx, options.toJson()).await();
    // No method reference, which a baseline without these calls could not link.
    Calls calls =
        new Calls(
            () -> gossip.sessionStore(),
            name -> gossip.increment(name, WINDOW_MILLIS),
            gossip.sharedData());
    return new WebBackend(vertx, () -> Future.succeededFuture(calls));
  }

  static WebBackend hazelcast(int number, List<Integer> ports) {
    var manager = (HazelcastClusterManager) new HazelcastKind().manager(number, ports);
    VertxOptions options = new VertxOptions();
    options.getEventBusOptions().setHost("127.0.0.1");
    Vertx vertx =
        Vertx.builder().with(options).withClusterManager(manager).buildClustered().await();
    IMap<String, Long> windows = manager.getHazelcastInstance().getMap("windows");
    Calls calls =
        new Calls(
            () -> ClusteredSessionStore.create(vertx),
            name ->
                Future.fromCompletionStage(
                    windows.submitToKey(name, new Increment()), vertx.getOrCreateContext()),
            vertx.sharedData());
    return new WebBackend(vertx, () -> Future.succeededFuture(calls));
  }

  private static final class Increment implements EntryProcessor<String, Long, Long> {
    private static final long serialVersionUID = 1;

    @Override
    public Long process(Map.Entry<String, Long> window) {
      var entry = (ExtendedMapEntry<String, Long>) window;
      @Nullable Long count = entry.getValue();
      if (count == null) {
        entry.setValue(1L, WINDOW_MILLIS, TimeUnit.MILLISECONDS);
      } else {
        entry.setValueWithoutChangingExpiryTime(count + 1);
      }
      return entry.getValue();
    }
  }

  /** The increments of a verticle instance are pipelined on one connection. */
  static WebBackend redis(int port) {
    Vertx vertx = Vertx.vertx();
    RedisOptions options =
        new RedisOptions()
            .setConnectionString("redis://127.0.0.1:" + port)
            .setMaxPoolSize(16)
            .setMaxPoolWaiting(10_000);
    Request load = Request.cmd(Command.SCRIPT, "LOAD", REDIS_INCREMENT);
    String script = Redis.createClient(vertx, options).send(load).await().toString();
    return new WebBackend(
        vertx,
        () -> {
          Redis redis = Redis.createClient(vertx, options);
          return redis
              .connect()
              .map(
                  connection ->
                      new Calls(
                          () -> RedisSessionStore.create(vertx, redis),
                          name ->
                              connection
                                  .send(
                                      Request.cmd(Command.EVALSHA, script, 1, name, WINDOW_MILLIS))
                                  .map(count -> count.toLong()),
                          vertx.sharedData()));
        });
  }
}

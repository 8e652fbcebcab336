package io.gossip.bench.keyed;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.typesafe.config.ConfigFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.UntypedAbstractActor;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.cluster.sharding.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.pattern.Patterns;

/**
 * The counters as entities of Pekko Cluster Sharding. All settings are the defaults, except that
 * the split brain resolver is enabled: without it, the entities of a killed member never return.
 */
final class PekkoCounters implements Counters {
  private static final String TYPE = "counters";
  private static final String ROLE = "server";
  private static final int SHARDS = 100;
  private static final String CONFIG =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
      pekko.cluster.seed-nodes = ["pekko://bench@127.0.0.1:%d"]
      pekko.cluster.roles = [%s]
      pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      """;

  private final ActorRef region;

  /** Pekko registers its own shutdown hook, which hands over the shards and leaves. */
  PekkoCounters(MemberSetup setup, CounterStore store) throws Exception {
    String config = CONFIG.formatted(setup.port(), setup.seedPort(), setup.serves() ? ROLE : "");
    ActorSystem system =
        ActorSystem.create(
            "bench", ConfigFactory.parseString(config).withFallback(ConfigFactory.load()));
    ShardRegion.MessageExtractor keys =
        new ShardRegion.HashCodeMessageExtractor(SHARDS) {
          @Override
          public String entityId(Object message) {
            return Integer.toString(ByteBuffer.wrap((byte[]) message).getInt());
          }
        };
    ClusterSharding sharding = ClusterSharding.get(system);
    int server = setup.number();
    region =
        setup.serves()
            ? sharding.start(
                TYPE,
                Props.create(Counter.class, () -> new Counter(server, store)),
                ClusterShardingSettings.create(system).withRole(ROLE),
                keys)
            : sharding.startProxy(TYPE, Optional.of(ROLE), keys);
    CompletableFuture<Boolean> up = new CompletableFuture<>();
    Cluster.get(system).registerOnMemberUp(() -> up.complete(true));
    up.get(120, SECONDS);
  }

  private static final class Counter extends UntypedAbstractActor {
    private final int server;
    private final CounterStore store;
    private long value;

    Counter(int server, CounterStore store) {
      this.server = server;
      this.store = store;
      value = store.load(getSelf().path().name());
    }

    @Override
    public void onReceive(Object request) {
      value += ByteBuffer.wrap((byte[]) request).getInt(Integer.BYTES);
      getSender().tell(new Response(value, server).encode(), ActorRef.noSender());
    }

    @Override
    public void postStop() {
      store.save(getSelf().path().name(), value);
    }
  }

  @Override
  public CompletionStage<Response> add(int key, int increment, int bytes, long timeoutMillis) {
    byte[] request = ByteBuffer.allocate(bytes).putInt(key).putInt(increment).array();
    return Patterns.ask(region, request, Duration.ofMillis(timeoutMillis))
        .thenApply(response -> Response.decode((Long) response));
  }

  /** Shards are placed when they are first used, so all regions must have registered before. */
  @Override
  public void awaitServers(int count) throws Exception {
    while (regions() < count) {
      Thread.sleep(100);
    }
  }

  private int regions() {
    return Patterns.ask(region, ShardRegion.getCurrentRegionsInstance(), Duration.ofSeconds(1))
        .thenApply(response -> ((ShardRegion.CurrentRegions) response).getRegions().size())
        .exceptionally(timeout -> 0)
        .toCompletableFuture()
        .join();
  }
}

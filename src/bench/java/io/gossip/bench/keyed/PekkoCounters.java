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

/** The counters as entities of Pekko Cluster Sharding. The failure detector has its defaults. */
final class PekkoCounters implements Counters {
  private static final String TYPE = "counters";
  private static final String ROLE = "server";
  private static final int SHARDS = 100;

  private final ActorRef region;

  /** Pekko registers its own shutdown hook, which hands over the shards and leaves. */
  PekkoCounters(MemberSetup setup, CounterStore store) throws Exception {
    int version = setup.number() > Run.SERVERS ? 2 : 1;
    String config =
        """
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
      pekko.cluster.seed-nodes = ["pekko://bench@127.0.0.1:%d"]
      pekko.cluster.roles = [%s]
      pekko.cluster.downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      # Members that start together on few cores can exceed the default of 3 s.
      pekko.remote.artery.bind.bind-timeout = 60s
      # The recommended minimum for five nodes; the default of 20 s suits a hundred.
      pekko.cluster.split-brain-resolver.stable-after = 7s
      # In a rolling update, shards then move only to new servers.
      pekko.cluster.app-version = "%d.0.0"
      pekko.cluster.sharding.least-shard-allocation-strategy.rebalance-absolute-limit = 20
      # Requests for a moving shard wait for these retries.
      pekko.cluster.sharding.retry-interval = 200ms
      pekko.cluster.singleton.hand-over-retry-interval = 200ms
      # Fewer threads and hand-offs, because all members share the cores.
      pekko.remote.artery.advanced.inbound-lanes = 1
      pekko.actor.default-dispatcher.fork-join-executor.parallelism-min = 2
      """
            .formatted(setup.port(), setup.seedPort(), setup.serves() ? ROLE : "", version);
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
    // Scala runs thenApply on the default executor, which starts a thread per call on two cores.
    return Patterns.ask(region, request, Duration.ofMillis(timeoutMillis))
        .thenApplyAsync(response -> Response.decode((Long) response), Runnable::run);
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

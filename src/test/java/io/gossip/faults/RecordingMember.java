package io.gossip.faults;

import io.gossip.client.GossipClient;
import io.gossip.client.KeyedContext;
import io.gossip.client.KeyedInstance;
import io.gossip.client.KeyedOptions;
import io.gossip.client.KeyedRequest;
import io.gossip.client.ReleaseReason;
import io.gossip.client.SingletonOptions;
import io.gossip.harness.Application;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * A process with a keyed service and a singleton that prints what they do. Its arguments are the
 * gossip options and the features. Each key is a file with the IDs of its updates.
 */
public final class RecordingMember {
  static final int WEB_PORT = 8081;
  static final int KEYS = 20;
  static final String STORE = "keys";

  enum Feature {
    CLUSTERED,
    DURABLE,
    EXCLUSIVE,
    PEER_STORE,
    PERIODIC_SAVES,
    /** The cluster manager reads its options from the class path. */
    CONFIGURATION_FILE
  }

  private final Vertx vertx;
  private final GossipClient client;
  private final List<Feature> features;
  private final List<Future<?>> traffic = new ArrayList<>();
  private long trafficTimer = -1;

  private RecordingMember(Vertx vertx, List<Feature> features) {
    this.vertx = vertx;
    this.client = GossipClient.create(vertx);
    this.features = features;
  }

  public static void main(String[] arguments) {
    GossipOptions gossip = new GossipOptions(new JsonObject(arguments[0]));
    List<Feature> features = Stream.of(arguments).skip(1).map(Feature::valueOf).toList();
    print("starting", "");
    if (features.contains(Feature.CLUSTERED)) {
      GossipClusterOptions options =
          new GossipClusterOptions()
              .setGossip(gossip)
              .setSharedData("memory")
              .setExpectNodes(1)
              .setWeb(new WebOptions().setHost("0.0.0.0").setPort(WEB_PORT));
      if (features.contains(Feature.DURABLE)) {
        options.setSharedData("disk").setDataDirectory(gossip.getName() + "-data");
      }
      Application.run(
          features.contains(Feature.CONFIGURATION_FILE)
              ? new GossipClusterManager()
              : new GossipClusterManager(options),
          new VertxOptions(),
          vertx -> new RecordingMember(vertx, features).run());
    } else {
      runPeer(gossip, features);
    }
  }

  private static void runPeer(GossipOptions gossip, List<Feature> features) {
    try {
      Vertx vertx = Vertx.vertx();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
      if (features.contains(Feature.PEER_STORE)) {
        StorageOptions storage = new StorageOptions().setFile(gossip.getName() + ".db");
        vertx.deployVerticle(new StorageVerticle(storage)).await();
      }
      vertx.deployVerticle(new GossipVerticle(gossip)).await();
      new RecordingMember(vertx, features).run();
    } catch (Exception e) {
      LoggerFactory.getLogger(RecordingMember.class).error("The member failed", e);
    }
    Runtime.getRuntime().halt(1);
  }

  /** The processes of a Linux machine share {@link System#nanoTime}. */
  static long now() {
    return System.nanoTime() / 1_000_000;
  }

  private static void print(String kind, String detail) {
    System.out.println(JsonArray.of(now(), kind, detail));
  }

  private void run() {
    print("started", "");
    client.onMembers(event -> print(event.member().state().name(), event.member().name()));
    SingletonOptions singleton = new SingletonOptions().setExclusive(vertx.isClustered());
    KeyedOptions options = new KeyedOptions().setExclusive(features.contains(Feature.EXCLUSIVE));
    vertx.deployVerticle(context -> client.singleton("job", Job::new, singleton));
    vertx
        .deployVerticle(context -> client.keyed("lists").serve(options, this::load))
        .onSuccess(id -> print("serving", ""));
    Application.serve(
        vertx.getOrCreateContext(),
        (command, arguments) ->
            execute(command, arguments)
                .onComplete(
                    result -> print(command, String.valueOf(result)),
                    cause -> print(command, cause.toString())));
  }

  private Future<?> execute(String command, JsonArray arguments) {
    return switch (command) {
      case "alive" ->
          client
              .members()
              .map(
                  all ->
                      all.members().stream()
                          .filter(each -> each.state() == MemberState.ALIVE)
                          .count());
      case "update" ->
          Future.join(IntStream.range(0, arguments.getInteger(0)).mapToObj(this::update).toList())
              .map(true);
      case "start-traffic" -> {
        trafficTimer = vertx.setPeriodic(50, due -> traffic.add(update(traffic.size() % KEYS)));
        yield Future.succeededFuture();
      }
      case "stop-traffic" -> {
        vertx.cancelTimer(trafficTimer);
        yield Future.join(traffic).map(true);
      }
      case "ready" -> GossipClusterManager.of(vertx).ready();
      case "count" -> vertx.sharedData().getCounter("n").compose(Counter::incrementAndGet);
      case "lock" -> vertx.sharedData().getLockWithTimeout("lock", arguments.getLong(0)).map(true);
      case "put" -> map().compose(map -> map.put(arguments.getString(0), "")).map(true);
      case "keys" -> map().compose(AsyncMap::keys).map(keys -> new JsonArray(List.copyOf(keys)));
      default -> throw new IllegalArgumentException("Unknown command " + command);
    };
  }

  private Future<AsyncMap<String, String>> map() {
    return vertx.sharedData().getAsyncMap("map");
  }

  private Future<?> update(int key) {
    String id = UUID.randomUUID().toString();
    return client
        .keyed("lists")
        .request("k" + key, id, new DeliveryOptions().setSendTimeout(60_000))
        .onSuccess(reply -> print("acknowledged", id));
  }

  private Future<KeyedInstance> load(KeyedContext key) {
    print("loaded", key.key());
    try {
      if (features.contains(Feature.EXCLUSIVE)) {
        fence(key);
      }
      Path file = Path.of(STORE, key.key());
      Updates updates =
          new Updates(file, Files.exists(file) ? Files.readAllLines(file) : List.of());
      if (features.contains(Feature.PERIODIC_SAVES)) {
        key.setPeriodic(1_000, updates::save);
      }
      return Future.succeededFuture(updates);
    } catch (IOException e) {
      return Future.failedFuture(e);
    }
  }

  private static void fence(KeyedContext key) throws IOException {
    Path file = Path.of(key.key() + ".token");
    if (Files.exists(file) && Long.parseLong(Files.readString(file).strip()) > key.token()) {
      throw new IOException("The store has a higher token for " + key.key());
    }
    replace(file, List.of(Long.toString(key.token())));
  }

  /** Other processes never see a part of the content. */
  static void replace(Path file, List<String> lines) throws IOException {
    Path next = file.resolveSibling(UUID.randomUUID().toString());
    Files.move(Files.write(next, lines), file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static final class Updates implements KeyedInstance {
    private final Path file;
    private final List<String> ids;

    Updates(Path file, List<String> stored) {
      this.file = file;
      this.ids = new ArrayList<>(stored);
    }

    @Override
    public Future<?> handle(KeyedRequest request) {
      ids.add(request.body());
      return Future.succeededFuture();
    }

    @Override
    public Future<?> release(ReleaseReason reason) {
      return reason == ReleaseReason.SUPERSEDED ? Future.succeededFuture() : save();
    }

    Future<?> save() {
      try {
        replace(file, ids);
        return Future.succeededFuture();
      } catch (IOException e) {
        return Future.failedFuture(e);
      }
    }
  }

  private static final class Job extends VerticleBase {
    @Override
    public Future<?> start() {
      print("job-started", "");
      return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
      print("job-stopped", "");
      return Future.succeededFuture();
    }
  }
}

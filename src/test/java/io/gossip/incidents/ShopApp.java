package io.gossip.incidents;

import io.gossip.bus.internal.DirectRequest;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyOwnership;
import io.gossip.client.KeyedInstance;
import io.gossip.client.KeyedService;
import io.gossip.client.Registration;
import io.gossip.harness.Application;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A clustered node that runs the service of each {@link Outage}, with default options. The first
 * node is also their client. A node prints the outage's name whenever its service has worked, and
 * takes the commands {@code break OUTAGE} and {@code repair OUTAGE} from its input.
 */
public final class ShopApp extends VerticleBase {
  static final String FIRST = "shop-1";
  static final String SECOND = "shop-2";

  /** A keyed service and a direct request whose handlers reject every call on purpose. */
  static final List<String> REJECTING = List.of("payments", "coupons");

  /** Printed when a call has received the handler's own error. */
  enum Rejection {
    KEYED_REJECTION,
    DIRECT_REJECTION
  }

  private static final Logger LOG = LoggerFactory.getLogger(ShopApp.class);
  private static final long ROUND_MILLIS = 500;
  private static final long TIMEOUT_MILLIS = DirectRequest.DEFAULT_TIMEOUT_MILLIS;

  /** Enough for both servers to own some. */
  private static final int KEYS = 8;

  private final String name;
  private final Set<Outage> broken = ConcurrentHashMap.newKeySet();
  private final Map<Outage, Future<? extends Registration>> offered = new EnumMap<>(Outage.class);
  private long newKeys;

  private ShopApp(String name) {
    this.name = name;
  }

  /** Takes the cluster options as JSON. */
  public static void main(String[] args) {
    GossipClusterOptions options =
        new GossipClusterOptions(new JsonObject(args[0])).setSharedData("memory").setExpectNodes(1);
    Application.run(
        new GossipClusterManager(options),
        // With few event loops, the blocked verticle would share one with the other services.
        new VertxOptions().setEventLoopPoolSize(32),
        vertx -> {
          ShopApp app = new ShopApp(options.getGossip().getName());
          vertx.deployVerticle(app).await();
          Application.serve(
              app.context,
              (command, outage) -> {
                app.execute(command.equals("break"), Outage.valueOf(outage.getString(0)));
                return done();
              });
        });
  }

  @Override
  public Future<?> start() {
    for (Outage outage : Outage.values()) {
      offered.put(outage, offer(outage));
    }
    gossip().onQuery(REJECTING.get(1), request -> reject());
    return Future.all(List.copyOf(offered.values()))
        .compose(all -> serve(REJECTING.get(0), ShopApp::done, ShopApp::reject, ShopApp::done))
        .onSuccess(serving -> startClients());
  }

  private GossipClient gossip() {
    return GossipClient.create(vertx);
  }

  private Future<? extends Registration> offer(Outage outage) {
    String service = outage.service;
    Supplier<Future<Bytes>> store = () -> broken.contains(outage) ? refused() : done();
    Supplier<Future<Bytes>> hanging =
        () -> broken.contains(outage) ? Promise.<Bytes>promise().future() : done();
    return switch (outage) {
      case FAILING_LOADS -> serve(service, store, ShopApp::done, ShopApp::done);
      case FAILING_HANDLERS -> serve(service, ShopApp::done, store, ShopApp::done);
      case FAILING_TIMERS ->
          gossip()
              .keyed(service)
              .<KeyedInstance>serve(
                  key -> {
                    key.setPeriodic(
                        ROUND_MILLIS,
                        () -> store.get().onSuccess(saved -> System.out.println(outage)));
                    return Future.succeededFuture(request -> Future.succeededFuture("done"));
                  });
      case NO_SERVER -> serve(service, ShopApp::done, ShopApp::done, ShopApp::done);
      case HANGING_RELEASES -> serve(service, ShopApp::done, ShopApp::done, hanging);
      case FAILING_SINGLETON ->
          gossip().singleton(service, () -> own -> store.get().onSuccess(up -> work(outage)));
      case FAILING_REQUESTS ->
          Future.succeededFuture(gossip().onQuery(service, request -> store.get()));
      case HANGING_REQUESTS, UNHANDLED_REQUESTS ->
          Future.succeededFuture(gossip().onQuery(service, request -> hanging.get()));
      case BLOCKED_LOOP ->
          vertx
              .deployVerticle(own -> serveAndBlock(outage))
              .map(id -> (Registration) () -> vertx.undeploy(id));
    };
  }

  private Future<Registration> serve(
      String service,
      Supplier<Future<Bytes>> load,
      Supplier<Future<Bytes>> handle,
      Supplier<Future<Bytes>> release) {
    KeyedService keyed = gossip().keyed(service);
    return keyed.serve(
        key -> load.get(),
        (state, request) -> handle.get().map("done"),
        (key, state) -> release.get());
  }

  private Future<Registration> serveAndBlock(Outage outage) {
    vertx.setPeriodic(
        100,
        due -> {
          while (name.equals(SECOND) && broken.contains(outage)) {
            LockSupport.parkNanos(50_000_000);
          }
        });
    return serve(outage.service, ShopApp::done, ShopApp::done, ShopApp::done);
  }

  /** The timer ends with the singleton that starts it. */
  private void work(Outage outage) {
    vertx.setPeriodic(ROUND_MILLIS, due -> System.out.println(outage));
  }

  private static Future<Bytes> done() {
    return Future.succeededFuture(Bytes.EMPTY);
  }

  private static Future<Bytes> refused() {
    return Future.failedFuture(new IOException("Connection refused: db:5432"));
  }

  private static Future<Bytes> reject() {
    return Future.failedFuture(new ReplyException(ReplyFailure.RECIPIENT_FAILURE, 402, "declined"));
  }

  private void execute(boolean breaks, Outage outage) {
    if (breaks) {
      broken.add(outage);
    } else {
      broken.remove(outage);
    }
    boolean withdrawn =
        outage == Outage.NO_SERVER
            || outage == Outage.UNHANDLED_REQUESTS
            || (outage == Outage.HANGING_RELEASES && name.equals(SECOND));
    if (breaks && outage == Outage.FAILING_SINGLETON) {
      offered.put(outage, withdraw(outage).compose(closed -> offer(outage)));
    } else if (withdrawn && breaks) {
      withdraw(outage).onFailure(cause -> LOG.error("Cannot withdraw {}", outage, cause));
    } else if (withdrawn) {
      offered.put(
          outage,
          withdraw(outage)
              .transform(closed -> outage == Outage.HANGING_RELEASES ? drainAgain(outage) : done())
              .compose(ready -> offer(outage)));
    }
  }

  /** Only a release that succeeds shows the repair; otherwise the finding lasts another minute. */
  private Future<Bytes> drainAgain(Outage outage) {
    Promise<Void> used = Promise.promise();
    Supplier<Future<Bytes>> handle = () -> done().onSuccess(handled -> used.tryComplete());
    return serve(outage.service, ShopApp::done, handle, ShopApp::done)
        .compose(server -> used.future().compose(active -> server.close()))
        .map(Bytes.EMPTY);
  }

  private Future<Void> withdraw(Outage outage) {
    return offered.get(outage).compose(Registration::close);
  }

  private void startClients() {
    if (!name.equals(FIRST)) {
      return;
    }
    KeyOwnership owners = gossip().group("role", "shop").ownership();
    for (Outage outage : Outage.values()) {
      String service = outage.service;
      switch (outage) {
        case FAILING_LOADS -> repeat(outage, key -> keyed(service, key + "-" + newKeys++));
        case FAILING_HANDLERS, NO_SERVER, HANGING_RELEASES, BLOCKED_LOOP ->
            repeat(outage, key -> keyed(service, key));
        case FAILING_TIMERS -> vertx.setPeriodic(ROUND_MILLIS, due -> keyed(service, "draft"));
        case FAILING_REQUESTS, HANGING_REQUESTS -> repeat(outage, key -> direct(service));
        case UNHANDLED_REQUESTS ->
            repeat(outage, key -> owners.request(key, service, JsonObject.of()));
        case FAILING_SINGLETON -> {}
      }
    }
    repeat(Rejection.KEYED_REJECTION, key -> rejected(keyed(REJECTING.get(0), key)));
    repeat(Rejection.DIRECT_REJECTION, key -> rejected(direct(REJECTING.get(1))));
  }

  private Future<?> keyed(String service, String key) {
    DeliveryOptions options = new DeliveryOptions().setSendTimeout(TIMEOUT_MILLIS);
    return gossip().keyed(service).request(key, "item", options);
  }

  private Future<?> direct(String request) {
    return gossip().request(SECOND, request, Buffer.buffer(), TIMEOUT_MILLIS);
  }

  private static Future<?> rejected(Future<?> call) {
    return call.transform(
        result ->
            result.cause() instanceof ReplyException failure && failure.failureCode() == 402
                ? done()
                : Future.failedFuture("not rejected: " + result));
  }

  /** A round has worked if the calls for all keys have succeeded. */
  private void repeat(Enum<?> what, Function<String, Future<?>> call) {
    vertx.setPeriodic(
        ROUND_MILLIS,
        due ->
            Future.all(IntStream.range(0, KEYS).mapToObj(i -> call.apply("key-" + i)).toList())
                .onSuccess(all -> System.out.println(what))
                .onFailure(cause -> LOG.info("{} failed: {}", what, cause.toString())));
  }
}

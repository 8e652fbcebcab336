package examples;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.app.Gossip;
import io.gossip.client.GossipClient;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.integration.cluster.Managers;
import io.gossip.node.GossipOptions;
import io.gossip.node.Waiting;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Three real members on loopback, each in its own Vert.x, that run recipes in four instances. */
@NullMarked
final class ThreeMembers implements AutoCloseable {
  static final int INSTANCES = 4;
  static final int ALL_INSTANCES = 3 * INSTANCES;

  private final List<Vertx> members = new ArrayList<>();

  /** Starts members named {@code web-0} to {@code web-2}, with the tag {@code role=web}. */
  void start() throws Exception {
    start(new GossipClusterOptions());
  }

  /** Like {@link #start()}, with the shared data that keyed services and singletons need. */
  void startWithSharedData() throws Exception {
    start(new GossipClusterOptions().setSharedData("memory").setExpectNodes(3));
  }

  private void start(GossipClusterOptions all) throws Exception {
    GossipOptions options = options();
    for (int i = 0; i < 3; i++) {
      members.add(Vertx.vertx());
      Gossip gossip = await(Gossip.start(vertx(i), all.setGossip(options.setName("web-" + i))));
      options.setSeeds(List.of(await(gossip.client().self()).address().toString()));
    }
    awaitCluster();
  }

  /** Starts members that the cluster manager runs. */
  void startClustered() throws Exception {
    Managers managers = new Managers();
    for (int i = 0; i < 3; i++) {
      VertxOptions vertxOptions =
          new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1"));
      members.add(
          within(
              60,
              Vertx.builder()
                  .with(vertxOptions)
                  .withClusterManager(managers.next())
                  .buildClustered()));
    }
    awaitCluster();
  }

  private void awaitCluster() throws Exception {
    for (Vertx vertx : members) {
      Waiting.until(
          vertx, 30, GossipClient.create(vertx)::members, list -> list.members().size() == 3);
    }
  }

  /** Stops {@code web-2}, and starts it again without any verticle. */
  void restartLast() throws Exception {
    within(60, members.set(2, Vertx.vertx()).close());
    String seed = await(GossipClient.create(vertx(0)).self()).address().toString();
    await(Gossip.start(vertx(2), null, options().setName("web-2").setSeeds(List.of(seed)), null));
  }

  private static GossipOptions options() {
    return new GossipOptions().setHost("127.0.0.1").setPort(0).setTags(Map.of("role", "web"));
  }

  Vertx vertx(int member) {
    return members.get(member);
  }

  List<Vertx> all() {
    return List.copyOf(members);
  }

  /**
   * Runs a recipe after {@code Gossip.start} in each instance, and returns the results by member.
   */
  <T> List<T> run(BiFunction<Vertx, GossipClient, Future<T>> recipe) throws TimeoutException {
    List<T> results = new CopyOnWriteArrayList<>();
    deploy(
        () ->
            context ->
                Gossip.start(context.owner())
                    .compose(gossip -> recipe.apply(context.owner(), gossip.client()))
                    .map(results::add));
    assertThat(results).hasSize(ALL_INSTANCES);
    return results;
  }

  /** Like {@link #run}, for a recipe without a result. */
  void register(Consumer<Vertx> recipe) throws TimeoutException {
    run(
        (vertx, client) -> {
          recipe.accept(vertx);
          return Future.succeededFuture();
        });
  }

  void deploy(Supplier<Deployable> verticle) throws TimeoutException {
    for (Vertx vertx : members) {
      within(60, vertx.deployVerticle(verticle, new DeploymentOptions().setInstances(INSTANCES)));
    }
  }

  /** Waits until every member has the state and the tags of the others. */
  void awaitReplication() throws TimeoutException {
    for (Vertx vertx : members) {
      assertThat(await(GossipClient.create(vertx).everywhere(15_000))).isEmpty();
    }
  }

  @Override
  public void close() throws TimeoutException {
    within(60, Future.join(members.stream().map(Vertx::close).toList()));
  }
}

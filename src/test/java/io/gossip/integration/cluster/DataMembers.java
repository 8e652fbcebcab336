package io.gossip.integration.cluster;

import static io.gossip.Futures.within;

import io.gossip.app.Gossip;
import io.gossip.config.member.ConfigFile;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.SharedData;
import io.vertx.core.spi.cluster.ClusterManager;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.rules.ExternalResource;

/** The members of one test that only call {@code Gossip.start}, each in its own Vert.x instance. */
final class DataMembers extends ExternalResource implements AutoCloseable {
  record Member(Vertx vertx, Gossip gossip) {
    SharedData data() {
      return gossip.sharedData();
    }

    long increment() throws TimeoutException {
      return within(30, data().getCounter("c").compose(counter -> counter.incrementAndGet()));
    }

    JsonObject stats() throws TimeoutException {
      return within(30, gossip.client().stats());
    }

    void close() throws TimeoutException {
      within(40, vertx.close());
    }
  }

  final Managers managers = new Managers();
  private final List<Vertx> instances = new ArrayList<>();

  Vertx vertx() {
    Vertx vertx = Vertx.vertx();
    instances.add(vertx);
    return vertx;
  }

  GossipClusterOptions inMemory(int expectNodes) {
    return managers.options().setExpectNodes(expectNodes);
  }

  Member start(GossipClusterOptions options) throws TimeoutException {
    return start(vertx(), options);
  }

  Member start(Vertx vertx, GossipClusterOptions options) throws TimeoutException {
    return new Member(vertx, within(70, Gossip.start(vertx, options.toJson())));
  }

  /** A member with an agreement takes its options only from the file. */
  Member start(Vertx vertx, GossipClusterOptions options, Supplier<Agreement> agreement)
      throws IOException, TimeoutException {
    Path file = Files.createTempFile("member", ".json");
    try {
      JsonObject json = JsonObject.of("gossip", options.getGossip().toJson());
      Files.writeString(file, json.put("joinMillis", options.getJoinMillis()).encode());
      System.setProperty(ConfigFile.PROPERTY, file.toString());
      return new Member(vertx, within(70, Gossip.start(vertx, agreement)));
    } finally {
      System.clearProperty(ConfigFile.PROPERTY);
      Files.delete(file);
    }
  }

  Vertx startManager(GossipClusterManager manager) throws TimeoutException {
    Vertx vertx = within(70, Managers.start(manager, new VertxOptions()));
    instances.add(vertx);
    return vertx;
  }

  /**
   * Starts members for Vert.x's own tests, which reach shared data only through a Vert.x instance.
   *
   * @param agreement {@code null} for Raft
   */
  Vertx[] forVertxTests(int count, @Nullable Supplier<Agreement> agreement) {
    Vertx[] nodes = new Vertx[count];
    try {
      for (int i = 0; i < count; i++) {
        nodes[i] =
            new Facade(
                agreement == null
                    ? start(inMemory(count))
                    : start(vertx(), managers.withoutRaft(), agreement));
      }
    } catch (IOException | TimeoutException e) {
      throw new AssertionError(e);
    }
    return nodes;
  }

  private static final class Facade extends VertxWrapper {
    private final Member member;

    Facade(Member member) {
      super((VertxInternal) member.vertx());
      this.member = member;
    }

    @Override
    public SharedData sharedData() {
      return member.data();
    }

    /** The tests call only {@code leave}, to end a node while its Vert.x instance runs. */
    @Override
    @SuppressWarnings("unchecked")
    public ClusterManager clusterManager() {
      return (ClusterManager)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ClusterManager.class},
              (proxy, leave, arguments) ->
                  member.gossip().close().onComplete((Completable<Void>) arguments[0]));
    }
  }

  @Override
  protected void after() {
    close();
  }

  @Override
  public void close() {
    try {
      within(60, Future.join(instances.stream().map(Vertx::close).toList()));
    } catch (TimeoutException e) {
      throw new AssertionError(e);
    }
  }
}

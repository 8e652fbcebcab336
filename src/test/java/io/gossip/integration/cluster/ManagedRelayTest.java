package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Owner;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.config.member.ConfigFile;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.metrics.EventBusMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import io.vertx.launcher.application.HookContext;
import io.vertx.launcher.application.VertxApplication;
import io.vertx.launcher.application.VertxApplicationHooks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A clustered Vert.x instance offers the peer's event bus API without any further setup. */
@Timeout(120)
@OnOldestVertx
class ManagedRelayTest {
  private final Managers managers = new Managers();
  private final List<Vertx> started = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (Vertx vertx : started) {
      await(vertx.close());
    }
  }

  @Test
  void answersARequestSentAsSoonAsVertxIsBuilt() throws Exception {
    assertEquals("node-1", await(start(managers.next()).compose(ManagedRelayTest::ownName)));
    assertEquals(Set.of(), started.get(0).deploymentIDs());
  }

  @Test
  void closesWhileItsConsumersAreBeingRegistered() throws Exception {
    Promise<Vertx> created = Promise.promise();
    Promise<Void> closed = Promise.promise();
    EventBusMetrics<String> closer =
        new EventBusMetrics<>() {
          @Override
          public String handlerRegistered(String address) {
            if (address.equals("gossip.stats")) {
              created.future().compose(Vertx::close).onComplete(closed);
            }
            return address;
          }
        };
    VertxMetrics metrics =
        new VertxMetrics() {
          @Override
          public EventBusMetrics<?> createEventBusMetrics() {
            return closer;
          }
        };
    // A leave that hangs ends only after handoverMillis, so that must exceed the wait below.
    Vertx.builder()
        .withClusterManager(new GossipClusterManager(managers.options().setHandoverMillis(600_000)))
        .withMetrics(options -> metrics)
        .buildClustered()
        .onComplete(created);
    assertDoesNotThrow(() -> closed.future().await(30, TimeUnit.SECONDS));
  }

  @Test
  void answersWhileVerticlesStop() throws Exception {
    Vertx node = await(start(managers.next()));
    Promise<String> name = Promise.promise();
    await(
        node.deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> stop() {
                return ownName(vertx).onComplete(name);
              }
            }));
    await(node.close());
    assertEquals("node-1", await(name.future()));
  }

  @Test
  @Slow
  void deliversEachEventOnceWhenTheApplicationDeploysRelays() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx vertx = await(start(manager));
    String relays =
        await(vertx.deployVerticle(manager::relay, new DeploymentOptions().setInstances(4)));
    BlockingQueue<String> joins = joins(vertx);
    await(start(managers.next()));
    assertEquals("node-2", joins.poll(20, TimeUnit.SECONDS));
    await(vertx.undeploy(relays));
    await(start(managers.next()));
    assertEquals("node-3", joins.poll(20, TimeUnit.SECONDS));
  }

  @Test
  void relaysToAnotherVertxInstanceOnRequest() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx other = Vertx.vertx();
    started.add(other);
    await(start(manager));
    await(other.deployVerticle(manager.relay()));
    assertEquals("node-1", await(ownName(other)));
  }

  @Test
  void refusesAGossipVerticleOnTheManagersPort() throws Exception {
    GossipClusterOptions options = managers.options();
    Vertx vertx = await(start(new GossipClusterManager(options)));
    Exception refusal =
        assertThrows(
            IllegalStateException.class,
            () -> await(vertx.deployVerticle(new GossipVerticle(options.getGossip()))));
    assertTrue(refusal.getMessage().contains("do not deploy GossipVerticle"), refusal.getMessage());
    assertEquals("node-1", await(ownName(vertx)));
  }

  @Test
  @Slow
  void yieldsItsAddressToAGossipVerticleOnAnotherPort() throws Exception {
    Vertx vertx = await(start(managers.next()));
    await(vertx.deployVerticle(new GossipVerticle(managers.options().getGossip())));
    for (int request = 0; request < 4; request++) {
      assertEquals("node-2", await(ownName(vertx)));
    }
  }

  @Test
  @Slow
  void theLauncherGetsEventsStoreAndDashboardFromTheFile(@TempDir Path folder) throws Exception {
    int webPort = LoopbackPorts.next();
    JsonObject config =
        new JsonObject()
            .put("gossip", managers.options().getGossip().setStorage(true).toJson())
            .put("storage", new JsonObject().put("file", folder.resolve("gossip.db").toString()))
            .put("sharedData", "off")
            .put("web", new JsonObject().put("port", webPort));
    Vertx vertx = launch(Files.writeString(folder.resolve("vertx-gossip.json"), config.encode()));
    BlockingQueue<String> joins = joins(vertx);
    await(start(managers.next()));
    assertEquals("node-2", joins.poll(20, TimeUnit.SECONDS));

    HttpClient http = vertx.createHttpClient();
    for (String path : List.of("/api/v1/members", "/api/v1/film")) {
      Waiting.until(
          vertx,
          30,
          () ->
              Owner.body(http, "http://127.0.0.1:" + webPort + path)
                  .map(Object::toString)
                  .otherwise(Throwable::toString),
          body -> body.contains("\"node-2\""));
    }
    assertTrue(Files.size(folder.resolve("gossip.db")) > 0);
  }

  private Vertx launch(Path config) {
    String[] arguments = {MainVerticle.class.getName(), "-cluster", "-cluster-host", "127.0.0.1"};
    VertxApplicationHooks hooks =
        new VertxApplicationHooks() {
          @Override
          public void afterVertxStarted(HookContext context) {
            started.add(context.vertx());
          }
        };
    System.setProperty(ConfigFile.PROPERTY, config.toString());
    try {
      assertEquals(0, new VertxApplication(arguments, hooks, true, false) {}.launch());
    } finally {
      System.clearProperty(ConfigFile.PROPERTY);
    }
    return started.get(0);
  }

  /** Starts only if the peer answers. */
  public static final class MainVerticle extends VerticleBase {
    @Override
    public Future<?> start() {
      return ownName(vertx);
    }
  }

  private Future<Vertx> start(GossipClusterManager manager) {
    return Managers.start(manager, new VertxOptions())
        .andThen(
            (vertx, cause) -> {
              if (cause == null) {
                started.add(vertx);
              }
            });
  }

  private static Future<String> ownName(Vertx vertx) {
    return GossipClient.create(vertx).self().map(member -> member.name());
  }

  private static BlockingQueue<String> joins(Vertx vertx) {
    BlockingQueue<String> names = new LinkedBlockingQueue<>();
    vertx
        .eventBus()
        .<JsonObject>localConsumer(
            "gossip.members",
            message -> {
              if (message.body().getString("type").equals("member-join")) {
                names.add(message.body().getJsonObject("member").getString("name"));
              }
            });
    return names;
  }
}

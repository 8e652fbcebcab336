package io.gossip.isolation;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.integration.cluster.GossipClusterManager;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.spi.ExecutorServiceFactory;
import io.vertx.core.spi.VerticleFactory;
import io.vertx.core.spi.VertxServiceProvider;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library's own Vert.x instances in an application that has service providers. */
@OnOldestVertx
class PrivateVertxTest {
  private static final List<Class<?>> SERVICES =
      List.of(VertxServiceProvider.class, VerticleFactory.class);
  private static final AtomicInteger LOADED = new AtomicInteger();
  private static volatile ExecutorService executor;

  private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();
  private final List<Vertx> running = new ArrayList<>();
  private URLClassLoader application;

  @TempDir private Path directory;

  /** Supplies the application's one executor for all worker pools. */
  public static final class Provider implements ExecutorServiceFactory, VerticleFactory {
    public Provider() {
      LOADED.incrementAndGet();
    }

    @Override
    public ExecutorService createExecutor(ThreadFactory threads, Integer least, Integer most) {
      return executor;
    }

    @Override
    public String prefix() {
      return "application";
    }
  }

  @BeforeEach
  void installProvider() throws Exception {
    LOADED.set(0);
    executor = Executors.newCachedThreadPool();
    Path services = Files.createDirectories(directory.resolve("META-INF/services"));
    for (Class<?> service : SERVICES) {
      Files.writeString(services.resolve(service.getName()), Provider.class.getName());
    }
    Thread thread = Thread.currentThread();
    application =
        new URLClassLoader(new URL[] {directory.toUri().toURL()}, thread.getContextClassLoader());
    thread.setContextClassLoader(application);
  }

  @AfterEach
  void stop() throws Exception {
    Thread.currentThread().setContextClassLoader(application.getParent());
    for (Vertx vertx : running) {
      within(60, vertx.close());
    }
    executor.shutdown();
    application.close();
  }

  @Test
  void anInstanceLoadsNoProviderAndNamesItsThreads() throws Exception {
    Vertx vertx = PrivateVertx.create("test", new VertxOptions().setEventLoopPoolSize(1), null);
    running.add(vertx);
    assertThat(LOADED).hasValue(0);
    assertThat(within(60, vertx.executeBlocking(() -> Thread.currentThread().getName())))
        .isEqualTo("gossip-test-worker-thread-0");
  }

  @Slow
  @Test
  void undeployingTheStoreLeavesTheApplicationsExecutorRunning() throws Exception {
    Vertx vertx = Vertx.vertx();
    running.add(vertx);
    StorageOptions storage = new StorageOptions().setFile(directory.resolve("a.db").toString());
    String store = within(60, vertx.deployVerticle(new StorageVerticle(storage)));
    String peer =
        within(
            60,
            vertx.deployVerticle(new GossipVerticle(LoopbackPeers.options("a").setStorage(true))));
    within(60, GossipClient.create(vertx).state().set("k", 1));
    List<String> threads = newThreads();
    within(60, vertx.undeploy(peer));
    within(60, vertx.undeploy(store));

    assertThat(executor.isShutdown()).isFalse();
    assertThat(LOADED).as("once for the application").hasValue(SERVICES.size());
    assertThat(threads)
        .contains("gossip-sqlite-eventloop-thread-0", "gossip-sqlite-worker-thread-0");
  }

  @Slow
  @Test
  void aClusteredNodeLoadsProvidersOnlyForTheApplication() throws Exception {
    GossipClusterManager manager =
        new GossipClusterManager(
            new GossipClusterOptions()
                .setSharedData("memory")
                .setExpectNodes(1)
                .setGossip(LoopbackPeers.options("a")));
    running.add(within(60, Vertx.builder().withClusterManager(manager).buildClustered()));

    assertThat(LOADED).hasValue(SERVICES.size());
    assertThat(newThreads())
        .contains("gossip-peer-eventloop-thread-0", "gossip-peer-acceptor-thread-0");
  }

  private List<String> newThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !earlierThreads.contains(thread))
        .map(Thread::getName)
        .toList();
  }
}

package io.gossip.isolation;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LocalHttp;
import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The three verticles in an application that has one event loop and no free worker. */
@OnOldestVertx
class BusyThreadsTest {
  private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final CountDownLatch released = new CountDownLatch(1);
  private final Deque<String> deployments = new ArrayDeque<>();
  private final GossipClient client = GossipClient.create(vertx);
  private int port;

  @TempDir private Path directory;

  @AfterEach
  void closeAndCheckThatNoThreadRemains() throws Exception {
    released.countDown();
    vertx.close().await(30, SECONDS);
    Set<Thread> started = new HashSet<>(Thread.getAllStackTraces().keySet());
    started.removeAll(earlierThreads);
    started.removeIf(thread -> !thread.getName().matches("(vert|gossip-).*"));
    for (Thread thread : started) {
      thread.join(10_000);
      assertThat(thread.isAlive()).as(thread.getName()).isFalse();
    }
  }

  @Test
  void stateIsStoredAndMonitoringResponds() throws Exception {
    checkRestart(new DeploymentOptions());
  }

  @Slow
  @ParameterizedTest
  @EnumSource(names = {"WORKER", "VIRTUAL_THREAD"})
  void otherThreadingModelsWorkToo(ThreadingModel model) throws Exception {
    checkRestart(new DeploymentOptions().setThreadingModel(model).setWorkerPoolName("verticles"));
  }

  @Slow
  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void healthReportsAStoreThatHangs(String kind) throws Exception {
    deploy(kind, new DeploymentOptions());
    for (Workers pool : List.of(Workers.STORE, Workers.FILES, Workers.DNS)) {
      for (int i = 0; i < 20; i++) {
        pool.run(vertx, this::block);
      }
    }
    String finding = "the disk has not responded";
    Waiting.until(vertx, 40, () -> get("/api/v1/health"), health -> health.contains(finding));
    checkMonitoring();

    released.countDown();
    Waiting.until(vertx, 40, () -> get("/api/v1/health"), health -> !health.contains(finding));
  }

  private void checkRestart(DeploymentOptions options) throws Exception {
    for (int i = 0; i < VertxOptions.DEFAULT_WORKER_POOL_SIZE; i++) {
      vertx.executeBlocking(this::block, false);
      // The pool of vertx.fileSystem().
      ((VertxInternal) vertx).executeBlockingInternal(this::block);
    }
    deploy("sqlite", options);
    client.state().set("k", 7).await(30, SECONDS);
    checkMonitoring();
    while (!deployments.isEmpty()) {
      vertx.undeploy(deployments.pop()).await(30, SECONDS);
    }
    deploy("sqlite", options);
    assertThat(client.state().get("k").await(30, SECONDS).value().text()).isEqualTo("7");
  }

  private void checkMonitoring() throws Exception {
    assertThat(get("/health/ready").await(30, SECONDS)).contains("UP");
    assertThat(get("/api/v1/health").await(30, SECONDS)).contains("findings");
    assertThat(get("/metrics").await(30, SECONDS)).contains("gossip_up 1");
  }

  private void deploy(String kind, DeploymentOptions options) throws Exception {
    StorageOptions storage =
        new StorageOptions().setKind(kind).setFile(directory.resolve("a.db").toString());
    GossipOptions gossip = new GossipOptions().setName("a").setHost("127.0.0.1").setPort(0);
    WebVerticle web = new WebVerticle(new WebOptions().setPort(0));
    for (var verticle : List.of(new StorageVerticle(storage), new GossipVerticle(gossip), web)) {
      deployments.push(vertx.deployVerticle(verticle, options).await(30, SECONDS));
    }
    port = web.actualPort();
  }

  private Future<String> get(String path) {
    return (path.startsWith("/api/")
            ? LocalHttp.asOwner(vertx, port, path)
            : LocalHttp.body(vertx, port, path))
        .map(Buffer::toString);
  }

  private Void block() throws InterruptedException {
    released.await();
    return null;
  }
}

package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.shareddata.replicated.EngineVersionTest;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Counter;
import java.io.File;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** MicroRaft is optional: its classes must not be needed where its jar is missing. */
@Timeout(60)
@Slow
class WithoutEngineTest {
  private final Managers managers = new Managers();

  @TempDir private Path directory;

  private static Vertx start(GossipClusterOptions options) throws Exception {
    return Vertx.builder()
        .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
        .withClusterManager(new GossipClusterManager(options))
        .buildClustered()
        .await(20, TimeUnit.SECONDS);
  }

  /** Runs in its own class loader, and returns the result of a counter call. */
  public static final class Node implements UnaryOperator<String> {
    private final Vertx vertx;

    public Node(String options) throws Exception {
      vertx = start(new GossipClusterOptions(new JsonObject(options)));
      vertx
          .eventBus()
          .consumer("here", question -> question.reply("without"))
          .completion()
          .await(10, TimeUnit.SECONDS);
    }

    @Override
    public String apply(String counter) {
      try {
        return "" + vertx.sharedData().getCounter(counter).await(10, TimeUnit.SECONDS);
      } catch (Exception e) {
        return e.getMessage();
      } finally {
        vertx.close().await();
      }
    }
  }

  @Test
  void aNodeWithoutMicroRaftUsesTheBusAndTheOthersShareData() throws Exception {
    assertOnlyTheBusWorks(List.of(), "add the dependency io.microraft:microraft");
  }

  @Test
  void anotherVersionIsNotUsed(@TempDir Path folder) throws Exception {
    URL other = EngineVersionTest.repackage(folder, "microraft", "0.10", "");
    assertOnlyTheBusWorks(List.of(other), "has MicroRaft 0.10, but only 0.9 is supported");
  }

  private void assertOnlyTheBusWorks(List<URL> engine, String cause) throws Exception {
    List<URL> jars = new ArrayList<>(engine);
    for (String path : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!path.contains("microraft")) {
        jars.add(new File(path).toURI().toURL());
      }
    }
    Vertx with = start(managers.options());
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader own =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(own);
      @SuppressWarnings("unchecked")
      UnaryOperator<String> without =
          (UnaryOperator<String>)
              own.loadClass(Node.class.getName())
                  .getConstructor(String.class)
                  .newInstance(managers.withoutRaft().toJson().encode());
      assertEquals(
          "without", with.eventBus().request("here", "").await(10, TimeUnit.SECONDS).body());
      Counter counter = with.sharedData().getCounter("c").await(10, TimeUnit.SECONDS);
      assertEquals(1, counter.incrementAndGet().await(10, TimeUnit.SECONDS));
      String refusal = without.apply("c");
      assertTrue(refusal.contains(cause), refusal);
      assertEquals(2, counter.incrementAndGet().await(10, TimeUnit.SECONDS));

      String durable =
          managers.withoutRaft().setDataDirectory(directory.toString()).toJson().encode();
      Constructor<?> node = own.loadClass(Node.class.getName()).getConstructor(String.class);
      Throwable failure =
          assertThrows(InvocationTargetException.class, () -> node.newInstance(durable)).getCause();
      assertTrue(failure.getMessage().startsWith("Cannot use dataDirectory"), failure.getMessage());
      assertTrue(failure.getMessage().contains(cause), failure.getMessage());
    } finally {
      Thread.currentThread().setContextClassLoader(before);
      with.close().await(20, TimeUnit.SECONDS);
    }
  }
}

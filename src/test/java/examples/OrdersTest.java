package examples;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.app.Gossip;
import io.gossip.testing.FakeGossip;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.SharedData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the first example of the guide to maps, locks and counters. */
@Timeout(120)
class OrdersTest {
  private static final String FILE_PROPERTY = "vertx.gossip.config";
  private static final Path GUIDE = Path.of("src/main/asciidoc/shared-data.adoc");

  private final List<Vertx> members = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void close() throws TimeoutException {
    System.clearProperty(FILE_PROPERTY);
    for (Vertx member : members) {
      member.close().await(40, SECONDS);
    }
  }

  @Test
  @Slow
  void threeMembersWithTheOptionsOfTheGuideNumberTheirOrdersTogether() throws Exception {
    List<String> seeds = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      var peer = JsonObject.of("name", name, "host", "127.0.0.1", "port", 0, "seeds", seeds);
      String yaml =
          firstBlock("yaml")
              .replace("${DATA_DIR}", folder.resolve(name).toString())
              .replace("${REPLICAS}", "3");
      Path file = Files.writeString(folder.resolve(name + ".yaml"), yaml + "gossip: " + peer);
      System.setProperty(FILE_PROPERTY, file.toString());
      Vertx vertx = newVertx();
      vertx.deployVerticle(Orders::new, new DeploymentOptions().setInstances(2)).await(30, SECONDS);
      Gossip gossip = Gossip.start(vertx).await(30, SECONDS);
      seeds.add(gossip.client().self().await(30, SECONDS).address().toString());
    }

    assertThat(order(members.get(0), "ada")).isEqualTo(1);
    assertThat(order(members.get(1), "bob")).isEqualTo(2);

    Vertx third = members.get(2);
    SharedData shared = Gossip.start(third).await(30, SECONDS).sharedData();
    assertThat(shared.getAsyncMap("orders").compose(AsyncMap::entries).await(30, SECONDS))
        .isEqualTo(Map.of(1L, "ada", 2L, "bob"));
    assertThat(third.sharedData().getAsyncMap("orders").compose(AsyncMap::size).await()).isZero();
  }

  @Test
  @Slow
  void theLaptopFileStartsFourInstancesOnLoopback() throws Exception {
    String yaml = Files.readString(Path.of("conf/laptop/vertx-gossip.yaml")) + "gossip: {port: 0}";
    System.setProperty(
        FILE_PROPERTY, Files.writeString(folder.resolve("laptop.yaml"), yaml).toString());
    Vertx vertx = newVertx();
    vertx.deployVerticle(Orders::new, new DeploymentOptions().setInstances(4)).await(30, SECONDS);

    assertThat(order(vertx, "ada")).isEqualTo(1);
    Gossip gossip = Gossip.start(vertx).await(30, SECONDS);
    assertThat(gossip.client().self().await(30, SECONDS).address().host()).isEqualTo("127.0.0.1");
  }

  @Test
  void anOrderFailsWhileTheQuorumIsLost() throws Exception {
    Vertx vertx = newVertx();
    // tag::fake[]
    FakeGossip fake = FakeGossip.create(vertx);
    vertx.deployVerticle(new Orders()).await();
    assertThat(order(vertx, "ada")).isEqualTo(1);

    fake.loseQuorum("b", "c");
    assertThatThrownBy(() -> order(vertx, "bob")).hasMessageContaining("timed out");

    fake.recover();
    assertThat(order(vertx, "bob")).isEqualTo(2);
    // end::fake[]
  }

  @Test
  void theExampleHasAtMost25Lines() throws Exception {
    assertThat(firstBlock("java")).startsWith("public class Orders");
    assertThat(firstBlock("java").lines().count()).isLessThanOrEqualTo(25);
  }

  private Vertx newVertx() {
    Vertx vertx = Vertx.vertx();
    members.add(vertx);
    return vertx;
  }

  private static long order(Vertx vertx, String customer) throws TimeoutException {
    return vertx.eventBus().<Long>request("orders", customer).await(60, SECONDS).body();
  }

  private static String firstBlock(String language) throws Exception {
    return Pattern.compile("(?s)\\[source," + language + "]\\R----\\R(.*?)----")
        .matcher(Files.readString(GUIDE))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }
}

package configured;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with the {@link Settings} works beside a member without them. */
@Timeout(90)
class ConfiguredTest {
  private static final String VALUE =
      "{\"text\":\"\",\"list\":[],\"one\":[[1]],\"none\":null,\"half\":0.5,\"yes\":true}";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file", "clustered"})
  void worksBeforeAndAfterARestart(String setup) throws Throwable {
    String key = Base64.getEncoder().encodeToString(new byte[32]);
    Files.writeString(directory.resolve("keyring.json"), JsonArray.of(key).encode());
    try (Member plain = new Member("plain", setup, directory);
        Member configured = new Member("configured", setup, directory)) {
      plain.start();
      eventually(() -> plain.get("/shop/item"));
      configured.start(plain);
      eventually(() -> configured.get("/shop/item"));
      configured.post("/api/v1/state/set", "{\"key\":\"k\",\"value\":" + VALUE + "}");
      configured.post("/shop/names", "");
      plain.post("/shop/names", "");
      checkEventStream(configured);
      checkCluster(configured, plain);

      configured.stop();
      eventually(() -> assertContains("\"state\":\"left\"", plain.get("/api/v1/members")));
      // Only its store tells it of the other member.
      configured.start();
      eventually(() -> configured.get("/shop/item"));
      checkCluster(configured, plain);
      assertContains("\"role\":\"web\"", configured.get("/api/v1/film"));
    }
  }

  private static void checkEventStream(Member member) throws Exception {
    try (Stream<String> events = member.events()) {
      member.post("/api/v1/tags", "{\"tags\":{\"role\":\"web\"}}");
      assertTrue(
          events
              .map(data -> new JsonObject(data).getJsonObject("member", JsonObject.of()))
              .anyMatch(updated -> JsonObject.of("role", "web").equals(updated.getValue("tags"))));
    }
  }

  private static void checkCluster(Member configured, Member plain) throws Throwable {
    for (Member member : List.of(configured, plain)) {
      eventually(() -> assertContains(VALUE, member.get("/api/v1/state?peer=configured&key=k")));
      eventually(() -> assertEquals("[configured, plain]", member.get("/shop/names")));
      eventually(() -> assertContains("{\"status\":\"UP\"", member.get("/health/ready")));
      assertContains("\"findings\":[", member.get("/api/v1/health"));
      assertContains("gossip_up 1", member.get("/metrics"));
      assertContains("<title>", member.get("/"));
    }
    eventually(() -> checkOrders(configured, "unit_price"));
    eventually(() -> checkOrders(plain, "unitPrice"));
    assertEquals(
        List.of("{", "  \"unit_price\" : \"3\"", "}"),
        configured.get("/shop/item").lines().toList(),
        "the application's mapper is unchanged");

    plain.post("/shop/rate", "");
    eventually(() -> assertEquals("0.12345678901234567890123", configured.get("/shop/rate")));
  }

  /** Both members serve orders, in which the sender's mapper has encoded only the item. */
  private static void checkOrders(Member sender, String priceField) throws Exception {
    Set<String> responses = new HashSet<>();
    for (int key = 0; key < 30; key++) {
      responses.add(sender.get("/shop/orders/" + key));
    }
    String order = "{notes=[], items=[{" + priceField + "=3}], server=";
    assertEquals(Set.of(order + "configured}", order + "plain}"), responses);
  }

  private static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), expected + " is missing in " + actual);
  }

  private static void eventually(Executable check) throws Throwable {
    long deadline = System.nanoTime() + SECONDS.toNanos(30);
    while (true) {
      try {
        check.execute();
        return;
      } catch (AssertionError | IOException notYet) {
        if (System.nanoTime() > deadline) {
          throw notYet;
        }
        Thread.sleep(100);
      }
    }
  }
}

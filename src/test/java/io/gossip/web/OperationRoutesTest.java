package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.internal.HttpRoute;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.Operation;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a row in the operation table is enough for a guarded and audited route. */
@Timeout(60)
@Slow
class OperationRoutesTest {
  private static final List<String> ROLES = List.of("reader", "operator", "admin");
  private static final List<Operation> ROUTED =
      Arrays.stream(Operation.values()).filter(Operation::hasRoute).toList();

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final BlockingQueue<String> audit = new LinkedBlockingQueue<>();
  private Site site;

  @BeforeEach
  void start() throws Exception {
    for (Operation operation : ROUTED) {
      String address = operation.address("gossip");
      new LocalBus(vertx).serve(address, body -> Future.succeededFuture(reply(operation, body)));
    }
    String hash = PasswordHash.of("secret", 10_000);
    Path users = folder.resolve("users");
    Files.write(users, ROLES.stream().map(role -> role + ":" + hash + ":" + role).toList());
    site =
        new Site(
            vertx,
            new WebOptions()
                .setPort(0)
                .setActions("on")
                .setReading("login")
                .setUsers(users.toString()),
            audit::add);
  }

  private static JsonObject reply(Operation operation, Object body) {
    JsonObject echo = new JsonObject().put("to", operation.address("gossip")).put("got", body);
    if (operation != Operation.SNAPSHOT) {
      return echo;
    }
    String file = Base64.getEncoder().encodeToString(echo.toBuffer().getBytes());
    return new JsonObject().put("id", "1").put("data", file).put("last", true);
  }

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  /** The expected roles are literals, so that a wrong row in the table fails here. */
  @Test
  void eachRouteRequiresItsRole() throws Exception {
    StringBuilder actual = new StringBuilder();
    for (Operation operation : ROUTED) {
      HttpRoute route = operation.route();
      assertEquals(401, call(route, "", new JsonObject()).status(), route.path());
      int lowest = 0;
      while (call(route, ROLES.get(lowest), new JsonObject()).status() == 403) {
        lowest++;
      }
      actual.append(route.path()).append(' ').append(ROLES.get(lowest)).append('\n');
    }
    assertEquals(
        """
        join operator
        leave operator
        rejoin operator
        away operator
        tags operator
        tags/update operator
        everywhere operator
        force-leave admin
        keys/:op admin
        drift reader
        rtt reader
        members/:name/watches reader
        members/:name/why/others reader
        event operator
        query operator
        state/set operator
        state/delete operator
        consumers reader
        cluster reader
        recover admin
        snapshot admin
        decommission admin
        """,
        actual.toString());
  }

  @Test
  void eachRouteForwardsItsBodyAndParameters() throws Exception {
    for (Operation operation : ROUTED) {
      HttpRoute route = operation.route();
      JsonObject body = isRead(route) ? new JsonObject() : body(operation, "field", 1);
      JsonObject expected = body.copy();
      route.pathParameters().forEach(name -> expected.put(name, name));
      route.queryParameters().forEach(name -> expected.put(name, value(route, name)));
      assertEquals(
          new JsonObject().put("to", operation.address("gossip")).put("got", expected),
          call(route, "admin", body).json());
    }
  }

  @Test
  void onlyThePathSetsAPathParameter() throws Exception {
    assertEquals(
        new JsonObject().put("name", "a"),
        site.get("/api/v1/members/a/watches?name=b&other=c", as("reader")).json().getValue("got"));
    assertEquals(
        new JsonObject().put("op", "use"),
        site.post("/api/v1/keys/use", "{\"op\":\"remove\"}", as("admin")).json().getValue("got"));
  }

  @Test
  void eachActionIsAuditedAndLimited() throws Exception {
    for (Operation operation : ROUTED) {
      HttpRoute route = operation.route();
      if (!isRead(route)) {
        assertEquals(Optional.of(operation), Operation.ofAction(path(route)));
        call(route, "admin", body(operation, route.auditField(), "target"));
        String about = route.auditField().isEmpty() ? "-" : "target";
        assertEquals(
            "user=admin from=127.0.0.1 action=%s about=%s outcome=done status=200"
                .formatted(path(route), about),
            audit.poll(20, TimeUnit.SECONDS));
        assertTrue(route.maxBodyBytes() <= HttpRoute.MAX_STATE_BYTES, route.path());
        JsonObject large = new JsonObject().put("field", "x".repeat((int) route.maxBodyBytes()));
        assertEquals(413, call(route, "admin", large).status(), route.path());
        assertTrue(audit.take().endsWith("status=413"));
      }
    }
  }

  /** With the tests above, this shows that such routes work without any code of their own. */
  @Test
  void neitherTheServerNorTheRelayNamesASimpleOperation() throws Exception {
    Set<Operation> special =
        Set.of(
            Operation.QUERY, // Streams its responses.
            Operation.SNAPSHOT, // Streams a file.
            Operation.KEYS, // Is also a GET, and is audited by fingerprint.
            Operation.JOIN, // May succeed in part.
            Operation.EVERYWHERE, // May succeed in part.
            Operation.CLUSTER, // Is an input of the redundancy check.
            Operation.CONSUMERS, // Is an input of a member's services.
            Operation.DRIFT, // Is an input of the health check.
            Operation.RTT); // Is an input of the latency matrix.
    List<Path> sources = new ArrayList<>();
    sources.add(Path.of("src/main/java/io/gossip/integration/cluster/GossipRelay.java"));
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/gossip/web"))) {
      files.filter(Files::isRegularFile).forEach(sources::add);
    }
    for (Path source : sources) {
      String code = Files.readString(source);
      for (Operation operation : ROUTED) {
        String method = operation.name().replace("_", "").toLowerCase(Locale.ROOT);
        Pattern named =
            Pattern.compile(
                "Operation\\.%s\\b|\"/%s\"|(addresses|of)\\.(?i:%s)\\(\\)"
                    .formatted(operation, operation.route().path(), method));
        assertFalse(
            !special.contains(operation) && named.matcher(code).find(),
            source + " names " + operation);
      }
    }
  }

  /** The snapshot route accepts no fields, because it manages the transfer itself. */
  private static JsonObject body(Operation operation, String field, Object value) {
    return operation == Operation.SNAPSHOT ? new JsonObject() : new JsonObject().put(field, value);
  }

  private static Object value(HttpRoute route, String queryParameter) {
    if (queryParameter.equals("local")) {
      return true;
    }
    return queryParameter.equals(route.auditField()) ? "target" : queryParameter;
  }

  /** Sends each path parameter with its own name as the value, and all query parameters. */
  private Site.Answer call(HttpRoute route, String user, JsonObject body) throws Exception {
    List<String> query =
        route.queryParameters().stream().map(name -> name + "=" + value(route, name)).toList();
    String uri = "/api/v1/" + path(route) + (query.isEmpty() ? "" : "?" + String.join("&", query));
    return isRead(route) ? site.get(uri, as(user)) : site.post(uri, body.encode(), as(user));
  }

  private static String path(HttpRoute route) {
    return route.path().replace(":", "");
  }

  private static boolean isRead(HttpRoute route) {
    return route.access() == HttpRoute.Access.READER;
  }

  private static String[] as(String user) {
    if (user.isEmpty()) {
      return new String[] {"content-type", "application/json"};
    }
    String basic =
        Base64.getEncoder().encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
    return new String[] {"content-type", "application/json", "authorization", "Basic " + basic};
  }
}

package io.gossip.web;

import static io.gossip.FileModes.assertMode;
import static io.gossip.web.api.PeerRoutesTest.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.Slow;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.auth.PasswordHash;
import io.gossip.web.auth.UserLoginLimit;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Attacks on a peer with a cluster key. Each is refused with its reason. */
@Timeout(60)
class GuardsTest {
  private static final String KEY = "AAECAwQFBgcICQoLDA0ODw==";
  private static final String OTHER = "DwECAwQFBgcICQoLDA0ODwECAwQFBgcICQoLDA0ODw4=";
  private static final String JSON = "application/json";

  @TempDir private Path folder;
  private final LoopbackPeers peers = new LoopbackPeers();
  private final BlockingQueue<String> audit = new LinkedBlockingQueue<>();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private Site site(WebOptions options) throws Exception {
    Path keyring = folder.resolve("keyring.json");
    peers.start(LoopbackPeers.quick("a").setEncrypt(KEY).setKeyring(keyring.toString()));
    return new Site(peers.vertx(), options.setPort(0).setAddress("a"), audit::add).following();
  }

  private Site withPeople() throws Exception {
    Path users = folder.resolve("users");
    Files.write(users, List.of("ada:" + PasswordHash.of("right", 10_000), line("bob")));
    return site(new WebOptions().setReading("open").setActions("on").setUsers(users.toString()));
  }

  private static String line(String name) {
    return name + ":" + PasswordHash.of("right", 10_000);
  }

  /** To the peer, such a remote client looks local. */
  @Test
  void aClientBehindAPlainForwarderCannotReadKeysOrRemoveMembers() throws Exception {
    Site site = site(new WebOptions());
    int port = forwarder(site.verticle.actualPort());
    String reason = "This requires the owner token: send the token in ";
    for (String request :
        List.of(
            "GET /api/v1/keys HTTP/1.1\r\nHost: localhost\r\n\r\n",
            "POST /api/v1/force-leave HTTP/1.1\r\nHost: localhost\r\n"
                + "Content-Type: application/json\r\nContent-Length: 12\r\n\r\n{\"name\":\"a\"}")) {
      String answer = raw(port, request);
      assertTrue(answer.startsWith("HTTP/1.1 401"), answer);
      assertTrue(answer.contains(reason), answer);
    }
  }

  private int forwarder(int to) throws Exception {
    NetClient client = peers.vertx().createNetClient();
    return peers
        .vertx()
        .createNetServer()
        .connectHandler(
            in -> {
              in.pause();
              client
                  .connect(to, "127.0.0.1")
                  .onSuccess(
                      out -> {
                        in.pipeTo(out);
                        out.pipeTo(in);
                      });
            })
        .listen(0, "127.0.0.1")
        .await(10, TimeUnit.SECONDS)
        .actualPort();
  }

  private String raw(int port, String request) throws Exception {
    BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    NetClient client = peers.vertx().createNetClient();
    NetSocket socket =
        client
            .connect(port, "127.0.0.1")
            .await(10, TimeUnit.SECONDS)
            .handler(bytes -> heard.add(bytes.toString()));
    socket.write(request);
    StringBuilder answer = new StringBuilder();
    while (!answer.toString().endsWith("}")) {
      String part = heard.poll(10, TimeUnit.SECONDS);
      assertTrue(part != null, () -> "no more than " + answer);
      answer.append(part);
    }
    client.close();
    return answer.toString();
  }

  @Test
  void anotherLocalUserCanReadNeitherTheKeysNorTheOwnerToken() throws Exception {
    Site site = site(new WebOptions()).anonymous();
    Site.Answer refused = site.get("/api/v1/keys");
    assertEquals(401, refused.status());
    Path token = Path.of(site.get("/api/v1/session").json().getString("tokenFile"));
    assertTrue(refused.json().getString("detail").contains(token.toString()), refused.body());
    for (Path file : List.of(token, folder.resolve("keyring.json"))) {
      assertMode("rw-------", file);
    }
  }

  @Test
  @Slow
  void aUserRemovedFromTheUsersFileLosesAccess() throws Exception {
    Site site = withPeople();
    String right = "{\"user\":\"bob\",\"password\":\"right\"}";
    Site.Answer login = site.postJson("/api/v1/login", right);
    String cookie = login.headers().get("set-cookie").replaceFirst(";.*", "");
    assertEquals(200, site.get("/api/v1/keys", "cookie", cookie).status());
    Files.write(folder.resolve("users"), List.of(line("ada")));
    String gone = "Actions require a login.";
    assertProblem(401, gone, site.get("/api/v1/keys", "cookie", cookie));
    assertProblem(
        401, gone, site.post("/api/v1/tags", "{}", "content-type", JSON, "cookie", cookie));
  }

  @Test
  @Slow
  void passwordGuessingIsDelayedAndAudited() throws Exception {
    Site site = withPeople();
    for (int i = 0; i < 5; i++) {
      assertProblem(401, "Invalid user name or password.", guess(site, "no" + i));
    }
    Site.Answer refused = guess(site, "right");
    assertEquals(429, refused.status(), refused.body());
    assertTrue(refused.body().contains("Too many failed logins from this address. Try again in "));
    for (int i = 0; i < 6; i++) {
      String line = audit.poll(10, TimeUnit.SECONDS);
      String status = i < 5 ? "401" : "429";
      assertEquals(
          "user=- from=203.0.113.1 via=127.0.0.1 action=keys about=- outcome=refused status="
              + status,
          line);
    }
  }

  /** The guesses delay each other, but the user can log in from any address. */
  @Test
  @Slow
  void distributedGuessingLocksNobodyOut() throws Exception {
    Site site = withPeople();
    for (int i = 0; i < UserLoginLimit.FREE_FAILURES + 2; i++) {
      assertProblem(
          401, "Invalid user name or password.", guess(site, "no" + i, "198.51.100." + i));
    }
    assertEquals(200, guess(site, "right", "192.0.2.1").status());
  }

  private static Site.Answer guess(Site site, String password) throws Exception {
    return guess(site, password, "203.0.113.1");
  }

  private static Site.Answer guess(Site site, String password, String from) throws Exception {
    byte[] text = ("ada:" + password).getBytes(StandardCharsets.UTF_8);
    String basic = "Basic " + Base64.getEncoder().encodeToString(text);
    return site.get("/api/v1/keys", "authorization", basic, "x-forwarded-for", from);
  }

  @Test
  void anUnrelatedDatabaseIsNotUsedAsTheStore() throws Exception {
    Path shop = folder.resolve("shop.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + shop);
        Statement statement = connection.createStatement()) {
      statement.executeUpdate("create table orders (id)");
    }
    byte[] before = Files.readAllBytes(shop);
    StorageVerticle store = new StorageVerticle(new StorageOptions().setFile(shop.toString()));
    Exception refused =
        assertThrows(
            Exception.class, () -> peers.vertx().deployVerticle(store).await(20, TimeUnit.SECONDS));
    assertTrue(
        refused.getMessage().contains("the database of another application (with the table orders"),
        refused.getMessage());
    assertEquals(
        Base64.getEncoder().encodeToString(before),
        Base64.getEncoder().encodeToString(Files.readAllBytes(shop)));
  }

  @Test
  @NeedsPosix("symbolic links")
  void aKeyringThatIsASymbolicLinkStaysOne() throws Exception {
    Path real = Files.writeString(folder.resolve("real.json"), "[\"" + KEY + "\"]");
    Files.createSymbolicLink(folder.resolve("keyring.json"), Path.of("real.json"));
    Site site = site(new WebOptions());
    String install = new JsonObject().put("key", OTHER).encode();
    assertEquals(
        200,
        site.post("/api/v1/keys/install", install, site.asOwner("content-type", JSON)).status());
    assertTrue(Files.isSymbolicLink(folder.resolve("keyring.json")));
    assertTrue(Files.readString(real).contains(OTHER));
  }

  @Test
  void oneReaderCannotDenyStreamsToOthers() throws Exception {
    Site site = site(new WebOptions().setMaxStreams(10));
    for (int i = 0; i < 10; i++) {
      site.stream("/api/v1/events", "x-forwarded-for", "203.0.113.1").next("now");
    }
    site.stream("/api/v1/events", "x-forwarded-for", "203.0.113.2").next("now");
    assertProblem(
        503,
        "Too many event streams are open (option maxStreams).",
        site.get(
            "/api/v1/events", "accept", "text/event-stream", "x-forwarded-for", "203.0.113.1"));
  }
}

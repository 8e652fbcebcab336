package io.gossip.cli;

import static io.gossip.FileModes.assertMode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.LocalPeer;
import io.gossip.config.SettingLayers;
import io.gossip.web.TestCertificate;
import io.gossip.web.auth.ApiToken;
import io.gossip.web.auth.PasswordHash;
import io.gossip.web.auth.Passwords;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The support bundle of a real agent describes it and contains none of its secrets. */
@Timeout(120)
class DebugCommandTest {
  private static final String KEY = "cXTRk0y1mZC2n7h8yq0b1Q==";
  private static final String SECOND_KEY = "DwECAwQFBgcICQoLDA0ODwECAwQFBgcICQoLDA0ODw4=";

  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final List<String> flags = new ArrayList<>();
  private LocalPeer peer;

  @AfterEach
  void stop() throws Exception {
    if (peer != null) {
      peer.stop().await(30, TimeUnit.SECONDS);
    }
    vertx.close().await(30, TimeUnit.SECONDS);
  }

  @Test
  @Slow
  void bundleContainsNoSecret() throws Exception {
    TestCertificate tls = TestCertificate.in(folder, "server");
    Path users = folder.resolve("users");
    String hash = PasswordHash.of("correct horse");
    Passwords.set(users, "ada", hash, null);
    String token = ApiToken.add(users, "ci", "admin", 0, Clock.systemUTC());
    flags.add("--web-ca=" + tls.certificate());
    flags.add("--token-file=" + Files.writeString(folder.resolve("token"), token));
    start(
        new JsonObject()
            .put("webActions", "on")
            .put("webUsers", users.toString())
            .put(
                "webOptions",
                new JsonObject()
                    .put("reading", "login")
                    .put("tlsCertificate", tls.store().toString())
                    .put("tlsPasswordFile", tls.password().toString())));
    succeed("keys", "install", SECOND_KEY);
    succeed("tags", "zone=eu-west", "dsn=tag-secret");
    succeed("state", "set", "database", "{\"password\":\"state-secret\"}");
    succeed("event", "deploy", "event-secret");
    // Secrets pasted into the wrong argument.
    succeed("state", "set", token, "1");
    succeed("event", KEY, "");
    succeed("event", signingKey(), "");

    Map<String, String> bundle = bundle("--include-tag=zone");

    List<String> secrets = new ArrayList<>(List.of(KEY, SECOND_KEY, token, signingKey()));
    secrets.addAll(List.of("correct horse", "tag-secret", "state-secret", "event-secret"));
    secrets.add(Files.readString(tls.password()).strip());
    secrets.addAll(Files.readAllLines(tls.key()));
    for (String line : Files.readAllLines(users)) {
      secrets.add(line.substring(line.lastIndexOf('$') + 1, line.lastIndexOf(':')));
    }
    assertAbsent(secrets, bundle);
    assertTrue(bundle.getOrDefault("services.json", "").contains("singletons"));
    Map.of(
            "members.json", "eu-west",
            "history.json", "\"dsn\" : \"<redacted>\"",
            "state.json", "database",
            "events.json", "deploy",
            "audit.json", "keys/install",
            "drift.json", "\"probeTimeoutMillis\" : 432",
            "health.json", "findings",
            "why.json", "sentences",
            "ready.json", "UP",
            "metrics.txt", "gossip_members")
        .forEach(
            (name, expected) ->
                assertTrue(
                    bundle.getOrDefault(name, "").contains(expected),
                    name + ": " + bundle.getOrDefault(name, bundle.get("index.json"))));

    Files.writeString(folder.resolve("token"), "wrong");
    Console anonymous = run("debug", "--output=" + folder.resolve("other.zip"));
    assertEquals(1, anonymous.exit());
    assertTrue(anonymous.err().contains("--token-file"), anonymous.err());
    assertFalse(Files.exists(folder.resolve("other.zip")));
  }

  @Test
  void bundleContainsNoOwnerTokenAndOverwritesNothing() throws Exception {
    start(new JsonObject());
    succeed("keys", "list");
    JsonObject session;
    URI uri = URI.create(peer.dashboard().orElseThrow() + "/api/v1/session");
    try (InputStream in = uri.toURL().openStream()) {
      session = new JsonObject(Buffer.buffer(in.readAllBytes()));
    }
    String owner = Files.readString(Path.of(session.getString("tokenFile"))).strip();
    assertAbsent(List.of(owner, KEY, signingKey()), bundle());
    Console again = run("debug", "--output=" + folder.resolve("bundle.zip"));
    assertTrue(again.err().contains("already exists"), again.err());
  }

  @Test
  void failingRouteIsListedAndTheRestIsCollected() throws Exception {
    start(new JsonObject().put("webActions", "off"));
    Map<String, String> bundle = bundle();
    assertFalse(bundle.containsKey("audit.json"));
    assertTrue(
        new JsonObject(bundle.get("index.json"))
            .getJsonObject("omitted")
            .containsKey("audit.json"));
    assertTrue(bundle.containsKey("members.json"));
  }

  private void start(JsonObject config) throws Exception {
    config
        .put("name", "a")
        .put("bind", "127.0.0.1:0")
        .put("web", "127.0.0.1:0")
        .put("db", folder.resolve("a.db").toString())
        .put("encrypt", KEY)
        .put("keyring", folder.resolve("keyring").toString())
        .put("storage", new JsonObject().put("batchMillis", 1))
        .put("gossip", new JsonObject().put("signed", true).put("probeTimeoutMillis", 432));
    Path file = Files.writeString(folder.resolve("agent.json"), config.encode());
    peer = new LocalPeer(vertx, AgentSettings.of(new SettingLayers().agentFile(file, Map.of())));
    peer.start().await(30, TimeUnit.SECONDS);
    flags.add("--web=" + peer.dashboard().orElseThrow());
  }

  private String signingKey() throws Exception {
    try (Connection store = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("a.db"));
        Statement statement = store.createStatement();
        ResultSet row = statement.executeQuery("select signing_key from identity")) {
      assertTrue(row.next());
      return row.getString(1);
    }
  }

  private Map<String, String> bundle(String... options) throws Exception {
    Path file = folder.resolve("bundle.zip");
    List<String> command = new ArrayList<>(List.of("debug", "--output=" + file));
    command.addAll(List.of(options));
    succeed(command.toArray(String[]::new));
    assertMode("rw-------", file);
    Map<String, String> entries = new TreeMap<>();
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        byte[] content = zip.getInputStream(entry).readAllBytes();
        entries.put(entry.getName(), new String(content, StandardCharsets.UTF_8));
      }
    }
    return entries;
  }

  private static void assertAbsent(List<String> secrets, Map<String, String> bundle) {
    for (String secret : secrets) {
      String encoded = Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.UTF_8));
      bundle.forEach(
          (name, content) ->
              assertFalse(
                  content.contains(secret.replace("=", "")) || content.contains(encoded),
                  name + " contains " + secret));
    }
  }

  private void succeed(String... command) {
    Console done = run(command);
    assertEquals(0, done.exit(), done.err());
  }

  private Console run(String... command) {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(flags);
    return Console.run(words.toArray(String[]::new));
  }
}

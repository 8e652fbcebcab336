package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.LocalPeer;
import io.gossip.config.SettingLayers;
import io.gossip.web.TestCertificate;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands against an agent whose dashboard uses TLS and requires a client certificate. */
@Timeout(60)
@Slow
class AgentTlsTest {
  private static final int PATIENCE_SECONDS = 30;

  @TempDir private static Path folder;
  private static final Vertx VERTX = Vertx.vertx();
  private static TestCertificate server;
  private static TestCertificate client;
  private static LocalPeer peer;
  private static String web;

  @BeforeAll
  static void start() throws Exception {
    server = TestCertificate.in(folder, "server");
    client = TestCertificate.in(folder, "client");
    JsonObject options =
        new JsonObject()
            .put("tlsCertificate", server.certificate().toString())
            .put("tlsKey", server.key().toString())
            .put("tlsClientAuthorities", client.certificate().toString());
    JsonObject config =
        new JsonObject()
            .put("name", "a")
            .put("bind", "127.0.0.1:0")
            .put("db", "none")
            .put("web", "127.0.0.1:0")
            .put("webOptions", options);
    Path file = Files.writeString(folder.resolve("agent.json"), config.encode());
    peer = new LocalPeer(VERTX, AgentSettings.of(new SettingLayers().agentFile(file, Map.of())));
    peer.start().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    web = peer.dashboard().orElseThrow();
  }

  @AfterAll
  static void stop() throws Exception {
    peer.stop().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    VERTX.close().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Test
  void commandsReadAndRunActionsOverTls() {
    assertTrue(web.startsWith("https://127.0.0.1:"), web);
    assertEquals("role=web\n", trusted("tags", "role=web").out());
    Console why = trusted("why", "a");
    assertEquals(0, why.exit(), why.err());
    Console keys = trusted("keys", "list");
    assertTrue(keys.err().contains("encrypt"), "the owner's token is taken: " + keys.err());
  }

  /** A change before the command listens is not shown, so the test makes several. */
  @Test
  void theLiveStreamIsFollowedOverTls() {
    CompletableFuture<Console> monitor =
        CompletableFuture.supplyAsync(() -> trusted("monitor", "--count=1"));
    for (int i = 0; !monitor.isDone(); i++) {
      assertEquals(0, trusted("tags", "role=" + i).exit());
    }
    assertEquals(0, monitor.join().exit(), monitor.join().err());
  }

  @Test
  void anAgentWithAnUnknownAuthorityIsNotTrusted() {
    Console done = Console.run("why", "--web", web, "a");
    assertEquals(1, done.exit());
    assertTrue(
        done.err().startsWith("gossip why: cannot establish a TLS connection to " + web),
        done.err());
    assertTrue(done.err().contains("--web-ca"), done.err());
  }

  /** Repeated because the server may disconnect before or after the request is written. */
  @RepeatedTest(20)
  void nothingIsServedWithoutAClientCertificate() {
    Console done =
        Console.run("why", "--web", web, "--web-ca", server.certificate().toString(), "a");
    assertEquals(1, done.exit());
    assertTrue(done.err().contains("--web-cert"), done.err());
  }

  @Test
  void plainHttpReportsThatTheAgentUsesTls() {
    String plain = web.replace("https://", "");
    Console done = Console.run("why", "--web", plain, "a");
    assertEquals(1, done.exit());
    assertTrue(done.err().contains("--web https://" + plain), done.err());
  }

  @Test
  void anUnusableFileIsReportedWithItsFlag() {
    String key = client.key().toString();
    Console done = Console.run("why", "--web", web, "--web-ca", key, "a");
    assertEquals(2, done.exit());
    assertTrue(
        done.err().contains("--web-ca: " + key + " contains no PEM certificate"), done.err());
    done = Console.run("why", "--web", web, "--web-key", key, "a");
    assertTrue(done.err().contains("--web-key requires --web-cert"), done.err());
    done = Console.run("why", "--web", web, "--web-cert", client.certificate().toString(), "a");
    assertTrue(done.err().contains("Missing -----BEGIN PRIVATE KEY"), done.err());
  }

  private static Console trusted(String command, String argument) {
    return Console.run(
        command,
        "--web",
        web,
        "--web-ca",
        server.certificate().toString(),
        "--web-cert",
        client.certificate().toString(),
        "--web-key",
        client.key().toString(),
        argument);
  }
}

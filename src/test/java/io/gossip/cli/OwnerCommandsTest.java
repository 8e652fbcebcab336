package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.agent.AgentSettings;
import io.gossip.cli.agent.LocalPeer;
import io.gossip.config.SettingLayers;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that require the owner token find and send it automatically. */
class OwnerCommandsTest {
  private static final int PATIENCE_SECONDS = 30;

  @TempDir private Path folder;

  @Test
  void theOwnersCommandsAreNotAuditedAsRefused() throws Exception {
    String config = "{'name':'a','bind':'127.0.0.1:0','db':'none','web':'127.0.0.1:0'}";
    Path file = Files.writeString(folder.resolve("agent.json"), config.replace('\'', '"'));
    Vertx vertx = Vertx.vertx();
    LocalPeer peer =
        new LocalPeer(vertx, AgentSettings.of(new SettingLayers().agentFile(file, Map.of())));
    try {
      peer.start().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
      String web = peer.dashboard().orElseThrow();
      Console done = Console.run("force-leave", "--web", web, "b");
      assertEquals("gossip force-leave: b is not a member\n", done.err());
      String numbers = read(web + "/metrics");
      assertTrue(numbers.contains("gossip_actions_total{outcome=\"failed\"} 1"), numbers);
      assertFalse(numbers.contains("gossip_actions_total{outcome=\"refused\"}"), numbers);
    } finally {
      peer.stop().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
      vertx.close().await(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }
  }

  private static String read(String url) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(Duration.ofSeconds(PATIENCE_SECONDS))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}

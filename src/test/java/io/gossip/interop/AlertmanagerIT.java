package io.gossip.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.harness.Processes;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two real Alertmanagers send each alert once, however many vertx-gossip peers are in their
 * cluster. Skipped unless {@code prometheus-alertmanager} is on the {@code PATH}.
 */
@Timeout(180)
@SuppressWarnings("try") // an interrupted test has failed anyway
class AlertmanagerIT {
  private static final int ALERTS = 12;

  /**
   * The number of vertx-gossip peers. With memberlist's choice of targets, they get half of all
   * messages.
   */
  private static final int OURS = Integer.getInteger("interop.ours", 5);

  /** How long the second Alertmanager waits to learn that the first has sent a notification. */
  private static final int PEER_TIMEOUT_SECONDS = 8;

  private final Map<String, Integer> notified = new ConcurrentHashMap<>();
  private final List<Process> processes = new ArrayList<>();

  @Test
  void eachAlertIsNotifiedOnce(@TempDir Path folder) throws Exception {
    Optional<Path> program = InstalledProgram.find("prometheus-alertmanager");
    assumeTrue(program.isPresent(), "prometheus-alertmanager is not installed");
    try (LoopbackPeers peers = new LoopbackPeers();
        AutoCloseable ended = this::end) {
      Vertx vertx = peers.vertx();
      Path config = folder.resolve("alertmanager.yml");
      Files.writeString(config, config(webhook(vertx)));
      int[] web = {LoopbackPorts.next(), LoopbackPorts.next()};
      int[] cluster = {LoopbackPorts.next(), LoopbackPorts.next()};
      for (int i = 0; i < 2; i++) {
        processes.add(
            start(
                program.get(), config, folder.resolve("am-" + i), web[i], cluster[i], cluster[0]));
      }
      HttpClient client = vertx.createHttpClient();
      awaitMembers(vertx, client, web, 2);
      for (int i = 0; i < OURS; i++) {
        // These names sort after the Alertmanagers', which take turns in name order.
        peers.start(
            LoopbackPeers.options("zz-" + i)
                .setAddress("zz-" + i)
                .setDialect("memberlist")
                .setSeeds(List.of("127.0.0.1:" + cluster[0])));
      }
      awaitMembers(vertx, client, web, 2 + OURS);
      for (int port : web) {
        post(client, port, alerts()).await(10, TimeUnit.SECONDS);
      }
      Waiting.until(
          vertx, 60, () -> Future.succeededFuture(notified.size()), known -> known == ALERTS);
      // The second has had its turn once its timeout has passed for all alerts.
      long turn = System.nanoTime() + TimeUnit.SECONDS.toNanos(PEER_TIMEOUT_SECONDS + 7L);
      Waiting.until(vertx, 60, () -> Future.succeededFuture(System.nanoTime()), now -> now > turn);
      Map<String, Integer> once = new TreeMap<>();
      notified.keySet().forEach(alert -> once.put(alert, 1));
      assertEquals(once, new TreeMap<>(notified));
    }
  }

  private void end() throws InterruptedException {
    for (Process process : processes) {
      Processes.kill(process, 10);
    }
  }

  /** Counts what both Alertmanagers send. */
  private int webhook(Vertx vertx) throws Exception {
    return vertx
        .createHttpServer()
        .requestHandler(
            request ->
                request
                    .body()
                    .onSuccess(
                        body -> {
                          JsonArray alerts = new JsonObject(body).getJsonArray("alerts");
                          for (int i = 0; i < alerts.size(); i++) {
                            JsonObject labels = alerts.getJsonObject(i).getJsonObject("labels");
                            notified.merge(labels.getString("alertname"), 1, Integer::sum);
                          }
                          request.response().end();
                        }))
        .listen(0, "127.0.0.1")
        .await(10, TimeUnit.SECONDS)
        .actualPort();
  }

  private static String config(int webhookPort) {
    return """
    route:
      receiver: hook
      group_by: [alertname]
      group_wait: 1s
      group_interval: 1h
      repeat_interval: 1h
    receivers:
      - name: hook
        webhook_configs:
          - url: http://127.0.0.1:%d/
    """
        .formatted(webhookPort);
  }

  private static Process start(
      Path program, Path config, Path storage, int web, int cluster, int peer) throws Exception {
    return Processes.start(
        new ProcessBuilder(
                program.toString(),
                "--config.file=" + config,
                "--storage.path=" + storage,
                "--web.listen-address=127.0.0.1:" + web,
                "--cluster.listen-address=127.0.0.1:" + cluster,
                "--cluster.peer=127.0.0.1:" + peer,
                "--cluster.peer-timeout=" + PEER_TIMEOUT_SECONDS + "s",
                "--cluster.settle-timeout=5s")
            .redirectErrorStream(true)
            .redirectOutput(storage.resolveSibling(storage.getFileName() + ".log").toFile()));
  }

  private static void awaitMembers(Vertx vertx, HttpClient client, int[] web, int count)
      throws Exception {
    for (int port : web) {
      Waiting.until(
          vertx,
          60,
          () -> status(client, port).otherwise(new JsonObject()),
          status -> {
            JsonObject cluster = status.getJsonObject("cluster", new JsonObject());
            return "ready".equals(cluster.getString("status"))
                && cluster.getJsonArray("peers").size() == count;
          });
    }
  }

  private static Future<JsonObject> status(HttpClient client, int port) {
    return client
        .request(HttpMethod.GET, port, "127.0.0.1", "/api/v2/status")
        .compose(request -> request.send())
        .compose(response -> response.body())
        .map(JsonObject::new);
  }

  private static Future<?> post(HttpClient client, int port, JsonArray alerts) {
    return client
        .request(HttpMethod.POST, port, "127.0.0.1", "/api/v2/alerts")
        .compose(
            request ->
                request.putHeader("Content-Type", "application/json").send(alerts.toBuffer()))
        .compose(response -> response.body().map(body -> response.statusCode()))
        .expecting(code -> code == 200);
  }

  private static JsonArray alerts() {
    JsonArray alerts = new JsonArray();
    for (int i = 0; i < ALERTS; i++) {
      alerts.add(new JsonObject().put("labels", new JsonObject().put("alertname", "alert-" + i)));
    }
    return alerts;
  }
}

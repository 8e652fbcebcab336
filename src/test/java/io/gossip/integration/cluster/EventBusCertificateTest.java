package io.gossip.integration.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.OnOldestVertx;
import io.gossip.Owner;
import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.cli.Console;
import io.gossip.integration.cluster.eventbus.BusCertificates;
import io.gossip.node.Waiting;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares health and readiness with the success of requests, on nodes with mutual TLS. */
@Timeout(180)
@Slow
@OnOldestVertx
class EventBusCertificateTest {
  private static final String HOST = "127.0.0.1";

  private final Managers managers = new Managers();
  private final Vertx outside = Vertx.vertx();
  private final HttpClient http = outside.createHttpClient();
  private final List<Vertx> all = new ArrayList<>();
  private BusCertificates certificates;

  private record Node(Vertx vertx, GossipClusterManager manager, String web) {
    String name() {
      return Managers.nodeOf(manager).name();
    }
  }

  @AfterEach
  void close() throws Exception {
    Future.join(all.stream().map(Vertx::close).toList()).await(60, SECONDS);
    outside.close().await(30, SECONDS);
  }

  /** Starts a node that replies on the address of its name. */
  private Node start(String certificate) throws Exception {
    GossipClusterOptions options = managers.options().setTakeoverDelayMillis(0);
    String name = options.getGossip().getName();
    GossipClusterManager manager = new GossipClusterManager(options);
    Vertx vertx =
        Vertx.builder()
            .with(
                new VertxOptions()
                    .setEventBusOptions(certificates.install(certificate, name).setHost(HOST)))
            .withClusterManager(manager)
            .buildClustered()
            .await(60, SECONDS);
    all.add(vertx);
    vertx.eventBus().consumer(name, job -> job.reply("done")).completion().await(30, SECONDS);
    WebVerticle web = new WebVerticle(new WebOptions().setHost(HOST).setPort(0));
    vertx.deployVerticle(web).await(30, SECONDS);
    return new Node(vertx, manager, web.url());
  }

  private static boolean requestSucceeds(Node from, Node to, long seconds) throws Exception {
    return from.vertx()
        .eventBus()
        .request(to.name(), "", new DeliveryOptions().setSendTimeout(SECONDS.toMillis(seconds)))
        .map(true)
        .otherwise(false)
        .await(60, SECONDS);
  }

  private String await(Node node, String path, Predicate<String> wanted) throws Exception {
    return Waiting.until(
        outside, 60, () -> Owner.body(http, node.web() + path).map(Object::toString), wanted);
  }

  private String await(Node node, String path, String text) throws Exception {
    return await(node, path, body -> body.contains(text));
  }

  private static List<Object> certificateHolders(String stats) {
    return new JsonObject(stats)
        .getJsonArray("reports", new JsonArray()).stream()
            .map(JsonObject.class::cast)
            .filter(report -> report.getString("code").equals("event-bus-certificate"))
            .flatMap(report -> report.getJsonArray("members").stream())
            .toList();
  }

  private void awaitReady(Node node) throws Exception {
    Waiting.until(outside, 60, node.manager()::ready, ready -> ready);
    await(node, "/health/ready", "\"UP\"");
  }

  @Test
  void expiredCertificatesAreReportedAndOnlyRenewedNodesReplaceThem(@TempDir Path folder)
      throws Exception {
    certificates = new BusCertificates(folder).add("valid", 100).add("expired", -1);
    Node first = start("expired");
    awaitReady(first);
    Node second = start("expired");
    assertFalse(requestSucceeds(second, first, 1));

    await(second, "/health/ready", "Renew the event bus certificate of node-1");
    certificates.install("valid", second.name());
    assertFalse(second.manager().ready().await(30, SECONDS));
    await(second, "/metrics", "\ngossip_ready 0");
    await(second, "/metrics", "\ngossip_eventbus_certificate_expiry_seconds ");
    JsonObject health = new JsonObject(await(first, "/api/v1/health", "event-bus-port"));
    assertEquals("critical", health.getString("status"));
    assertEquals(
        List.of("event-bus-certificate", "event-bus-port", "event-bus-unreachable"),
        health.getJsonArray("findings").stream()
            .map(finding -> ((JsonObject) finding).getString("code"))
            .filter(code -> code.startsWith("event-bus"))
            .sorted()
            .toList());
    Schemas.assertValid("stats", new JsonObject(await(first, "/api/v1/stats", "\"conditions\"")));
    Console doctor =
        Console.run(
            "doctor",
            "--peer",
            Managers.nodeOf(first.manager()).address().toString(),
            "--web",
            first.web());
    assertEquals(1, doctor.exit(), doctor.out());
    assertTrue(
        doctor.out().matches("(?s).*FAILED +event-bus .*CN=expired expired at.*"), doctor.out());
    assertFalse(doctor.out().matches("(?s).*ok +event-bus.*"), doctor.out());

    Node renewed = start("valid");
    awaitReady(renewed);
    assertFalse(requestSucceeds(second, renewed, 1), "new files alone renew nothing");
    await(renewed, "/api/v1/stats", stats -> certificateHolders(stats).size() == 2);
    Node next = start("valid");
    awaitReady(next);
    for (Node old : List.of(second, first)) {
      all.remove(old.vertx());
      old.vertx().close().await(60, SECONDS);
    }
    assertTrue(requestSucceeds(renewed, next, 30));
    await(
        renewed, "/api/v1/health", body -> body.contains("status") && !body.contains("event-bus"));
  }
}

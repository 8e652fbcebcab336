package io.gossip.integration.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Owner;
import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.cli.Console;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.Waiting;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node advertises a port that is closed until the test forwards it to the node's event bus. */
@Timeout(180)
@Slow
class EventBusPortTest {
  private static final String HOST = "127.0.0.1";

  private final Managers managers = new Managers();
  private final Vertx outside = Vertx.vertx();
  private final HttpClient http = outside.createHttpClient();
  private final NetClient forwarder = outside.createNetClient();
  private final List<Vertx> all = new ArrayList<>();
  private final int advertised = LoopbackPorts.next();
  private final int actual = LoopbackPorts.next();

  private record Node(Vertx vertx, String gossip, String web) {}

  @AfterEach
  void close() throws Exception {
    Future.join(all.stream().map(Vertx::close).toList()).await(60, SECONDS);
    outside.close().await(30, SECONDS);
  }

  private Node start(EventBusOptions bus) throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx vertx =
        Vertx.builder()
            .with(new VertxOptions().setEventBusOptions(bus.setHost(HOST)))
            .withClusterManager(manager)
            .buildClustered()
            .await(60, SECONDS);
    all.add(vertx);
    WebVerticle web = new WebVerticle(new WebOptions().setHost(HOST).setPort(0));
    vertx.deployVerticle(web).await(30, SECONDS);
    return new Node(vertx, Managers.nodeOf(manager).address().toString(), web.url());
  }

  private String await(Node node, String path, Predicate<String> wanted) throws Exception {
    return Waiting.until(
        outside, 60, () -> Owner.body(http, node.web() + path).map(Object::toString), wanted);
  }

  private void assertWarns(Node node, String code, String text, String metric) throws Exception {
    String health = await(node, "/api/v1/health", body -> body.contains(code));
    assertTrue(health.contains(text), health);
    Schemas.assertValid("stats", new JsonObject(await(node, "/api/v1/stats", any -> true)));
    await(node, "/metrics", body -> body.contains("\n" + metric + " 1"));
    await(node, "/api/v1/history", body -> body.contains(text));
  }

  private static Console doctor(Node node) {
    return Console.run("doctor", "--peer", node.gossip(), "--web", node.web());
  }

  /** The harder direction: the requests arrive, and only the replies are lost. */
  @Test
  void unreachablePortOfTheRequesterIsReportedOnBothNodesUntilItOpens() throws Exception {
    Node server = start(new EventBusOptions());
    Node client = start(new EventBusOptions().setPort(actual).setClusterPublicPort(advertised));
    server.vertx().eventBus().consumer("work", job -> job.reply("done")).completion().await();
    client.vertx().setPeriodic(500, due -> client.vertx().eventBus().request("work", "job"));

    String place = HOST + ":" + advertised;
    assertWarns(
        server,
        "event-bus-unreachable",
        "Event bus connections to node-2 at " + place + " fail, although it is running",
        "gossip_eventbus_unreachable");
    assertWarns(
        client,
        "event-bus-port",
        "Connections from node-1 to the event bus of node-2 at " + place + " fail",
        "gossip_eventbus_unreachable_from");
    await(client, "/health/ready", body -> body.contains("has not reached the event bus"));
    await(server, "/health/ready", body -> body.contains("UP"));
    Console failed = doctor(server);
    assertEquals(1, failed.exit(), failed.out());
    assertTrue(
        failed.out().contains("cannot connect to the event bus of node-2 at " + place),
        failed.out());

    forward();
    for (Node node : List.of(server, client)) {
      await(node, "/api/v1/health", body -> body.contains("\"status\":\"ok\""));
    }
    assertEquals("done", client.vertx().eventBus().request("work", "").await(30, SECONDS).body());
    assertTrue(doctor(server).out().contains("connected to the event bus of 2 nodes"));
    JsonObject counters =
        new JsonObject(await(server, "/api/v1/stats", any -> true)).getJsonObject("counters");
    assertTrue(counters.getLong("eventbus.messages.received") > 0);
    assertEquals(0, counters.getLong("eventbus.messages.sent"), "probes and replies do not count");
  }

  private void forward() throws Exception {
    outside
        .createNetServer()
        .connectHandler(
            in -> {
              in.pause();
              forwarder
                  .connect(actual, HOST)
                  .onSuccess(
                      out -> {
                        in.pipeTo(out);
                        out.pipeTo(in);
                      });
            })
        .listen(advertised, HOST)
        .await(30, SECONDS);
  }
}

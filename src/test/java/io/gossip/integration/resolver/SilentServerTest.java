package io.gossip.integration.resolver;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Slow;
import io.gossip.bus.internal.RoutingRequest;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.endpoint.LoadBalancer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One server's peer is blocked while its HTTP server still shows which requests reach it. */
@Timeout(120)
class SilentServerTest {
  private final Vertx vertx = Vertx.vertx();
  private final Vertx blockable = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final CompletableFuture<Void> unblock = new CompletableFuture<>();

  @AfterEach
  void close() throws Exception {
    unblock.complete(null);
    Future.join(vertx.close(), blockable.close()).await(30, SECONDS);
  }

  /** Slow probes keep the failure detector out of the test. */
  private static GossipOptions options(String name) {
    return new GossipOptions()
        .setName(name)
        .setHost("127.0.0.1")
        .setPort(0)
        .setStorage(false)
        .setProbeIntervalMillis(60_000L);
  }

  private void server(Vertx peerVertx, String name, int seed) throws Exception {
    int port =
        vertx
            .createHttpServer()
            .requestHandler(request -> request.response().end(name))
            .listen(0, "127.0.0.1")
            .await(30, SECONDS)
            .actualPort();
    GossipOptions options =
        options(name)
            .setAddress(name)
            .setSeeds(List.of("127.0.0.1:" + seed))
            .setTags(Map.of("service.api", Integer.toString(port)));
    peerVertx.deployVerticle(new GossipVerticle(options)).await(30, SECONDS);
  }

  private static Future<Set<Object>> responders(HttpClient client) {
    RequestOptions request =
        new RequestOptions().setServer(new ServiceAddress("api")).setHost("api").setPort(80);
    return Future.all(
            Stream.generate(
                    () ->
                        client
                            .request(request)
                            .compose(each -> each.send().compose(HttpClientResponse::body))
                            .map(Object::toString)
                            .otherwise("failed"))
                .limit(4)
                .toList())
        .map(all -> Set.copyOf(all.list()));
  }

  @Test
  @Slow
  void requestsAvoidAServerWhileItsPeerIsSilent() throws Exception {
    GossipVerticle local = new GossipVerticle(options("client"));
    vertx.deployVerticle(local).await(30, SECONDS);
    server(vertx, "healthy", local.actualPort());
    server(blockable, "silent", local.actualPort());
    HttpClient client =
        vertx
            .httpClientBuilder()
            .withAddressResolver(GossipResolver.create())
            .withLoadBalancer(LoadBalancer.ROUND_ROBIN)
            .build();
    Waiting.until(vertx, 30, () -> responders(client), Set.of("healthy", "silent")::equals);
    Waiting.until(
        vertx,
        30,
        () -> responders(client).compose(sent -> LoopbackPeers.nodeOf(local).stats()),
        stats -> stats.getJsonObject("counters").getLong("messages.in.ack", 0L) > 12);

    blockable.runOnContext(blocked -> unblock.join());
    Waiting.until(
        vertx,
        30,
        () -> responders(client).compose(sent -> LoopbackPeers.nodeOf(local).stats()),
        stats -> JsonArray.of("silent").equals(stats.getJsonArray("avoided")));
    assertEquals(Set.of("healthy"), responders(client).await(30, SECONDS));

    unblock.complete(null);
    Waiting.until(vertx, 30, () -> responders(client), Set.of("healthy", "silent")::equals);
  }

  @Test
  void invalidRoutingRequestNamesTheField() {
    JsonObject body = JsonObject.of("inUse", JsonArray.of("a", 1));
    assertEquals(
        "inUse[1] must be a string, was 1",
        assertThrows(RuntimeException.class, () -> RoutingRequest.of(body)).getMessage());
  }
}

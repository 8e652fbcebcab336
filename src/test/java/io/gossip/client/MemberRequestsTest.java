package io.gossip.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.NotDeliveredException;
import io.gossip.member.MemberState;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests and events in Vert.x's types, between three real peers. */
class MemberRequestsTest {
  private static final JsonObject BODY = JsonObject.of("text", "größe");

  private final LoopbackPeers peers = new LoopbackPeers();
  private final GossipClient client = peers.client("a");
  private List<GossipVerticle> members;

  @BeforeEach
  void start() throws Exception {
    members = peers.group("a", "b", "c");
    peers.awaitState("a", 10, "b", MemberState.ALIVE);
    peers.awaitState("a", 10, "c", MemberState.ALIVE);
  }

  @AfterEach
  void stop() throws Exception {
    peers.close();
  }

  private static void assertFailed(int code, String text, Throwable cause) {
    assertEquals(code, assertInstanceOf(ReplyException.class, cause).failureCode());
    assertTrue(cause.getMessage().contains(text), cause.getMessage());
  }

  private static Throwable failure(Future<?> call) {
    return assertThrows(ReplyException.class, () -> call.await(10, SECONDS));
  }

  @Test
  void aMemberRespondsWithJsonOrBytesOrNothing() throws Exception {
    peers.client("b").onRequest("json", Future::succeededFuture);
    peers.client("b").onRequestBuffer("bytes", Future::succeededFuture);
    peers.client("b").onRequest("nothing", body -> Future.succeededFuture());
    Buffer largest = Buffer.buffer(new byte[512 * 1024]);
    assertEquals(BODY, client.request("b", "json", BODY).await(10, SECONDS));
    assertEquals(largest, client.request("b", "bytes", largest).await(10, SECONDS));
    assertEquals(JsonObject.of(), client.request("b", "nothing", BODY).await(10, SECONDS));
    assertFailed(413, "524289", failure(client.request("b", "bytes", largest.appendString("x"))));
  }

  @Test
  void aBodyOrResponseThatIsNoJsonFailsTheRequest() {
    peers.client("b").onRequest("json", Future::succeededFuture);
    peers.client("b").onRequestBuffer("text", body -> Future.succeededFuture(Buffer.buffer("[]")));
    assertFailed(
        400,
        "the body of the request json must be a JSON object",
        failure(client.request("b", "json", Buffer.buffer("hello"))));
    assertFailed(
        500,
        "the response of b to the request text must be a JSON object",
        failure(client.request("b", "text", BODY)));
  }

  @Test
  void aNewGroupReturnsAResponseOrACauseForEachMember() throws Exception {
    client.onRequest("load", Future::succeededFuture);
    peers
        .client("b")
        .onRequest("load", body -> Future.failedFuture(new IllegalStateException("no disk")));
    Map<String, AsyncResult<JsonObject>> results =
        client.group().requestAll("load", BODY, 60_000).await(10, SECONDS);
    assertEquals(List.of("a", "b", "c"), List.copyOf(results.keySet()));
    assertEquals(BODY, results.get("a").result());
    assertFailed(500, "no disk", results.get("b").cause());
    assertFailed(503, "no handler", results.get("c").cause());
    assertInstanceOf(NotDeliveredException.class, results.get("c").cause());
  }

  @Test
  void aCrashEndsTheCallBeforeItsTimeout() throws Exception {
    client.onRequest("load", Future::succeededFuture);
    peers.client("b").onRequest("load", Future::succeededFuture);
    peers
        .client("c")
        .onRequest(
            "load",
            body ->
                LoopbackPeers.nodeOf(members.get(2))
                    .close()
                    .compose(closed -> Promise.<JsonObject>promise().future()));
    Map<String, AsyncResult<JsonObject>> results =
        client.group().requestAll("load", BODY, 60_000).await(10, SECONDS);
    assertEquals(BODY, results.get("b").result());
    assertFailed(504, "to member c", results.get("c").cause());
  }

  @Test
  void aHandlerReceivesOnlyTheEventsOfItsName() throws Exception {
    BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    peers.vertx().exceptionHandler(received::add);
    client.onEvent("evict", received::add);
    client.event("deploy", JsonObject.of("version", 2)).await(10, SECONDS);
    peers.client("b").event("evict", BODY);
    assertEquals(BODY, received.poll(10, SECONDS));
    client.event("evict", Buffer.buffer("text"));
    assertFailed(400, "the payload of the event evict", (Throwable) received.poll(10, SECONDS));
    client.event("evict");
    assertEquals(JsonObject.of(), received.poll(10, SECONDS));
  }
}

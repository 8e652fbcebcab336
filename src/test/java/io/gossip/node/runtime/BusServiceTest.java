package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.client.GossipClient;
import io.gossip.client.TypedRequests;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Replies;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BusServiceTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final GossipClient client = peers.client("a");
  private final LocalBus bus = new LocalBus(peers.vertx());
  private final Addresses addresses = new Addresses("a");
  private GossipVerticle peer;

  @BeforeEach
  void start() throws Exception {
    peer = peers.start("a");
  }

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void onlyUndeliveredAndUnansweredRequestsCountAsFailed() throws Exception {
    assertFalse(await(client.stats()).containsKey("calls"));
    client.onQuery("echo", query -> Future.succeededFuture(Bytes.EMPTY));
    client.onQuery("busy", query -> Future.failedFuture(FailureCode.CONFLICT.failure("busy")));
    client.onQuery("silent", query -> Future.succeededFuture());
    for (String name : List.of("echo", "busy", "silent", "absent")) {
      await(request(name).otherwiseEmpty());
    }
    assertThat(await(client.stats()).getJsonArray("calls"))
        .map(JsonObject.class::cast)
        .filteredOn(call -> call.getString("kind").equals("request"))
        .map(
            call ->
                call.getString("subject")
                    + " "
                    + call.getLong("failed")
                    + "/"
                    + call.getLong("calls"))
        .containsExactly("absent 1/1", "busy 0/1", "echo 0/1", "silent 1/1");
  }

  @Test
  void aPeerThatHasLeftDeliversNoRequests() throws Exception {
    await(client.leave());
    assertThat(Replies.assertFails(503, "this peer has left the cluster", request("echo")))
        .isInstanceOf(NotDeliveredException.class);
  }

  @Test
  @Slow
  void completedRequestsDoNotCountTowardsTheLimit() throws Exception {
    client.onQuery("echo", query -> Future.succeededFuture(Bytes.EMPTY));
    for (int batch = 0; batch < 2; batch++) {
      await(Future.all(Stream.generate(() -> request("echo")).limit(5_000).toList()));
    }
    assertEquals("a", await(request("echo")).from());
  }

  @Test
  void aLongStateListingIsComplete() throws Exception {
    Map<String, Bytes> values = new HashMap<>();
    for (int i = 0; i < 51; i++) {
      values.put("k" + i, Bytes.ofText("1"));
    }
    await(LoopbackPeers.nodeOf(peer).state().setAll(values));
    assertThat(await(client.state().list()).entries())
        .extracting(StateEntry::key)
        .containsExactlyInAnyOrderElementsOf(values.keySet());
  }

  @Test
  void operationsWithoutAResultReplyWithAnEmptyObject() throws Exception {
    await(client.state().set("k", 1));
    assertEquals(new JsonObject(), await(bus.request("a.state.delete", JsonObject.of("key", "k"))));
    assertEquals(new JsonObject(), await(bus.request(addresses.rejoin(), new JsonObject())));
  }

  @Test
  void theClusterStatusListsTheEventBusWithoutSharedData() throws Exception {
    assertThat(await(bus.request("a.cluster", new JsonObject())).fieldNames())
        .contains("nodes")
        .doesNotContain("sharedData");
  }

  @Test
  void aDiscardOfSharedDataIsPublished() throws Exception {
    Promise<JsonObject> published = Promise.promise();
    bus.listen(addresses.sharedData(), published::complete);
    JsonObject discard =
        new SharedDataEvent(
                SharedDataEvent.DISCARDED, "7", System.currentTimeMillis() + 60_000, "discarded")
            .toJson();
    Bytes report = Bytes.ofText(JsonObject.of("discards", JsonArray.of(discard)).encode());
    await(LoopbackPeers.nodeOf(peer).state().setAll(Map.of(SharedDataEvent.DISCARDS_KEY, report)));
    assertEquals(discard, await(published.future()));
  }

  @Test
  void servicesFindThePeerOnlyWhileItIsDeployed() throws Exception {
    assertSame(LoopbackPeers.nodeOf(peer).calls(), LocalMember.of(peers.vertx(), "a").calls());
    await(LoopbackPeers.nodeOf(peer).close());
    assertThatThrownBy(
            () -> await(LocalMember.of(peers.vertx(), "a").peer().orElseThrow().inStep()))
        .hasMessage("the peer is not running");
    await(peers.vertx().undeploy(peer.deploymentID()));
    assertNull(LocalMember.of(peers.vertx(), "a").calls());
  }

  private Future<QueryAnswers.Response> request(String name) {
    return TypedRequests.send(client, new DirectRequest("a", name, Bytes.EMPTY, 20_000));
  }
}

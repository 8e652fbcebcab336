package io.gossip.node;

import static io.gossip.Futures.await;
import static io.gossip.node.Replies.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Slow;
import io.gossip.bus.Addresses;
import io.gossip.bus.DirectRequest;
import io.gossip.bus.FailureCode;
import io.gossip.bus.LocalBus;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Slow
@Timeout(90)
class RequestMessagesTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private GossipNode a;
  private RequestMessages messages;

  @BeforeEach
  void start() throws Exception {
    NodeListener forwarder =
        new NodeListener() {
          @Override
          public void changed(MemberEvent event) {}

          @Override
          public void delivered(MessageHeard message) {
            messages.delivered(message);
          }
        };
    a = peers.start(LoopbackPeers.quick("a"), forwarder).node();
    Context context = await(a.get(running -> Vertx.currentContext()));
    messages = new RequestMessages(context, new LocalBus(peers.vertx()), new Addresses("a"), a);
    peers.start(LoopbackPeers.quick("b").setSeeds(List.of("127.0.0.1:" + a.actualPort())));
    peers.awaitState("a", 20, "b", MemberState.ALIVE);
    peers.awaitState("b", 20, "a", MemberState.ALIVE);
  }

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void theResponseReachesTheCaller() throws Exception {
    peers.client("b").onQuery("job", query -> Future.succeededFuture(query.payload()));
    assertEquals(Bytes.ofText("hi"), await(send("b", 15_000)));
  }

  @Test
  void aFailureOfTheHandlerReachesTheCaller() {
    peers
        .client("b")
        .onQuery("job", query -> Future.failedFuture(FailureCode.CONFLICT.failure("busy")));
    assertFails(409, "request job to member b failed: busy", send("b", 15_000));
  }

  @Test
  void aRequestToAnUnknownMemberIsNotDelivered() {
    assertEquals(
        NotDeliveredException.class, assertFails(404, "nobody", send("nobody", 15_000)).getClass());
  }

  @Test
  void theOutcomeIsUnknownAfterATimeout() {
    peers.client("b").onQuery("job", query -> Promise.<Bytes>promise().future());
    assertFails(504, "no response within 20 ms; the outcome is unknown", send("b", 20));
  }

  private Future<Bytes> send(String member, long timeoutMillis) {
    return a.call(
        running ->
            messages.send(new DirectRequest(member, "job", Bytes.ofText("hi"), timeoutMillis)));
  }
}

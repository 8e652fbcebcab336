package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static io.gossip.node.Replies.assertFails;
import static io.gossip.node.Replies.request;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Slow;
import io.gossip.bus.FailureCode;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Slow
@Timeout(90)
class RecoveryRequestsTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final Recovery recovery = new Recovery("b/2", 2_000, "b", "");

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void recoveryIsRefusedIfNoNodeReportsAProblem() throws Exception {
    peers.start("a");
    BlockingQueue<String> audit = audit("a");
    assertFails(409, "no reachable node reports", recover());
    assertEquals("a raft.recover [] failed 409", audit.poll(20, SECONDS));
  }

  @Test
  void aMemberWithAHandlerRunsTheRequestItself() throws Exception {
    LoopbackPeers.peerOf(peers.start("a")).recoveryHandler(_ -> Future.succeededFuture(recovery));
    assertEquals(recovery.toJson(), await(recover()));
  }

  @Test
  void aForwardedRequestIsAuditedOnBothMembers() throws Exception {
    List<Optional<String>> kept = new CopyOnWriteArrayList<>();
    LoopbackPeers.peerOf(startReporter())
        .recoveryHandler(
            received -> {
              kept.add(received.keep());
              return Future.succeededFuture(recovery);
            });
    List<BlockingQueue<String>> audits = List.of(audit("a"), audit("b"));

    assertEquals(recovery.toJson(), await(recover()));
    assertEquals(recovery.toJson(), await(keep("7-1")));

    assertEquals(List.of(Optional.empty(), Optional.of("7-1")), kept);
    for (BlockingQueue<String> audit : audits) {
      assertEquals("a raft.recover [] done 200", audit.poll(20, SECONDS));
      assertEquals("a raft.recover [7-1] done 200", audit.poll(20, SECONDS));
    }
  }

  @Test
  void aRemoteFailureKeepsItsCodeAndMessage() throws Exception {
    GossipVerticle b = startReporter();
    assertFails(409, "no reachable node reports", recover());
    LoopbackPeers.peerOf(b)
        .recoveryHandler(_ -> Future.failedFuture(FailureCode.TOO_MANY.failure("busy")));
    assertFails(429, "busy", recover());
  }

  @Test
  void theOutcomeIsUnknownIfTheReporterLeaves() throws Exception {
    GossipVerticle b = startReporter();
    BlockingQueue<String> audit = audit("a");
    LoopbackPeers.peerOf(b)
        .recoveryHandler(
            _ -> {
              LoopbackPeers.nodeOf(b).leave();
              return Promise.<Recovery>promise().future();
            });
    assertFails(504, "b did not reply", recover());
    assertEquals("a raft.recover [] unknown 504", audit.poll(20, SECONDS));
  }

  @Test
  void aCompletedRecoveryIsPublishedAndAudited() throws Exception {
    GossipVerticle a = peers.start("a");
    BlockingQueue<String> audit = audit("a");
    Promise<JsonObject> event = Promise.promise();
    peers
        .vertx()
        .eventBus()
        .<JsonObject>localConsumer(
            new Addresses("a").recovery(), message -> event.complete(message.body()));
    Recovery recent = new Recovery("b/3", System.currentTimeMillis() + 60_000, "b", "");

    await(
        LoopbackPeers.nodeOf(a)
            .state()
            .setAll(Map.of(Recovery.KEY, Bytes.ofText(recent.toJson().encode()))));

    assertEquals(recent.toJson(), await(event.future()));
    assertEquals("b raft.recovered [" + recent.message() + "] done 200", audit.poll(20, SECONDS));
  }

  private GossipVerticle startReporter() throws Exception {
    List<GossipVerticle> group = peers.group("a", "b");
    peers.awaitState("a", 20, "b", MemberState.ALIVE);
    peers.awaitState("b", 20, "a", MemberState.ALIVE);
    QuorumLoss loss = new QuorumLoss("b", List.of("b", "c"), List.of("c"), "c has failed");
    GossipVerticle b = group.get(1);
    await(
        LoopbackPeers.nodeOf(b)
            .state()
            .setAll(Map.of(QuorumLoss.KEY, Bytes.ofText(loss.toJson().encode()))));
    NodeState state = LoopbackPeers.nodeOf(group.get(0)).state();
    Waiting.until(peers.vertx(), 20, () -> state.get("b", QuorumLoss.KEY), Optional::isPresent);
    return b;
  }

  private BlockingQueue<String> audit(String member) {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    peers
        .vertx()
        .eventBus()
        .localConsumer(
            new Addresses(member).audit(),
            message -> {
              AuditEntry entry = AuditEntry.of(message.body());
              lines.add(
                  "%s %s [%s] %s %s"
                      .formatted(
                          entry.from(),
                          entry.action(),
                          entry.about(),
                          entry.outcome(),
                          entry.status()));
            });
    return lines;
  }

  private Future<JsonObject> recover() {
    return request(peers, "a.recover", new JsonObject());
  }

  private Future<JsonObject> keep(String id) {
    return request(peers, "a.recover", JsonObject.of("keep", id));
  }
}

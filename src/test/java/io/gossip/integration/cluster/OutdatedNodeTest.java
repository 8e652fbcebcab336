package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.internal.ClusterMessage;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.bus.internal.VertxNode;
import io.gossip.harness.Poll;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.runtime.ExtendedPeer;
import io.gossip.node.runtime.NodeListener;
import io.gossip.shareddata.nodes.FeatureLevel;
import io.gossip.shareddata.raft.message.ControlMessage;
import io.gossip.shareddata.raft.message.Fragments;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A plain peer stands in for a node whose feature level is too low. */
@Timeout(120)
@Slow
class OutdatedNodeTest {
  private static final Poll POLL = new Poll(Duration.ofSeconds(30), 20);
  private static final String REFUSAL = "an unsupported release run: old";

  private final DataMembers members = new DataMembers();
  private final AtomicInteger raftMessages = new AtomicInteger();

  @AfterEach
  void close() {
    members.close();
  }

  @Test
  void aNodeThatJoinsOneIsNotReadyAndRefusesCallsUntilItHasLeft() throws Exception {
    GossipVerticle old = startOld();
    Member member = members.start(members.inMemory(1));

    awaitFinding(member);
    assertThat(member.stats().getString("notReady")).isNotEmpty();
    assertThatThrownBy(member::increment)
        .hasMessageContainingAll(REFUSAL, "upgrade steps in the changelog");

    await(LoopbackPeers.nodeOf(old).leave());
    POLL.untilEqual("the end of the finding", List.of(), () -> findings(member));
    assertThat(member.increment()).isEqualTo(1);
  }

  @Test
  void aWorkingClusterPausesAndKeepsItsDataAndReleases() throws Exception {
    Member a = members.start(members.inMemory(2));
    Member b = members.start(members.inMemory(2));
    assertThat(List.of(a.increment(), b.increment())).containsExactly(1L, 2L);
    Lock lock = within(30, b.data().getLock("l"));

    GossipVerticle old = startOld();
    awaitFinding(a);
    awaitFinding(b);
    lock.release();
    raftMessages.set(0);
    // A node that takes part responds to this message with its view.
    for (var part : Fragments.of(new ControlMessage.GroupWanted().encode("old@1"), 1)) {
      await(
          LoopbackPeers.nodeOf(old)
              .commands()
              .message(ClusterMessage.payload(part.done()), "node-2"));
    }
    assertThatThrownBy(a::increment).hasMessageContaining(REFUSAL);
    assertThatThrownBy(b::increment).hasMessageContaining(REFUSAL);

    await(LoopbackPeers.nodeOf(old).leave());
    assertThat(raftMessages).hasValue(0);
    for (Member member : List.of(a, b)) {
      POLL.untilEqual("the end of the finding", List.of(), () -> findings(member));
    }
    assertThat(List.of(a.increment(), b.increment())).containsExactly(3L, 4L);
    within(30, a.data().getLock("l"));
  }

  private GossipVerticle startOld() throws Exception {
    NodeListener counter =
        new NodeListener() {
          @Override
          public void changed(MemberEvent event) {}

          @Override
          public void delivered(MessageHeard message) {
            raftMessages.incrementAndGet();
          }
        };
    GossipVerticle old =
        new GossipVerticle(members.managers.withoutRaft().getGossip().setName("old"));
    await(members.vertx().deployVerticle(new ExtendedPeer(old, List.of(counter))));
    JsonObject description = JsonObject.of("run", "1", "host", "127.0.0.1");
    description.put("port", LoopbackPeers.nodeOf(old).actualPort()).put("eventBus", false);
    description.put(VertxNode.FEATURE_LEVEL, FeatureLevel.SUPPORTED - 1);
    await(
        LoopbackPeers.nodeOf(old)
            .state()
            .setAll(Map.of(VertxNode.KEY, Bytes.ofText(description.encode()))));
    return old;
  }

  private static void awaitFinding(Member member) throws Exception {
    POLL.untilEqual("the finding", List.of(List.of("old")), () -> findings(member));
  }

  /** The members that each critical finding about outdated nodes names. */
  private static List<List<String>> findings(Member member) throws TimeoutException {
    return ProblemJson.in(member.stats(), ProblemJson.OWN).stream()
        .filter(each -> each.code().equals(PeerProblems.OUTDATED_NODE) && each.critical())
        .map(Problem::members)
        .toList();
  }
}

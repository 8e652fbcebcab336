package io.gossip.core.protocol.sync;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.OWN;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.foreignNode;
import static io.gossip.core.protocol.MemberLists.memberList;
import static io.gossip.core.protocol.MemberLists.peerNode;
import static io.gossip.member.MemberState.DEAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a state exchange reveals about failed members and about this peer's own standing. */
class PushPullsTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final PushPulls exchanges = peer.rules.pushPulls();
  private final LayerDoor door = peer.layerDoor();

  private String merge(NodeState... nodes) {
    return exchanges.merge(peer.now, memberList(nodes), FIRST, out);
  }

  @Test
  void aFailedMemberThatIsListedAsAliveHasThreeSecondsToRefute() {
    peer.add("gone", SECOND, DEAD, 3, Bytes.EMPTY);
    merge(peerNode("peer", FIRST));
    assertFalse(door.awaitsRefutations(peer.now));
    merge(peerNode("gone", SECOND));
    assertTrue(door.awaitsRefutations(peer.now + 2_999));
    assertFalse(door.awaitsRefutations(peer.now + 3_000));
  }

  @Test
  void aQueryReportsAFailureUntilItIsReaped() {
    peer.add("gone", SECOND, DEAD, 3, Bytes.EMPTY);
    assertEquals(
        memberList(foreignNode("gone", SECOND, NodeState.DEAD)),
        exchanges.reply(PushPull.about("gone")));
    door.prune(peer.now, "gone", out);
    assertEquals(memberList(), exchanges.reply(PushPull.about("gone")));
  }

  @Test
  void anObserverDoesNotCountAsACluster() {
    assertEquals("", merge());
    assertFalse(peer.core.self().merged());
    merge(peerNode("self", OWN));
    assertFalse(peer.core.self().arrived());
    merge(peerNode("peer", FIRST));
    assertTrue(peer.core.self().arrived());
  }

  @Test
  void aNamesakeAtTheSameIncarnationPreventsTheMerge() {
    peer.core.layer(Fixture.GUARDED);
    assertEquals(
        "the name self is already used by the member at 10.0.0.2:7946",
        merge(peerNode("peer", FIRST), peerNode("self", SECOND)));
    assertNull(door.state("peer"));
  }

  @Test
  void aJoinEntersAClusterUnlessBothSidesKnowEachOther() {
    PushPull listed = memberList(peerNode("self", OWN));
    assertTrue(exchanges.outside(listed));
    merge(peerNode("peer", FIRST));
    assertFalse(exchanges.outside(listed));
    assertTrue(exchanges.outside(memberList(peerNode("peer", FIRST))));
  }

  @Test
  void aListedFailureOfThisPeerIsRefuted() {
    merge(foreignNode("self", OWN, NodeState.DEAD));
    assertEquals(4, peer.core.self().entry().incarnation());
  }

  @Test
  void aRefusedPeerAdoptsTheFailuresThatTheClusterLists() {
    peer.ours("peer", 1);
    peer.ours("gone", 2);
    peer.core.self().refused(true);
    merge(foreignNode("gone", SECOND, NodeState.DEAD));
    assertEquals(DEAD, door.state("gone"));
  }

  @Test
  void aNewcomerGossipsOnlyWhatItLearnsAfterTheJoin() {
    exchanges.mergeAnswer(peer.now, memberList(peerNode("peer", FIRST)), FIRST, true, out);
    assertFalse(peer.core.queue().holds("peer"));
    merge(peerNode("later", SECOND));
    assertTrue(peer.core.queue().holds("later"));
  }

  @Test
  void anInboundExchangeConfirmsThatASeedListsThisPeer() {
    JoinVerifier verifier = exchanges.joinVerifier();
    verifier.resolved("seed", List.of(FIRST));
    PushPull response =
        memberList(foreignNode("serf", FIRST, NodeState.ALIVE), peerNode("peer", SECOND));
    exchanges.mergeAnswer(peer.now, response, FIRST, true, out);
    assertEquals(List.of("serf"), verifier.awaited());
    merge(peerNode("self", OWN));
    assertEquals(List.of(), verifier.awaited());
  }
}

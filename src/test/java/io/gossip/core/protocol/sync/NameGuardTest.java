package io.gossip.core.protocol.sync;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.OWN;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.memberList;
import static io.gossip.core.protocol.MemberLists.peerNode;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The outcomes of the name check that precedes a join. */
class NameGuardTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Rejoiner rejoiner = peer.rules.rejoiner();

  @BeforeEach
  void guardName() {
    peer.core.layer(Fixture.GUARDED);
  }

  private void respond(GossipMessage response) {
    peer.rules.client().answered(peer.now, out.streams.remove(0).token(), response, out);
  }

  private void resolveSeed() {
    rejoiner.resolved("seed", List.of(FIRST), out);
  }

  private void findLiveNamesake() {
    resolveSeed();
    respond(memberList(peerNode("self", SECOND)));
    respond(new Ack(((Ping) out.streams.get(0).request()).seqNo(), Bytes.NIL, Announcement.NONE));
  }

  @Test
  void aLeaveEndsThePendingJoin() {
    rejoiner.join(FIRST, out);
    peer.core.self().leaving(true);
    respond(memberList());
    assertEquals(List.of("this peer is leaving the cluster"), out.joinProblems);
    assertEquals(List.of(), out.streams);
  }

  @Test
  void aRejectedQueryIsFollowedByAJoinThatReportsTheReason() {
    rejoiner.join(FIRST, out);
    respond(new ErrorReply("query"));
    respond(new ErrorReply("join"));
    assertEquals(List.of("the member responded with an error: join"), out.joinProblems);
  }

  @Test
  void aPeerThatHasLostAllMembersJoinsAClusterThatStillListsIt() {
    peer.core.self().merged(true);
    resolveSeed();
    respond(memberList(peerNode("self", OWN)));
    assertTrue(((PushPull) out.streams.get(0).request()).join());
  }

  @Test
  void aSilentNamesakeAtTheSameIncarnationFailsTheJoin() {
    rejoiner.join(FIRST, out);
    respond(memberList(peerNode("self", SECOND)));
    peer.rules.woken(peer.now, out.wakeup(Wakeup.RejoinDue.class), out);
    assertEquals(
        List.of(
            "the name self is already used by the member at 10.0.0.2:7946, which does not respond"
                + " but has not been declared failed yet. Retry later"),
        out.joinProblems);
  }

  @Test
  void aNewPeerReportsALiveNamesakeAsARivalAfterAMinute() {
    findLiveNamesake();
    assertEquals(List.of(), out.rivals);
    peer.core.now(peer.core.now() + NameWait.LIMIT_MILLIS);
    findLiveNamesake();
    assertEquals(List.of(SECOND), out.rivals);
    assertEquals(List.of(), out.streams);
  }

  @Test
  void aGeneratedNameIsGivenUpAtOnce() {
    peer.core.self().yieldsName(() -> true);
    findLiveNamesake();
    assertEquals(List.of(SECOND), out.nameOwners);
  }

  @Test
  void aClusterMemberReportsTheConflictAndPostponesThatSeed() {
    peer.ours("peer", 3);
    peer.core.self().merged(true);
    findLiveNamesake();
    assertEquals(List.of("self"), out.conflicts);
    assertEquals(List.of(), out.rivals);
    resolveSeed();
    assertEquals(List.of(), out.streams);
  }
}

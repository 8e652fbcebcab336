package io.gossip.core.protocol;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.OWN;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.SUSPECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How the upper layer finds and contacts other vertx-gossip peers. */
class LayerPeersTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final LayerDoor door = peer.layerDoor();

  @BeforeEach
  void addMembers() {
    peer.core.members().announced(peer.core.self().entry(), true);
    peer.add("serf", SECOND, ALIVE, 1, Bytes.EMPTY);
    peer.core.members().become(peer.ours("failed", 3), DEAD, peer.now);
  }

  @Test
  void onlyAnotherLivePeerIsFound() {
    assertEquals(Optional.empty(), door.anyAnnounced());
    for (MemberAddress at : List.of(OWN, FIRST, SECOND, address(3))) {
      assertNull(door.peerAt(at));
    }
    peer.ours("peer", 1);
    assertEquals(Optional.of(FIRST), door.anyAnnounced());
    assertEquals("peer", door.peerAt(FIRST));
  }

  @Test
  void presentMembersIncludeSuspectsButNotFailures() {
    peer.add("suspect", FIRST, SUSPECT, 1, Bytes.EMPTY);
    assertEquals(
        List.of("self", "serf", "suspect"),
        door.presentMembers(peer.now).stream().map(MemberRecord::name).sorted().toList());
  }

  @Test
  void anIntroductionIsTheLocalAliveMessage() {
    door.introduce(FIRST, out);
    assertEquals(FIRST, out.packets.get(0).to());
    assertEquals(
        new Alive(1, "self", OWN, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN),
        out.packets.get(0).first(Alive.class));
  }

  @Test
  void onlyAJoinOfAnUnknownAddressIsAwaited() {
    peer.rules.rejoiner().join(SECOND, out);
    assertFalse(door.awaitsSeeds());
    long token = peer.rules.rejoiner().join(FIRST, out);
    assertTrue(door.awaitsSeeds());
    peer.rules.client().failed(peer.now, token, StreamFailure.REFUSED, "", out);
    assertFalse(door.awaitsSeeds());
  }
}

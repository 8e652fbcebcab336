package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaverTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Leaver leaver = peer.rules.leaver();

  @BeforeEach
  void addMembers() {
    for (int i = 1; i <= 9; i++) {
      peer.ours("n" + i, i);
    }
  }

  private boolean ackFirstPing() {
    return leaver.acked(out.packets.get(0).first(Ping.class).seqNo(), out);
  }

  @Test
  void onlyTheMissingConfirmationsAreRequestedAgain() {
    leaver.start(peer.now, out);
    for (int missing = 2; missing >= 0; missing--) {
      assertTrue(ackFirstPing());
      out.clear();
      leaver.unheard(peer.now, out);
      assertEquals(missing, out.packets.size());
    }
  }

  @Test
  void anAckOfAnEarlierLeaveDoesNotCount() {
    leaver.start(peer.now, out);
    leaver.cancel();
    peer.core.self().leaving(false);
    leaver.start(peer.now, out);
    assertFalse(ackFirstPing());
  }

  @Test
  void aLeaveWithdrawsAQueuedRefutation() {
    peer.rules.suspectRule().apply(peer.now, new Suspect(1, "self", "n1"), Fixture.FIRST, out);
    leaver.start(peer.now, out);
    out.clear();
    peer.rules.packer().gossip(peer.core.members().get("n1"), out);
    assertEquals(
        List.of(new Dead(2, "self", "self")),
        out.packets.get(0).parts().stream().map(Encoded::message).toList());
  }
}

package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.UserMessage;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Hash64;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.RumourId;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The digests and IDs that peers compare. All versions must compute the same values, or peers would
 * request updates that they have, and repair views that are equal.
 */
class StableNumbersTest {
  @Test
  void theViewDigestDoesNotChange() {
    assertEquals(0xee7b_b9e9_6a40_e461L, new Hash64().add("node-1").value());
    assertEquals(0x9c65_248e_99cd_93eeL, new Hash64().add(Bytes.ofHex("01ff80")).value());
    assertEquals(0xf1b1_f737_8097_a748L, new Hash64().add(0x0123_4567_89ab_cdefL).value());
    assertEquals(0xefd0_1f60_ba99_2926L, new Hash64().value());
  }

  @Test
  void updateIdsDoNotChange() {
    MemberAddress at = MemberAddress.parse("10.0.0.1:7946");
    Bytes tags = Bytes.ofText("tags");
    Alive alive = new Alive(7, "node-1", at, tags, Fixture.PLAIN, Announcement.NONE);
    assertEquals(0x769f_1035, RumourId.of(alive));
    assertEquals(0x6b5b_c8d8, RumourId.of(new Suspect(7, "node-1", "node-2")));
    assertEquals(0xf61b_0fb3, RumourId.of(new Dead(7, "node-1", "node-2")));
    assertEquals(0xe065_28c6, RumourId.of(new Dead(7, "node-1", "node-1")));
    assertEquals(0x8101_356f, RumourId.of(new UserMessage(tags)));
    assertEquals(0x29fa_4de6, RumourId.of(new Notice(7, "node-1", true, tags, "")));
  }

  /** A member must expect the same monitors as those that select it. */
  @Test
  void theChoiceOfMonitorsDoesNotChange() {
    Fixture peer = new Fixture(ProtocolConfig.lan());
    for (int i = 1; i <= 8; i++) {
      peer.ours("n" + i, i);
    }
    Entry first = peer.core.members().get("n1");
    assertEquals(
        List.of("n5", "n7", "n2"),
        Ring.successors(peer.core, first, 3).stream().map(Entry::name).toList());
  }
}

package io.gossip.core.protocol.broadcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Memberlist members get updates at once too, in standard packets. */
class EagerTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Set<MemberAddress> plain = new HashSet<>();

  private void group(int ours, int others) {
    for (int i = 0; i < ours; i++) {
      peer.ours("m" + i, i);
    }
    for (int i = 0; i < others; i++) {
      MemberAddress address = MemberAddress.parse("10.0.1." + i + ":7946");
      peer.add("n" + i, address, MemberState.ALIVE, 1, Bytes.EMPTY);
      plain.add(address);
    }
  }

  private List<RecordedEffects.Packet> told(int rumours, int bytes) {
    for (int i = 0; i < rumours; i++) {
      peer.core.broadcast("rumour " + i, new Suspect(i, "n0", "x".repeat(bytes)));
    }
    out.clear();
    peer.rules.eagerPush().due(peer.now, out);
    return out.packets.stream().filter(packet -> plain.contains(packet.to())).toList();
  }

  @Test
  void manyUpdatesAreSplitIntoFullPackets() {
    group(0, 3);
    List<RecordedEffects.Packet> packets = told(10, 380);
    for (RecordedEffects.Packet packet : packets) {
      int bytes = 2 + 5 + packet.parts().stream().mapToInt(part -> part.size() + 2).sum();
      assertTrue(bytes <= peer.core.config().gossip().packetBytes(), bytes + " bytes");
    }
    assertEquals(3 * 4, packets.size(), "ten, three in a packet, to three members");
    assertEquals(3 * 10, packets.stream().mapToInt(packet -> packet.parts().size()).sum());
  }

  /** Each of the 36 peers sends one copy, so each of the six members gets six: the fan-out. */
  @Test
  void allPeersTogetherSendEachMemberlistMemberOneFanOutOfCopies() {
    group(35, 6);
    assertEquals(6, peer.core.fanOut());
    assertEquals(1, told(1, 10).size());
  }
}

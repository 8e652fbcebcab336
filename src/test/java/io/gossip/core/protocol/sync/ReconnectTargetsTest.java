package io.gossip.core.protocol.sync;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.member.MemberState.DEAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which failed members are pinged, and how many at a time. */
class ReconnectTargetsTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Reconnector reconnector = peer.rules.reconnector();

  private void addFailed(int count, long millisApart) {
    for (int i = 1; i <= count; i++) {
      peer.now += millisApart;
      peer.add("m" + i, address(i), DEAD, 3, Bytes.EMPTY);
    }
  }

  private List<MemberAddress> ping(int times) {
    for (int i = 0; i < times; i++) {
      reconnector.pingOverUdp(out);
    }
    return out.packets.stream().map(RecordedEffects.Packet::to).toList();
  }

  @Test
  void theLatestFailureGetsAboutAThirdOfThePings() {
    addFailed(30, 1_000);
    assertEquals(210, Collections.frequency(ping(600), address(30)), 40);
  }

  @Test
  void simultaneousFailuresHaveEqualChances() {
    addFailed(6, 0);
    List<MemberAddress> pinged = ping(600);
    for (int i = 1; i <= 6; i++) {
      assertEquals(100, Collections.frequency(pinged, address(i)), 35);
    }
  }

  @Test
  void failuresBeyondTheLatestSixtyFourAreStillPinged() {
    addFailed(80, 1_000);
    List<MemberAddress> pinged = ping(150);
    assertTrue(IntStream.rangeClosed(1, 16).anyMatch(i -> pinged.contains(address(i))));
  }

  @Test
  void aMemberThatWasNeverAliveGetsNoUdpPing() {
    peer.add("never", FIRST, DEAD, 0, Bytes.EMPTY);
    assertEquals(List.of(), ping(1));
  }

  @Test
  void atMostThirtyTwoTcpPingsAreOpen() {
    for (int i = 1; i <= 33; i++) {
      reconnector.pingOverTcp(Map.of("m" + i, address(i)), out);
    }
    assertEquals(32, out.streams.size());
    peer.rules
        .client()
        .failed(peer.now, out.streams.get(0).token(), StreamFailure.TIMEOUT, "", out);
    reconnector.pingOverTcp(Map.of("m33", address(33)), out);
    assertEquals(33, out.streams.size());
  }

  @Test
  void aUdpAckReplacesThePendingTcpPingWithAJoin() {
    peer.core.self().merged(true);
    addFailed(1, 0);
    reconnector.pingOverTcp(Map.of(), out);
    ping(1);
    assertTrue(reconnector.acked(out.packets.get(0).first(Ping.class).seqNo(), out));
    assertEquals(1, peer.rules.streams().count());
    assertTrue(peer.rules.streams().exchanging(FIRST));
  }

  @Test
  void eachOfThirtyPeersPingsOverTcpInATenthOfItsRounds() {
    addFailed(1, 0);
    for (int i = 2; i <= 30; i++) {
      peer.ours("m" + i, i);
    }
    for (int i = 0; i < 300; i++) {
      reconnector.pingOverTcp(Map.of(), out);
      reconnector.cancelTcpPing(FIRST);
    }
    assertEquals(30, out.streams.size(), 15);
  }
}

package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.IndirectPing;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Packet;
import io.gossip.core.protocol.Transport;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockedPathsTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final BlockedPaths paths = peer.rules.paths();
  private final Entry member = peer.ours("a", 1);

  /** Runs rounds in which members respond over the given transports. */
  private void rounds(int count, Transport... working) {
    for (int i = 0; i < count; i++) {
      out.clear();
      paths.due(out);
      if (List.of(working).contains(Transport.TCP)) {
        out.streams.forEach(stream -> paths.streamAnswered(stream.token()));
      }
      if (List.of(working).contains(Transport.UDP)) {
        pings().forEach(ping -> assertTrue(paths.acked(ping.seqNo())));
      }
    }
  }

  private List<Ping> pings() {
    return out.packets.stream()
        .map(packet -> packet.first(Ping.class))
        .filter(ping -> ping != null)
        .toList();
  }

  private void assertPings(int udp, int tcp) {
    assertEquals(udp, out.packets.size(), "UDP");
    assertEquals(tcp, out.streams.size(), "TCP");
  }

  private void blockUdp() {
    paths.failed(Fixture.FIRST, Transport.UDP);
    rounds(17, Transport.TCP);
  }

  @ParameterizedTest
  @CsvSource({"UDP, TCP", "TCP, UDP"})
  void fifteenRoundsWithAResponseOnlyOverTheOtherTransportAreReported(
      Transport blocked, Transport working) {
    paths.failed(Fixture.FIRST, blocked);
    rounds(16, working);
    assertEquals(List.of(), paths.names(blocked));
    rounds(1, working);
    assertEquals(List.of("a"), paths.names(blocked));
    assertEquals(List.of(), paths.names(working));
    assertEquals(MemberState.ALIVE, member.state());
  }

  @Test
  void aSingleLostPacketCostsOnePing() {
    paths.failed(Fixture.FIRST, Transport.UDP);
    rounds(1, Transport.UDP);
    assertPings(1, 0);
    long seqNo = pings().get(0).seqNo();
    rounds(1);
    assertPings(0, 0);
    assertFalse(paths.acked(seqNo));
  }

  @Test
  void aSilentMemberIsLeftToFailureDetectionAfterFiveRounds() {
    paths.failed(Fixture.FIRST, Transport.UDP);
    rounds(5);
    assertPings(1, 1);
    rounds(1);
    assertPings(0, 0);
  }

  @Test
  void aBlockedTransportIsRetriedEveryThirdRoundUntilItResponds() {
    blockUdp();
    for (int expected : new int[] {1, 0, 0, 1, 0, 0, 1, 0, 0}) {
      rounds(1);
      assertPings(expected, 0);
    }
    assertEquals(List.of("a"), paths.names(Transport.UDP));
    rounds(1, Transport.UDP);
    assertEquals(List.of(), paths.names(Transport.UDP));
  }

  @Test
  void anInconclusiveTcpCheckKeepsTheUdpReport() {
    blockUdp();
    paths.failed(Fixture.FIRST, Transport.TCP);
    rounds(8);
    assertPings(0, 0);
    assertEquals(List.of("a"), paths.names(Transport.UDP));
  }

  @Test
  void relayedAcksCountAgainstBothTransports() {
    peer.ours("relay", 2);
    paths.failed(Fixture.FIRST, Transport.UDP);
    rounds(1);
    // Relays are drawn at random, so a round may have none.
    for (int i = 0; i < 20; i++) {
      rounds(1);
      for (Packet packet : out.packets) {
        IndirectPing request = packet.first(IndirectPing.class);
        if (request != null) {
          assertEquals(Fixture.SECOND, packet.to());
          assertEquals(Fixture.FIRST, request.target());
          assertTrue(paths.acked(request.seqNo()));
        }
      }
    }
    assertEquals(List.of("a"), paths.names(Transport.UDP));
    assertEquals(List.of("a"), paths.names(Transport.TCP));
  }

  @Test
  void aRoundIsSkippedAfterALocalStall() {
    paths.failed(Fixture.FIRST, Transport.UDP);
    paths.lagged();
    rounds(1);
    assertPings(0, 0);
    rounds(1);
    assertPings(1, 0);
  }

  @Test
  void aLeavingMemberIsNeitherReportedNorRetried() {
    blockUdp();
    peer.core.members().leaving(member, true);
    assertEquals(List.of(), paths.names(Transport.UDP));
    rounds(1);
    assertPings(0, 0);
  }

  @Test
  void onlyOtherAliveMembersAreChecked() {
    peer.core.members().become(member, MemberState.SUSPECT, peer.now);
    List.of(Fixture.OWN, Fixture.FIRST, Fixture.SECOND)
        .forEach(address -> paths.failed(address, Transport.UDP));
    rounds(1);
    assertPings(0, 0);
  }

  @Test
  void atMostEightMembersAreChecked() {
    for (int i = 2; i < 12; i++) {
      paths.failed(peer.ours("n" + i, i).address(), Transport.UDP);
    }
    paths.failed(Fixture.SECOND, Transport.TCP);
    rounds(1);
    assertPings(8, 1);
  }

  @Test
  void lateResponsesStillCountAfterAnotherCheckHasEnded() {
    paths.failed(Fixture.FIRST, Transport.UDP);
    paths.failed(Fixture.FIRST, Transport.TCP);
    Entry other = peer.ours("b", 2);
    paths.failed(Fixture.SECOND, Transport.UDP);
    rounds(1);
    long seqNo = pings().get(0).seqNo();
    long token = out.streams.get(0).token();
    peer.core.members().become(other, MemberState.LEFT, peer.now);
    rounds(1);
    assertTrue(paths.acked(seqNo));
    paths.streamAnswered(token);
    rounds(1);
    assertPings(0, 0);
  }

  @Test
  void everySixtiethRoundTriesTheNextMemberByNameOverTcp() {
    peer.ours("b", 2);
    peer.ours("z", 3);
    for (String name : List.of("z", "a", "b", "z")) {
      rounds(59);
      assertPings(0, 0);
      rounds(1, Transport.TCP);
      assertPings(0, 1);
      assertEquals(name, ((Ping) out.streams.get(0).request()).node());
    }
  }
}

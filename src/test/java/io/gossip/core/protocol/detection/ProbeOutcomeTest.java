package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Detection;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.RecordedEffects.Packet;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeOutcomeTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Prober prober = peer.rules.prober();
  private final Entry target = peer.ours("a", 1);

  private long probe() {
    prober.atOnce(peer.now, target, out);
    long seqNo = out.packets.get(0).first(Ping.class).seqNo();
    prober.pingLate(peer.now + 500, seqNo, out);
    peer.now += 1_000;
    out.clear();
    return seqNo;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResponseOnlyOverTcpOrARelayStartsAUdpCheck(boolean tcp) {
    long seqNo = probe();
    if (tcp) {
      prober.tcpAcked(seqNo);
    } else {
      prober.acked(peer.now, new Ack(seqNo, Bytes.NIL, Announcement.NONE), Fixture.SECOND, out);
    }
    prober.over(peer.now, seqNo, out);
    peer.rules.paths().due(out);
    assertEquals(List.of(Fixture.FIRST), out.packets.stream().map(Packet::to).toList());
  }

  @Test
  void aStallExtendsTheProbeByOneInterval() {
    long seqNo = probe();
    prober.stoodStill(250);
    prober.over(peer.now, seqNo, out);
    assertEquals(List.of(new Delay(1_000, new Wakeup.ProbeOver(seqNo))), out.wakeups);
  }

  @ParameterizedTest
  @CsvSource({"9999, ALIVE, 1", "10000, SUSPECT, 3"})
  void aFailedProbeDuringStartupOnlyAffectsLocalHealth(long age, MemberState state, int score) {
    for (int i = 2; i < 100; i++) {
      peer.ours("n" + i, i);
    }
    long seqNo = probe();
    peer.core.self().startedAt(peer.now - age);
    prober.over(peer.now, seqNo, out);
    assertEquals(state, target.state());
    assertEquals(score, peer.core.health().score());
  }

  @Test
  void aPeerThatHearsNobodyCitesTheWholeSilence() {
    Entry other = peer.ours("b", 2);
    peer.core.health().messageReceived(970_000);
    long seqNo = probe();
    prober.over(peer.now, seqNo, out);
    assertEquals(
        List.of(new Attempt(970_000, Way.PING, "", Outcome.SILENT, 31_000)),
        other.suspicion().attempts());
  }

  @Test
  void aRelayThatSentANackIsNotSilent() {
    Entry quiet = peer.ours("c", 3);
    Probe probe = new Probe(1, target, 1_000, 0, 2_000);
    probe.askedOthers(1_500, List.of(peer.ours("b", 2), quiet));
    probe.nacked(1_900, Fixture.SECOND);
    assertEquals(List.of(target, quiet), probe.silent());
  }

  @Test
  void withoutAdaptiveTimeoutsAPingGetsTheWholeTimeout() {
    Fixture fixed =
        new Fixture(ProtocolConfig.lan().with(Detection.ALL.withAdaptiveTimeouts(false)));
    Entry near = fixed.ours("a", 1);
    RoundTrips.measured(fixed.core, near, 1);
    assertEquals(500, RoundTrips.patience(fixed.core, near));
  }
}

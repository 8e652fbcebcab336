package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.StreamFailure;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProbeTest {
  @Test
  void aFailedProbeListsEveryAttempt() {
    Fixture peer = new Fixture(ProtocolConfig.lan());
    MemberAddress there = MemberAddress.parse("10.0.0.9:7946");
    Entry relay = peer.add("relay", there, MemberState.ALIVE, 1, Bytes.EMPTY);
    Entry silent = peer.add("silent", Fixture.FIRST, MemberState.ALIVE, 1, Bytes.EMPTY);
    Entry target = peer.add("target", Fixture.SECOND, MemberState.ALIVE, 1, Bytes.EMPTY);
    Probe probe = new Probe(7, target, 1_000, 0, 2_000);
    assertFalse(probe.asked());
    assertEquals(
        List.of(new Attempt(1_000, Way.PING, "", Outcome.SILENT, 300)), probe.failures(1_300));
    probe.nacksExpected = 1;
    probe.askedOthers(1_500, List.of(relay, silent));
    probe.triedTcp(1_500);
    assertTrue(probe.asked());
    probe.nacked(1_900, there);
    probe.nacked(1_950, there);
    assertEquals(1, probe.nacks);
    probe.tcpFailed(1_600, StreamFailure.REFUSED);
    assertEquals(
        List.of(
            new Attempt(1_000, Way.PING, "", Outcome.SILENT, 500),
            new Attempt(1_500, Way.INDIRECT, "relay", Outcome.NACK, 400),
            new Attempt(1_500, Way.INDIRECT, "silent", Outcome.SILENT, 500),
            new Attempt(1_500, Way.TCP, "", Outcome.REFUSED, 100)),
        probe.failures(2_000));
  }
}

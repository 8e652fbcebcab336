package io.gossip.protocol.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.protocol.Fixture;
import io.gossip.protocol.ProtocolConfig;
import io.gossip.protocol.StreamFailure;
import io.gossip.protocol.context.Probe;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is told of a suspicion while it runs, and what was tried before it. */
class SuspicionTest {
  private static final long BEGAN = 10_000;

  private final Suspicion suspicion = new Suspicion("a", BEGAN, 2, 4_000, 24_000);

  @Test
  void eachOfEnoughOthersShortensIt() {
    assertEquals(BEGAN + 24_000, suspicion.endsAt());
    assertFalse(suspicion.confirm("a"), "its accuser says nothing new");
    assertTrue(suspicion.confirm("b"));
    assertFalse(suspicion.confirm("b"));
    assertTrue(suspicion.endsAt() < BEGAN + 24_000 && suspicion.endsAt() > BEGAN + 4_000);
    assertTrue(suspicion.confirm("c"));
    assertEquals(BEGAN + 4_000, suspicion.endsAt());
    assertFalse(suspicion.confirm("d"), "no more are needed");
    assertEquals(
        new Evidence.Accusation("a", List.of("b", "c"), BEGAN, 4_000), suspicion.accusation());
  }

  @Test
  void usersSeeHowMuchOfItHasRun() {
    assertEquals(0, suspicion.share(BEGAN - 1));
    assertEquals(0.25, suspicion.share(BEGAN + 6_000));
    assertEquals(1, suspicion.share(BEGAN + 90_000));
  }

  @Test
  void ofManyAttemptsTheFirstAndTheLastAreKept() {
    int most = Evidence.MAX_ATTEMPTS;
    IntStream.range(0, most + 5)
        .mapToObj(i -> new Attempt(i, Way.PING, "", Outcome.SILENT, 1))
        .forEach(attempt -> suspicion.note(List.of(attempt)));
    List<Attempt> kept = suspicion.attempts();
    assertEquals(most, kept.size());
    assertEquals(0, kept.get(0).at());
    assertEquals(most + 4, kept.get(most - 1).at());
  }

  @Test
  void aFailedProbeNamesAllWhoTried() {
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

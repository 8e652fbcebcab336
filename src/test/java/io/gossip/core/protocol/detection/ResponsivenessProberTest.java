package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResponsivenessProberTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final ResponsivenessProber prober = new ResponsivenessProber(peer.core);
  private final Entry member = peer.ours("a", 1);

  private List<String> use(String... names) {
    return prober.inUse(peer.now, List.of(names), out);
  }

  /** Returns the ticks, counted from 1, in which a ping was sent. */
  private List<Integer> tick(int count) {
    List<Integer> pinged = new ArrayList<>();
    for (int tick = 1; tick <= count; tick++) {
      out.clear();
      peer.now += 100;
      prober.due(peer.now, out);
      if (!out.packets.isEmpty()) {
        pinged.add(tick);
      }
    }
    return pinged;
  }

  private List<String> pinged() {
    return out.packets.stream().map(packet -> packet.first(Ping.class).node()).toList();
  }

  private boolean ack() {
    return prober.acked(peer.now, out.packets.get(0).first(Ping.class).seqNo());
  }

  private void measureShortRoundTrip() {
    member.rttMillis(1);
    RoundTrips.measured(member, 1);
  }

  @Test
  void onlyOtherPresentMembersAreProbed() {
    peer.add("dead", Fixture.SECOND, MemberState.DEAD, 1, Bytes.EMPTY);
    use("self", "dead", "unknown");
    assertEquals(List.of(), out.wakeups);
    use("a");
    use("a");
    assertEquals(List.of(new Delay(100, new Wakeup.ResponsivenessDue())), out.wakeups);
    tick(1);
    assertEquals(List.of("a"), pinged());
  }

  @Test
  void probingEndsTwoSecondsAfterTheLastUse() {
    use("a");
    tick(5);
    use("a");
    tick(21);
    assertEquals(1, out.wakeups.size());
    tick(1);
    assertEquals(List.of(), out.wakeups);
  }

  @Test
  void aNearbyMemberIsRetriedEveryTickUntilTheTimeout() {
    measureShortRoundTrip();
    use("a");
    assertEquals(List.of(1, 2, 3, 4, 5, 7, 9), tick(10));
  }

  @Test
  void anUnmeasuredMemberIsRetriedOnlyAfterTheProbeTimeout() {
    use("a");
    assertEquals(List.of(1, 3, 5, 6, 7, 9), tick(10));
  }

  @Test
  void aMemberThatHasNeverRespondedOverUdpIsNotReported() {
    use("a");
    tick(15);
    assertEquals(List.of(), use("a"));
  }

  @Test
  void aNearbyMemberIsReportedAfterHalfASecondOfSilence() {
    measureShortRoundTrip();
    use("a");
    tick(5);
    assertEquals(List.of(), use("a"));
    tick(1);
    assertEquals(List.of("a"), use("a"));
    assertEquals(List.of(), use("other"));
    assertEquals(MemberState.ALIVE, member.state());
  }

  @Test
  void silenceCountsFromTheFirstUnansweredPing() {
    use("a");
    tick(1);
    assertTrue(ack());
    assertFalse(ack(), "a duplicate");
    assertEquals(List.of(2), tick(2));
    tick(6);
    assertEquals(List.of(), use("a"));
    tick(1);
    assertEquals(List.of("a"), use("a"));
  }

  @ParameterizedTest
  @CsvSource({"500, false", "501, true"})
  void onlyATimelyAckClearsTheReport(long delay, boolean reported) {
    measureShortRoundTrip();
    use("a");
    tick(7);
    peer.now += delay;
    ack();
    tick(1);
    assertEquals(reported, use("a").contains("a"));
  }

  @ParameterizedTest
  @CsvSource({"99, true", "100, false"})
  void aLateTickDoesNotCountAsSilence(long lateness, boolean counted) {
    measureShortRoundTrip();
    use("a");
    tick(5);
    peer.now += lateness;
    assertEquals(List.of(), tick(1));
    assertEquals(counted, use("a").contains("a"));
  }

  @Test
  void aFailedMemberIsNoLongerProbedOrReported() {
    measureShortRoundTrip();
    use("a");
    tick(6);
    peer.core.members().become(member, MemberState.DEAD, peer.now);
    assertEquals(List.of(), tick(2));
    assertEquals(List.of(), use("a"));
  }

  @Test
  void manyMembersTakeTurnsInGroupsOfTwenty() {
    List<String> names =
        IntStream.range(2, 62).mapToObj(i -> peer.ours("n" + i, i).name()).toList();
    prober.inUse(peer.now, names, out);
    for (int first : new int[] {0, 20, 40, 0}) {
      tick(1);
      assertEquals(names.subList(first, first + 20), pinged());
    }
  }
}

package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Suspect;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspicionDelayTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final List<Entry> members =
      IntStream.rangeClosed(1, 6).mapToObj(i -> peer.ours("n" + i, i)).toList();
  private final Entry first = members.get(0);
  private final SuspectRule rule = peer.rules.suspectRule();

  private void suspect(int count) {
    for (Entry member : members.subList(0, count)) {
      for (String accuser : List.of("self", "n5", "n6")) {
        rule.apply(peer.now, new Suspect(3, member.name(), accuser), null, out);
      }
    }
  }

  private MemberState stateAfter(long millis) {
    out.clear();
    peer.rules.woken(peer.now + millis, new Wakeup.SuspicionOver("n1", 3, peer.now), out);
    return first.state();
  }

  @Test
  void aSingleSuspicionEndsWithoutALastCall() {
    suspect(1);
    assertEquals(MemberState.DEAD, stateAfter(4_000));
    assertEquals(List.of(), out.packets);
  }

  @Test
  void overlappingSuspicionsGetALastCall() {
    suspect(2);
    assertEquals(MemberState.SUSPECT, stateAfter(4_000));
    assertEquals(new Suspect(3, "n1", "self"), out.packets.get(0).first(Suspect.class));
    assertEquals(MemberState.SUSPECT, stateAfter(4_499));
    assertEquals(MemberState.DEAD, stateAfter(4_500));
  }

  @ParameterizedTest
  @CsvSource({"SILENT, 24000", "REFUSED, 4000"})
  void aMinorityWaitsForTheLongestTimeoutUnlessThePortRefuses(Outcome outcome, long timeout) {
    suspect(4);
    rule.accuse(peer.now, first, List.of(new Attempt(peer.now, Way.TCP, "", outcome, 1)), out);
    assertEquals(MemberState.SUSPECT, stateAfter(timeout - 1));
    assertEquals(List.of(1L), out.wakeups.stream().map(Delay::millis).toList());
    assertEquals(MemberState.SUSPECT, stateAfter(timeout));
    assertEquals(MemberState.DEAD, stateAfter(timeout + 500));
  }

  @ParameterizedTest
  @CsvSource({"2, 4000", "4, 8000", "20, 16000"})
  void falseAlarmsLengthenASuspicionUpToFourTimes(int alarms, long timeout) {
    for (int i = 0; i < alarms; i++) {
      peer.core.recordFlap(peer.now, first, false);
    }
    suspect(1);
    assertEquals(peer.now + timeout, first.suspicion().endsAt());
  }

  @Test
  void aSuspicionWaitsForTheSocketBufferOnlyOnce() {
    suspect(1);
    assertTrue(first.suspicion().waitAfterStall(peer.now));
    assertTrue(first.suspicion().waitAfterStall(peer.now + 100));
    assertFalse(first.suspicion().waitAfterStall(peer.now + 101));
  }

  @Test
  void aRefusedPeerSuspectsNobody() {
    peer.core.self().refused(true);
    suspect(1);
    assertEquals(MemberState.ALIVE, first.state());
  }
}

package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Formulas;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whatever clocks and timers do, a suspicion ends. */
class SuspicionOverTest {
  private static final MemberAddress WHERE = MemberAddress.parse("10.0.1.1:7946");

  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final Entry other = fixture.add("n1", WHERE, MemberState.ALIVE, 1, Bytes.EMPTY);

  private RecordedEffects.Delay last() {
    return fixture.out.wakeups.get(fixture.out.wakeups.size() - 1);
  }

  private void wake(RecordedEffects.Delay delay) {
    fixture.rules.woken(fixture.now, delay.wakeup(), fixture.out);
  }

  /** Seed 896: a clock that ran fast woke a peer a millisecond before the end, and never again. */
  @Test
  void aTimerThatComesTooEarlyIsAskedForAgain() {
    fixture.rules.suspectRule().accuse(fixture.now, other, List.of(), fixture.out);
    RecordedEffects.Delay end = last();
    fixture.now += end.millis() - 1;
    wake(end);
    assertEquals(MemberState.SUSPECT, other.state());
    assertEquals(1, last().millis());
    fixture.now += 1;
    wake(last());
    assertEquals(MemberState.DEAD, other.state());
  }

  /** Who can confirm are all but the suspect and ourselves: with too few nobody waits for them. */
  @Test
  void aSuspicionIsAsShortAsItGetsWhereTooFewCouldConfirmIt() {
    for (int others = 1; others <= 6; others++) {
      Fixture group = new Fixture(ProtocolConfig.lan());
      Entry silent = other(group, 1);
      for (int i = 2; i <= others; i++) {
        other(group, i);
      }
      group.rules.suspectRule().accuse(group.now, silent, List.of(), group.out);
      long shortest = Formulas.suspicionMillis(4, others + 1, 1_000);
      long length = silent.suspicion().endsAt() - group.now;
      assertEquals(others - 1 < 2 ? shortest : 6 * shortest, length, others + " others");
    }
  }

  private static Entry other(Fixture group, int number) {
    MemberAddress where = MemberAddress.parse("10.0.1." + number + ":7946");
    return group.add("n" + number, where, MemberState.ALIVE, 1, Bytes.EMPTY);
  }
}

package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Refusal;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When another host may take over the name of a member that is gone. */
class NameReclaimTest {
  private static final long HOUR = 3_600_000;

  /** The owner of the name, at first the first address, after a claim from the second. */
  private static Fixture claimed(long reclaimMillis, MemberState state, long goneFor) {
    ProtocolConfig lan = ProtocolConfig.lan();
    ProtocolConfig config =
        new ProtocolConfig(
            lan.probing(),
            lan.suspicions(),
            lan.gossip(),
            lan.repair(),
            new ProtocolConfig.Memory(reclaimMillis, 24 * HOUR, 24 * HOUR, 1_000, 100));
    Fixture fixture = new Fixture(config);
    fixture.add("n", Fixture.FIRST, state, 5, Bytes.EMPTY);
    fixture.now += goneFor;
    Alive claim = new Alive(6, "n", Fixture.SECOND, Bytes.EMPTY, Fixture.PLAIN, Announcement.NONE);
    fixture.rules.aliveRule().apply(fixture.now, claim, Fixture.SECOND, fixture.out);
    return fixture;
  }

  private static void assertTaken(Fixture fixture) {
    assertEquals(Fixture.SECOND, fixture.core.members().get("n").address());
    assertEquals(List.of(), fixture.out.refusals);
  }

  private static void assertKept(Fixture fixture) {
    assertEquals(Fixture.FIRST, fixture.core.members().get("n").address());
    assertEquals(List.of(Refusal.CONFLICT), fixture.out.refusals);
  }

  /** {@code deadNodeReclaimMillis}: 0 for never. */
  @Test
  void withoutAReclaimTimeADeadMemberKeepsItsName() {
    assertKept(claimed(0, MemberState.DEAD, HOUR));
    assertKept(claimed(0, MemberState.DEAD, 23 * HOUR));
  }

  @Test
  void aDeadMemberKeepsItsNameForTheReclaimTime() {
    assertKept(claimed(30_000, MemberState.DEAD, 30_000));
    assertTaken(claimed(30_000, MemberState.DEAD, 30_001));
  }

  @Test
  void aMemberThatHasLeftFreesItsNameAtOnce() {
    assertTaken(claimed(0, MemberState.LEFT, 0));
    assertTaken(claimed(30_000, MemberState.LEFT, 0));
  }

  @Test
  void aLiveMemberKeepsItsName() {
    assertKept(claimed(30_000, MemberState.ALIVE, HOUR));
    assertKept(claimed(30_000, MemberState.SUSPECT, HOUR));
  }
}

package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalHealthTest {
  @Test
  void onlyAFewMembersAreDeclaredFailedWithoutASuspicion() {
    for (int[] membersAndLimit : new int[][] {{5, 2}, {40, 2}, {41, 3}, {100, 5}}) {
      LocalHealth.CrashLimit limit = new LocalHealth.CrashLimit();
      for (int i = 0; i < membersAndLimit[1]; i++) {
        assertTrue(limit.allows(1_000, membersAndLimit[0], 0));
        limit.record(1_000);
      }
      assertFalse(limit.allows(10_999, membersAndLimit[0], 0));
      assertTrue(limit.allows(11_000, membersAndLimit[0], 0));
    }
  }

  @Test
  void refusingPortsCountTowardsTheLimitUnlessAProcessHasJustExited() {
    LocalHealth.CrashLimit limit = new LocalHealth.CrashLimit();
    assertTrue(limit.allows(1_000, 30, 1));
    assertFalse(limit.allows(1_000, 30, 2));
    limit.lift(1_000);
    assertTrue(limit.allows(2_999, 30, 9));
    assertFalse(limit.allows(3_000, 30, 9));
  }

  @Test
  void aMemberThatRefutedIsDoubtedForFourSecondsEvenIfItSendsAnotherUpdate() {
    Fixture peer = new Fixture(ProtocolConfig.lan());
    peer.rules.suspectRule().accuse(peer.now, peer.ours("a", 1), List.of(), peer.out);
    for (int incarnation : List.of(4, 5)) {
      Alive update =
          new Alive(
              incarnation, "a", Fixture.FIRST, Bytes.EMPTY, Fixture.PLAIN, Announcement.PLAIN);
      peer.rules.aliveRule().apply(peer.now, update, Fixture.FIRST, peer.out);
    }
    assertTrue(peer.core.health().doubtsAccuser(peer.now + 3_999, "a"));
    assertFalse(peer.core.health().doubtsAccuser(peer.now + 4_000, "a"));
  }
}

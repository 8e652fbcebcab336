package io.gossip.core.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DisputedMembersTest {
  private final Set<String> gone = new HashSet<>(Set.of("a", "b"));
  private final DisputedMembers disputed = new DisputedMembers(gone::contains);

  @Test
  void aJoinWaitsUntilEveryDisputedMemberIsBack() {
    disputed.listedAlive(0, "present");
    assertFalse(disputed.awaited(0));
    disputed.listedAlive(0, "a");
    disputed.listedAlive(0, "b");
    gone.remove("a");
    assertTrue(disputed.awaited(10));
    gone.remove("b");
    assertFalse(disputed.awaited(20));
  }

  @Test
  void membersThatHaveReallyFailedDelayAJoinByThreeSecondsInTotal() {
    disputed.listedAlive(0, "a");
    disputed.listedAlive(2_000, "b");
    assertTrue(disputed.awaited(2_999));
    assertFalse(disputed.awaited(3_000));
    disputed.listedAlive(4_000, "a");
    assertFalse(disputed.awaited(4_000));
  }
}

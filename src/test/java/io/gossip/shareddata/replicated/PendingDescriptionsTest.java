package io.gossip.shareddata.replicated;

import static io.gossip.shareddata.replicated.PendingDescriptions.MAX_WAIT_MILLIS;
import static io.gossip.shareddata.replicated.PendingDescriptions.SETTLE_MILLIS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PendingDescriptionsTest {
  private long now;
  private final PendingDescriptions pending =
      new PendingDescriptions(() -> now, member -> !member.equals("serf"));

  private void member(String name, MemberState state) {
    pending.changed(
        SampleMembers.event("r", 1, MemberEventType.UPDATE, SampleMembers.plain(name, state, 1)));
  }

  private void state(String name, String key, String value, boolean stale) {
    pending.stateChanged(
        new StateEntry(
            name, key, Bytes.ofText(value), StateVersion.ZERO, 0, OptionalLong.empty(), "", stale));
  }

  @Test
  void aMemberIsAwaitedUntilItsDescriptionArrivesAndAgainWhenItReturns() {
    member("a", MemberState.ALIVE);
    assertTrue(pending.any());
    state("a", VertxNode.KEY, "{}", false);
    assertFalse(pending.any());

    member("a", MemberState.DEAD);
    state("a", VertxNode.KEY, "", false);
    assertFalse(pending.any());
    now += 2 * MAX_WAIT_MILLIS;
    member("a", MemberState.ALIVE);
    assertTrue(pending.any());
  }

  @Test
  void theWaitIsBounded() {
    member("a", MemberState.ALIVE);
    now += MAX_WAIT_MILLIS - 1;
    member("a", MemberState.SUSPECT);
    assertTrue(pending.any());
    now++;
    assertFalse(pending.any());
  }

  @Test
  void serfAgentsAndPlainPeersAreRecognized() {
    member("serf", MemberState.ALIVE);
    member("plain", MemberState.ALIVE);
    state("plain", "gossip.config", "{}", false);
    assertTrue(pending.any());
    now += SETTLE_MILLIS;
    assertFalse(pending.any());
  }

  @Test
  void restoredSettingsProveNothing() {
    state("a", "gossip.config", "{}", true);
    member("a", MemberState.ALIVE);
    now += SETTLE_MILLIS;
    assertTrue(pending.any());
  }
}

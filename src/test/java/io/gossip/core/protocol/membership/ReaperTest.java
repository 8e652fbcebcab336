package io.gossip.core.protocol.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.RecordedEffects.Delay;
import io.gossip.core.protocol.Setting;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Members;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReaperTest {
  private static final long DAY = 86_400_000;

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Members members = peer.core.members();
  private final Reaper reaper = new Reaper(peer.core);

  @Test
  void aRestoredMemberIsHiddenAfterADayAndForgottenAfterTwo() {
    reaper.due(peer.now, out);
    assertEquals(List.of(new Delay(15_000, new Wakeup.ReapDue())), out.wakeups);
    MemberRecord stored =
        new MemberRecord(
            "a",
            Fixture.FIRST,
            Bytes.EMPTY,
            Fixture.PLAIN,
            3,
            MemberState.LEFT,
            peer.now,
            Double.NaN,
            0,
            0,
            0);
    members.createGone(stored);
    assertEquals(stored, members.get("a").record(peer.now));
    reaper.due(peer.now + DAY, out);
    assertTrue(members.get("a").shown());
    reaper.due(peer.now + DAY + 1, out);
    assertFalse(members.get("a").shown());
    reaper.due(peer.now + 2 * DAY + 1, out);
    assertNull(members.get("a"));
  }

  @ParameterizedTest
  @CsvSource({"REAP_AFTER, true", "TOMBSTONE_AFTER, false"})
  void theLongestRetentionKeepsAFailedMember(Setting retention, boolean shown) {
    Fixture keeping =
        new Fixture(Setting.change(ProtocolConfig.lan(), Map.of(retention, Long.MAX_VALUE)));
    keeping.add("a", Fixture.FIRST, MemberState.DEAD, 3, Bytes.EMPTY);
    Reaper keepingReaper = new Reaper(keeping.core);
    keepingReaper.dropGone(keeping.now + DAY);
    keepingReaper.due(keeping.now + 365 * DAY, keeping.out);
    assertEquals(shown, keeping.core.members().get("a").shown());
  }
}

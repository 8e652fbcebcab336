package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Announcement.Away;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import org.junit.jupiter.api.Test;

class MaintenanceTest {
  private static final long TEN_MINUTES = 600_000;

  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final Entry member = fixture.add("n", Fixture.FIRST, MemberState.ALIVE, 3, Bytes.EMPTY);

  private void told(long incarnation, Away away) {
    Alive claim =
        new Alive(
            incarnation, "n", Fixture.FIRST, Bytes.EMPTY, Fixture.PLAIN, Announcement.of(away));
    fixture.rules.aliveRule().apply(fixture.now, claim, Fixture.FIRST, fixture.out);
  }

  /** Its clock is ten minutes slow, as after a boot without a battery or a network. */
  @Test
  void aWindowLastsAsAnnouncedDespiteClockSkew() {
    long theirs = fixture.now - TEN_MINUTES;
    told(4, new Away(theirs + 120_000, 120_000));
    assertEquals(fixture.now + 120_000, member.awayUntil());
    fixture.now += 30_000;
    told(5, new Away(theirs + 120_000, 89_900));
    assertEquals(fixture.now + 90_000, member.awayUntil(), "told again it is the same one");
  }

  @Test
  void withEqualClocksAllMembersReportTheSameEnd() {
    long until = fixture.now + 120_000;
    told(4, new Away(until, 120_300));
    assertEquals(until, member.awayUntil());
  }

  /** The time server answered after the peer had started. */
  @Test
  void settingTheClockForwardDoesNotEndAWindow() {
    told(4, new Away(fixture.now + 60_000, 60_000));
    fixture.rules.maintenance().clockSet(fixture.now + TEN_MINUTES, TEN_MINUTES, fixture.out);
    fixture.now += TEN_MINUTES;
    assertEquals(fixture.now + 60_000, member.awayUntil());
    Wakeup over = new Wakeup.AwayOver("n", fixture.now + 60_000);
    assertTrue(fixture.out.wakeups.contains(new RecordedEffects.Delay(60_000, over)));
  }

  @Test
  void withoutADurationTheEndTimeCounts() {
    told(4, new Away(fixture.now + 60_000, 0));
    assertEquals(fixture.now + 60_000, member.awayUntil());
  }
}

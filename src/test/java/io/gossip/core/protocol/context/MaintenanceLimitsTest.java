package io.gossip.core.protocol.context;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaintenanceLimitsTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Maintenance maintenance = peer.rules.maintenance();
  private final Entry member = peer.ours("a", 1);

  private static Alive claim(Announcement announcement) {
    return new Alive(4, "a", Fixture.FIRST, Bytes.EMPTY, Fixture.PLAIN, announcement);
  }

  private boolean hear(Away away) {
    return maintenance.heard(peer.now, claim(Announcement.of(away)), member, out);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true", "608400000, true", "608400001, false"})
  void aWindowMustEndWithinSevenDaysAndAnHour(long millis, boolean accepted) {
    assertEquals(accepted, hear(new Away(peer.now + millis, 0)));
    assertEquals(accepted ? 1 : 0, out.wakeups.size());
  }

  @ParameterizedTest
  @CsvSource({"62000, 1060000", "62001, 1062001"})
  void clocksWithinTwoSecondsCountAsEqual(long remaining, long end) {
    hear(new Away(1_060_000, remaining));
    assertEquals(end, member.awayUntil());
  }

  @ParameterizedTest
  @CsvSource({"62000, false", "62001, true"})
  void anEndWithinTwoSecondsOfTheKnownOneIsNoChange(long remaining, boolean changed) {
    hear(new Away(5, 60_000));
    assertEquals(
        changed,
        maintenance.news(peer.now, claim(Announcement.of(new Away(5, remaining))), member));
  }

  @Test
  void aClaimWithoutAWindowIsAChangeOnlyWhileOneRuns() {
    hear(new Away(1_060_000, 0));
    assertTrue(maintenance.news(1_059_999, claim(Announcement.PLAIN), member));
    assertFalse(maintenance.news(1_060_000, claim(Announcement.PLAIN), member));
  }

  @Test
  void anExpiredWindowIsCleared() {
    hear(new Away(1_060_000, 0));
    maintenance.over(1_060_000, out.wakeup(Wakeup.AwayOver.class), out);
    assertEquals(0, member.awayUntil());
  }

  @Test
  void settingTheClockStartsNoWindow() {
    maintenance.clockSet(peer.now, 60_000, out);
    assertEquals(0, member.awayUntil());
  }
}

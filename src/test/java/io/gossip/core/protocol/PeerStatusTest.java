package io.gossip.core.protocol;

import static io.gossip.core.protocol.Fixture.FIRST;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Ack;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Watch;
import io.gossip.member.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a peer reports about another from the responses to its pings. */
class PeerStatusTest {
  private final SwimDriver driver = new SwimDriver();
  private final Swim swim = driver.swim;
  private final RecordedEffects out = driver.out;

  @BeforeEach
  void start() {
    driver.startWithPeer();
  }

  @Test
  void roundTripsUseTheMonotonicClock() {
    swim.at(1_000_000);
    driver.fire(Wakeup.ProbeDue.class);
    swim.at(3_500_000);
    driver.ack(Announcement.PLAIN);
    assertEquals(Map.of("peer", 2.5), out.measured);
  }

  @Test
  void theLatestDigestShowsWhetherTheViewsAgree() {
    driver.fire(Wakeup.ProbeDue.class);
    driver.ack(Announcement.of(new Announcement.Digest(1, 2)));
    assertEquals(List.of("peer"), swim.differing());
    assertFalse(swim.confirmed());
    driver.fire(Wakeup.ProbeDue.class);
    driver.ack(Announcement.of(swim.digest()));
    assertEquals(List.of(), swim.differing());
    assertTrue(swim.confirmed());
  }

  @Test
  void aMemberInUseIsReportedWhenItStopsResponding() {
    assertEquals(List.of(), swim.inUse(driver.now, Set.of("peer"), out));
    driver.fire(Wakeup.ResponsivenessDue.class);
    driver.ack(Announcement.PLAIN);
    for (int i = 0; i < 10; i++) {
      driver.fire(Wakeup.ResponsivenessDue.class);
    }
    assertEquals(List.of("peer"), swim.inUse(driver.now, Set.of("peer"), out));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tcpIsReportedAsBlockedIfOnlyUdpRespondsUnlessThisPeerStalls(boolean stalls) {
    swim.streamFailed(driver.now, swim.join(FIRST, out), StreamFailure.TIMEOUT, "", out);
    for (int i = 0; i < 20; i++) {
      if (stalls) {
        swim.lagged(driver.now, 900, out);
      }
      out.packets.clear();
      driver.fire(Wakeup.ProbeDue.class);
      for (RecordedEffects.Packet packet : List.copyOf(out.packets)) {
        driver.receive(new Ack(packet.first(Ping.class).seqNo(), Bytes.NIL, Announcement.PLAIN));
      }
    }
    assertEquals(stalls ? List.of() : List.of("peer"), swim.blocked(Transport.TCP));
    assertEquals(List.of(), swim.blocked(Transport.UDP));
  }

  @Test
  void aClosedMonitoringConnectionTriggersAConnectionAttempt() {
    driver.fire(Wakeup.WatchDue.class);
    long token = out.watches.get(0).token();
    swim.watchOpened(driver.now, token, new Watch("peer", 1), out);
    assertEquals(1, swim.watches());
    out.clear();
    swim.watchClosed(driver.now, token, out);
    assertEquals(0, swim.watches());
    assertEquals(FIRST, driver.lastStream().to());
  }
}

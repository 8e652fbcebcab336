package io.gossip.core.protocol;

import static io.gossip.core.protocol.Fixture.OWN;
import static io.gossip.core.protocol.Fixture.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Dead;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Notice;
import io.gossip.core.message.Suspect;
import io.gossip.core.message.Wave;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a peer announces changes to its own address, metadata and state. */
class OwnUpdatesTest {
  private final SwimDriver driver = new SwimDriver();
  private final Swim swim = driver.swim;
  private final RecordedEffects out = driver.out;

  @BeforeEach
  void start() {
    driver.startWithPeer();
  }

  private List<GossipMessage> pushed() {
    out.packets.clear();
    driver.fire(Wakeup.RumoursDue.class);
    return out.packets.get(0).first(Wave.class).rumours().stream().map(Encoded::message).toList();
  }

  private static Alive alive(long incarnation, MemberAddress at, Bytes meta) {
    return new Alive(incarnation, "self", at, meta, Fixture.PLAIN, Announcement.PLAIN);
  }

  @Test
  void newMetadataIsPushed() {
    swim.setMeta(driver.now, Bytes.ofText("tags"), out);
    assertEquals(List.of(alive(2, OWN, Bytes.ofText("tags"))), pushed());
  }

  @Test
  void maintenanceIsPushed() {
    long until = driver.now + 60_000;
    swim.away(driver.now, 60_000, out);
    assertEquals(
        until, ((Alive) pushed().get(0)).announcement().field(Announcement.Away.class).until());
  }

  @Test
  void aMoveIsAnnouncedDirectlyAndPushed() {
    swim.move(driver.now, SECOND, out);
    assertEquals(alive(2, SECOND, Bytes.EMPTY), out.packets.get(0).first(Alive.class));
    assertEquals(List.of(alive(2, SECOND, Bytes.EMPTY)), pushed());
    assertEquals(MemberEventType.UPDATE, out.changes.get(0).type());
    assertEquals("moved from 127.0.0.1:7946 to 10.0.0.2:7946", out.changes.get(0).reason());
  }

  @Test
  void aMoveClosesMonitoringConnectionsAndContactsTheSeeds() {
    driver.fire(Wakeup.WatchDue.class);
    out.clear();
    swim.move(driver.now, SECOND, out);
    assertEquals(List.of(out.watches.get(0).token()), out.closed);
    driver.fire(Wakeup.RejoinDue.class);
    assertEquals(List.of("seed"), out.resolves);
  }

  @Test
  void aMoveReplacesAQueuedRefutation() {
    driver.receive(new Suspect(1, "self", "peer"));
    assertEquals(1, swim.queued());
    swim.move(driver.now, SECOND, out);
    assertEquals(1, swim.queued());
  }

  @Test
  void theFormerAddressIsNotANameConflict() {
    swim.move(driver.now, SECOND, out);
    driver.receive(alive(1, OWN, Bytes.EMPTY));
    assertEquals(List.of(Refusal.STALE), out.refusals);
    driver.receive(alive(5, OWN, Bytes.EMPTY));
    assertEquals(List.of(Refusal.STALE, Refusal.CONFLICT), out.refusals);
  }

  @Test
  void aMoveAfterALeaveIsAnnouncedOnlyByTheRejoin() {
    swim.leave(driver.now, out);
    assertEquals("self", ((Dead) pushed().get(0)).node());
    out.clear();
    swim.move(driver.now, SECOND, out);
    assertEquals(List.of(), out.packets);
    assertEquals(List.of(), out.changes);
    swim.rejoin(driver.now, out);
    assertEquals(List.of(alive(2, SECOND, Bytes.EMPTY)), pushed());
  }

  @Test
  void theQueueLengthCountsUpdatesEventsAndMessages() {
    swim.setMeta(driver.now, Bytes.ofText("tags"), out);
    swim.door().broadcast(Lane.EVENT, Bytes.ofText("event"));
    swim.door().offer(Lane.NOTICE, new Notice(1, "self", true, Bytes.EMPTY, ""));
    assertEquals(3, swim.queued());
  }
}

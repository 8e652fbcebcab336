package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Origin;
import io.gossip.core.peer.Peer;
import io.gossip.core.peer.PeerEffects;
import io.gossip.core.protocol.Identity;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.StateEntry;
import io.gossip.node.HandTimers;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A peer publishes its settings once, a few seconds after it has met other members. */
class OwnSettingsTest {
  private static final Bytes VALUE = Bytes.ofText("{\"version\":\"1\"}");
  private static final int BEFORE = 5 + 2;

  private final Vertx vertx = Vertx.vertx();
  private final HandTimers timers = new HandTimers();
  private final LonePeer lone = new LonePeer(vertx, new MonotonicClock());
  private final NodeParts parts = lone.parts;
  private final PeerEffects effects = lone.effects;
  private final Peer peer = lone.peer;
  private final Promise<Bytes> value = Promise.promise();
  private OwnSettings settings;

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private void start() {
    lone.start();
    settings = new OwnSettings(timers.vertx(), value::future, 2, peer, effects, parts);
  }

  private void startInCompany() {
    start();
    otherJoins();
  }

  private void otherJoins() {
    MemberAddress there = MemberAddress.parse("127.0.0.1:7947");
    Identity own = peer.identity();
    peer.received(
        now(),
        new Origin(there, 100),
        new Alive(1, "b", there, own.meta(), own.versions(), Announcement.NONE),
        effects);
    assertEquals(2, peer.counts().alive());
  }

  private long now() {
    return parts.clock().now();
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      assertEquals(List.of(1_000L), timers.set(), "a look each second");
      timers.fire();
    }
  }

  private Bytes said() {
    StateEntry entry = peer.state().get(now(), "a", OwnSettings.KEY);
    return entry == null ? null : entry.value();
  }

  @Test
  void settingsArePublishedOnceAndTheTimerEnds() {
    startInCompany();
    value.complete(VALUE);
    look(BEFORE);
    assertNull(said(), "a group that forms has more urgent things to say");
    look(1);
    assertEquals(VALUE, said());
    assertEquals(List.of(), timers.set());
  }

  @Test
  void waitsUntilTheSettingsAreKnown() {
    startInCompany();
    look(BEFORE + 3);
    assertNull(said());
    value.complete(VALUE);
    look(1);
    assertEquals(VALUE, said());
  }

  @Test
  void aPeerThatIsAloneHasLeftOrHasStoppedPublishesNothing() {
    start();
    value.complete(VALUE);
    look(2 * BEFORE);
    assertNull(said(), "nobody would hear it");

    otherJoins();
    parts.inputs().detach();
    look(BEFORE + 1);
    assertNull(said());
    parts.inputs().attach(peer, effects);
    parts.leave().begin(() -> {});
    look(BEFORE + 1);
    assertNull(said());
    settings.close();
    assertEquals(List.of(), timers.set());
  }

  @Test
  void aFullStateIsCounted() {
    startInCompany();
    value.complete(VALUE);
    peer.state().set(now(), "mine", Bytes.wrap(new byte[65_530]), 0, "", effects);
    peer.state().set(now(), "singleton.x", Bytes.wrap(new byte[65_520]), 0, "", effects);
    look(BEFORE + 1);
    assertNull(said());
    assertEquals(1, parts.counters().get("refused.settings-key"));
    assertEquals(List.of(), timers.set());
  }
}

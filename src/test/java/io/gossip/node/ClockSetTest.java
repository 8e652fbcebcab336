package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.StateEntry;
import io.gossip.node.runtime.GossipNode;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A host whose clock is set while its peer runs. */
@Timeout(90)
@Slow
class ClockSetTest {
  private static final long DAY = 86_400_000;

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  @ParameterizedTest
  @ValueSource(longs = {DAY, -DAY})
  void aClockStepRightAfterTheStartLosesNoMember(long error) throws Exception {
    AtomicLong behind = new AtomicLong(error);
    List<MemberEvent> events = new CopyOnWriteArrayList<>();
    GossipNode late =
        new GossipNode(
            vertx,
            LoopbackPeers.quick("late"),
            events::add,
            UserState.NONE,
            new MonotonicClock(() -> System.currentTimeMillis() - behind.get(), System::nanoTime),
            new GossipVerticle.SocketAndTimer(vertx));
    late.start().await(20, TimeUnit.SECONDS);
    List<String> seeds = List.of("127.0.0.1:" + late.actualPort());
    GossipNode other =
        LoopbackPeers.node(vertx, LoopbackPeers.quick("other").setSeeds(seeds), events::add);
    other.start().await(20, TimeUnit.SECONDS);
    for (GossipNode node : List.of(late, other)) {
      Waiting.until(vertx, 20, node::members, list -> list.members().size() == 2);
    }
    behind.set(0);
    other.setTags(Map.of("a", "1")).await(10, TimeUnit.SECONDS);
    MemberEvent update =
        Waiting.until(
            vertx,
            20,
            () -> Future.succeededFuture(last(events, late.run(), MemberEventType.UPDATE)),
            event -> event != null);
    long off = Math.abs(System.currentTimeMillis() - update.at());
    assertTrue(off < 60_000, "the event is dated wrong by " + off + " ms");
    for (Member member : late.members().await(10, TimeUnit.SECONDS).members()) {
      assertTrue(Math.abs(System.currentTimeMillis() - member.since()) < 90_000, member.toString());
    }
    late.state()
        .set(new StateSetRequest("k", Bytes.ofText("1"), 600_000, ""))
        .await(10, TimeUnit.SECONDS);
    StateEntry entry = late.state().get("", "k").await(10, TimeUnit.SECONDS).orElseThrow();
    assertTrue(Math.abs(System.currentTimeMillis() - entry.since()) < 60_000, entry.toString());
    assertEquals(entry.since() + 600_000, entry.expiresAt().orElseThrow());
    vertx.timer(3, TimeUnit.SECONDS).await(10, TimeUnit.SECONDS); // ten probes
    assertFalse(events.stream().anyMatch(event -> event.type() == MemberEventType.FAILED));
    assertEquals(2, late.members().await(10, TimeUnit.SECONDS).members().size());
  }

  private static MemberEvent last(List<MemberEvent> events, String run, MemberEventType type) {
    return events.stream()
        .filter(event -> event.run().equals(run) && event.type() == type)
        .filter(event -> event.member().tags().containsKey("a"))
        .reduce((first, second) -> second)
        .orElse(null);
  }
}

package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.assembly.DeliveryHolds;
import io.gossip.bus.EventHeard;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.NameConflict;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.ClusterMessage;
import io.gossip.bus.internal.ForeignTraffic;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.PartitionJson;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.PartitionNews;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.UserState;
import io.gossip.node.Waiting;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a peer publishes on the event bus, and what it keeps from applications. */
class BusListenerTest {
  private static final MemberAddress THERE = MemberAddress.parse("192.0.2.7:7946");
  private static final MemberAddress RIVAL = MemberAddress.parse("192.0.2.8:7946");

  private final Vertx vertx = Vertx.vertx();
  private final LocalBus bus = new LocalBus(vertx);
  private final AtomicLong nanos = new AtomicLong();
  private final GossipNode node =
      new GossipNode(
          vertx,
          LoopbackPeers.quick("a"),
          event -> {},
          UserState.NONE,
          new MonotonicClock(() -> 7_000, nanos::get),
          LoopbackPeers.socketAndTimer(vertx));
  private final BusListener listener =
      new BusListener(
          bus,
          Addresses.DEFAULT,
          node,
          new Deliveries(vertx.getOrCreateContext(), new DeliveryHolds()));

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private List<JsonObject> heard(String address) {
    List<JsonObject> heard = new CopyOnWriteArrayList<>();
    bus.listen(address, heard::add);
    return heard;
  }

  /** Delivery on one address is ordered, so nothing was published before these. */
  private void assertHeard(List<JsonObject> heard, JsonObject... expected) throws Exception {
    Waiting.until(
        vertx, 20, () -> Future.succeededFuture(heard.size()), size -> size >= expected.length);
    assertEquals(List.of(expected), heard);
  }

  @Test
  void eachKindOfEventHasItsAddress() throws Exception {
    List<JsonObject> events = heard(Addresses.DEFAULT.events());
    List<JsonObject> partitions = heard(Addresses.DEFAULT.partition());
    List<JsonObject> foreign = heard(Addresses.DEFAULT.foreign());
    EventHeard deployed = new EventHeard("deploy", Bytes.ofText("1"), 5, false);
    listener.event(deployed);
    assertHeard(events, deployed.toJson());
    PartitionNews news = new PartitionNews(9, false, 5, List.of("a"), List.of("b"));
    listener.partition(news);
    assertHeard(partitions, PartitionJson.encode(news));
    ForeignTraffic traffic = new ForeignTraffic(9, "label", "192.0.2.7", 1, "another label");
    listener.foreign(traffic);
    assertHeard(foreign, traffic.toJson());
  }

  @Test
  void clusterManagerMessagesAreHiddenFromApplications() throws Exception {
    List<JsonObject> messages = heard(Addresses.DEFAULT.messages());
    List<JsonObject> state = heard(Addresses.DEFAULT.state());
    Bytes text = Bytes.ofText("hello");
    MessageHeard message = new MessageHeard(text, "b", "", THERE.toString());
    listener.delivered(new MessageHeard(ClusterMessage.payload(text), "b", "", THERE.toString()));
    listener.delivered(message);
    assertHeard(messages, message.toJson());
    listener.stateChanged(entry(StateEntry.CLUSTER + "k"));
    listener.stateChanged(entry("k"));
    assertHeard(state, StateJson.encode(entry("k")));
  }

  /** Two members with one name cause a conflict with each packet. */
  @Test
  void aNameConflictIsPublishedOnceASecond() throws Exception {
    List<JsonObject> conflicts = heard(Addresses.DEFAULT.conflict());
    listener.conflicted("b", THERE, RIVAL);
    nanos.set(TimeUnit.MILLISECONDS.toNanos(999));
    listener.conflicted("b", THERE, RIVAL);
    nanos.set(TimeUnit.MILLISECONDS.toNanos(1_000));
    listener.conflicted("b", THERE, RIVAL);
    listener.nameLost("a", THERE, RIVAL);
    assertHeard(
        conflicts,
        new NameConflict(7_000, "b", THERE.toString(), RIVAL.toString(), false).toJson(),
        new NameConflict(8_000, "b", THERE.toString(), RIVAL.toString(), false).toJson(),
        new NameConflict(8_000, "a", THERE.toString(), RIVAL.toString(), true).toJson());
  }

  private static StateEntry entry(String key) {
    return new StateEntry(
        "b", key, Bytes.ofText("1"), new StateVersion(5, 1), 1, OptionalLong.empty(), "", false);
  }
}

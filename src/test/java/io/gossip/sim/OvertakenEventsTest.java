package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.PushPull;
import io.gossip.core.message.serf.EventId;
import io.gossip.core.message.serf.SerfPushPull;
import io.gossip.core.message.serf.SerfPushPull.Event;
import io.gossip.core.message.serf.SerfPushPull.Slot;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.wire.SerfCodec;
import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Serf agents also send events in push/pulls, without their age. */
class OvertakenEventsTest {
  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
  private final SimPeer peer = sim.start("peer");
  private final SimPeer agent = sim.start("agent");
  private final SerfCodec codec = new SerfCodec();

  /** A push/pull with an agent that has events of these Lamport times. */
  private void exchange(long from, long to) {
    List<Slot> slots = new ArrayList<>();
    for (long time = from; time < to; time++) {
      Event event = new Event("event", Bytes.ofText("" + time), Event.UNKNOWN_AGE, EventId.NONE);
      slots.add(new Slot((int) time, time, List.of(event)));
    }
    SerfPushPull state = new SerfPushPull(1, List.of(), List.of(), to, 1, 512, slots);
    PushPull message = new PushPull(false, List.of(), codec.encode(state));
    agent.streams().open(7, peer.address(), message);
    sim.runFor(50);
  }

  private void gossiped(long time) {
    Bytes payload = Bytes.ofText("" + time);
    sim.inject("peer", codec.encode(new UserEvent(time, "event", payload, false)));
    sim.runFor(5);
  }

  private List<String> heard() {
    return peer.heard().stream().map(event -> event.payload().text()).toList();
  }

  @Test
  void anEventThatAPushPullDeliversBeforeGossipIsPublishedOnce() {
    exchange(1, 5);
    assertEquals(List.of(), heard(), "these were sent before the peer joined");
    gossiped(5);
    exchange(1, 8);
    assertEquals(List.of("5", "6", "7"), heard());
    gossiped(6);
    assertEquals(List.of("5", "6", "7"), heard());
  }

  @Test
  void aPeerThatJoinsThroughAnotherNewcomerGetsNoOldEvents() {
    exchange(1, 1);
    exchange(1, 40);
    gossiped(39);
    assertEquals(List.of(), heard());
    gossiped(40);
    assertEquals(List.of("40"), heard());
  }
}

package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.Lane;
import io.gossip.member.Bytes;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Sends numbered user events as an application would, and checks who received them. */
final class EventSenders {
  private final Simulation sim;
  private final Set<Bytes> accepted = new HashSet<>();
  private int refused;
  private int sent;
  private long longestWait;

  EventSenders(Simulation sim) {
    this.sim = sim;
  }

  /** Sends events at one instant. Those that find the queue full are refused. */
  void burst(String sender, int count, int bytes) {
    SimPeer peer = sim.peer(sender);
    for (int i = 0; i < count; i++) {
      if (peer.peer().full(Lane.EVENT)) {
        refused++;
        continue;
      }
      Bytes payload = Bytes.wrap(ByteBuffer.allocate(bytes).putInt(accepted.size()).array());
      accepted.add(payload);
      long at = sim.now();
      peer.input(
          () ->
              peer.peer()
                  .serf()
                  .event(peer.now(), "evict", payload, false, event -> sent(at), peer.effects()));
    }
  }

  private void sent(long acceptedAt) {
    sent++;
    longestWait = Math.max(longestWait, sim.now() - acceptedAt);
  }

  /** Each sender sends so many events in every millisecond. */
  void evenly(List<String> senders, int perMillisecond, int bytes, int millis) {
    for (int i = 0; i < millis; i++) {
      senders.forEach(sender -> burst(sender, perMillisecond, bytes));
      sim.runFor(1);
    }
  }

  /** The number of an event, which counts the events accepted before it. */
  static int number(UserEvent event) {
    return ByteBuffer.wrap(event.payload().toArray()).getInt();
  }

  int accepted() {
    return accepted.size();
  }

  int refused() {
    return refused;
  }

  /** The number of calls that have completed. */
  int sent() {
    return sent;
  }

  /** The longest time that an event waited in its sender's queue. */
  long longestWait() {
    return longestWait;
  }

  /** Asserts that a peer received every accepted event once, and reports no loss. */
  void assertReceivedOnce(SimPeer peer, String context) {
    List<Bytes> received = peer.heard().stream().map(UserEvent::payload).toList();
    String where = context + ", " + peer.name();
    assertEquals(
        accepted.size(), received.stream().distinct().filter(accepted::contains).count(), where);
    assertEquals(accepted.size(), received.size(), where + ": duplicates");
    assertEquals(0, peer.peer().missedEvents(), where);
  }

  void assertAllReceivedOnce(String context) {
    sim.peers().stream()
        .filter(SimPeer::running)
        .forEach(peer -> assertReceivedOnce(peer, context));
  }
}

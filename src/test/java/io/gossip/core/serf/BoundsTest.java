package io.gossip.core.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.serf.LeaveIntent;
import io.gossip.core.message.serf.UserEvent;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.wire.SerfCodec;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.sim.Conditions;
import io.gossip.sim.SimPeer;
import io.gossip.sim.Simulation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What strangers and users send stays within bounds; through a whole simulated peer. */
class BoundsTest {
  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
  private final SimPeer peer = sim.start("peer");
  private final SerfCodec codec = new SerfCodec();

  private void receive(Bytes payload) {
    sim.inject("peer", payload);
    sim.runFor(5);
  }

  @Test
  void eventsOfAnyNumberAndSizeTakeBoundedMemory() {
    byte[] large = new byte[60_000];
    for (int i = 0; i < 2_000; i++) {
      large[0] = (byte) i;
      large[1] = (byte) (i >> 8);
      receive(codec.encode(new UserEvent(1 + i % 8, "flood", Bytes.copyOf(large), false)));
    }
    assertTrue(
        peer.heard().size() < 160, "8 MiB hold 139 such events, kept " + peer.heard().size());
    assertTrue(peer.peer().queued() < 10, "what fits no packet is not queued");
  }

  @Test
  void aTimeNearTheEndOfTheClockIsIgnored() {
    receive(codec.encode(new UserEvent(Long.MAX_VALUE, "late", Bytes.EMPTY, false)));
    receive(codec.encode(new UserEvent(-1, "later", Bytes.EMPTY, false)));
    assertEquals(List.of(), peer.heard());
    peer.peer().serf().event(sim.now(), "mine", Bytes.EMPTY, false, _ -> {}, peer.world());
    assertEquals(1, peer.heard().size());
  }

  private void tell(SimPeer from, String name) {
    from.peer().serf().event(sim.now(), name, Bytes.EMPTY, false, _ -> {}, from.world());
    sim.runFor(2_000);
  }

  private static List<String> heardBy(SimPeer peer) {
    return peer.heard().stream().map(UserEvent::name).toList();
  }

  /** Without that nobody would hear any event any more after a single message. */
  @Test
  void theLastTimeThatIsTakenLeavesRoomToGoOn() {
    SimPeer other = sim.start("other", peer.address().toString());
    assertTrue(sim.runUntilAgreed(60_000) >= 0);
    receive(codec.encode(new UserEvent((1L << 62) - 1, "last", Bytes.EMPTY, false)));
    sim.runFor(2_000);
    tell(other, "to the old");
    assertEquals(List.of("last", "to the old"), heardBy(peer));
    SimPeer late = sim.start("late", peer.address().toString());
    assertTrue(sim.runUntilAgreed(60_000) >= 0);
    tell(other, "to all");
    tell(late, "from the newcomer");
    assertEquals(List.of("to all", "from the newcomer"), heardBy(late));
    assertEquals(List.of("last", "to the old", "to all", "from the newcomer"), heardBy(peer));
    assertEquals(0, peer.peer().missedEvents());
  }

  @Test
  void whoIsSaidToLeaveAtTheLastTimeCanStillObject() {
    sim.start("other", peer.address().toString());
    assertTrue(sim.runUntilAgreed(60_000) >= 0);
    receive(codec.encode(new LeaveIntent((1L << 62) - 1, "other", false)));
    sim.runFor(5_000);
    assertEquals(MemberState.ALIVE, peer.stateOf("other"));
  }

  /** Such an answer was given up with an error, and the question went no further. */
  @Test
  void whoseNameIsContestedIsAnsweredWhateverTheLengthOfNamesAndTags() {
    String owner = "o".repeat(250);
    String witness = "w".repeat(250);
    String seed = peer.address().toString();
    sim.start(owner, seed);
    sim.start(witness, seed);
    SimPeer asker = sim.start("asker", seed);
    sim.setTags(owner, Map.of("about", "x".repeat(490)));
    assertTrue(sim.runUntilAgreed(60_000) >= 0);
    Question question =
        new Question("_serf_conflict", Bytes.ofText(owner), List.of(), false, 0, 5_000);
    long token = asker.peer().serf().ask(sim.now(), question, asker.world());
    sim.runFor(2_000);
    assertEquals(Set.of("peer", "asker", witness), asker.answers(token).keySet());
  }

  @Test
  void anEventThatIsTooLongIsRefusedWithBothSizes() {
    LimitExceeded refusal =
        assertThrows(
            LimitExceeded.class,
            () ->
                peer.peer()
                    .serf()
                    .event(
                        sim.now(), "n", Bytes.wrap(new byte[1_024]), false, _ -> {}, peer.world()));
    assertEquals(1_025, refusal.size());
    assertEquals(1_024, refusal.limit());
  }

  @Test
  void whatIsNoSerfMessageIsDropped() {
    for (int i = 0; i < 256; i++) {
      receive(Bytes.wrap(new byte[] {(byte) i, (byte) 0x81, (byte) 0xff}));
    }
    assertEquals(List.of(), peer.heard());
  }

  /** 20,000 small events in the life of a peer are no flood: each makes room for a later one. */
  @Test
  void eventsAreHeardAlsoAfterManyOthers() {
    Bytes payload = Bytes.wrap(new byte[450]);
    for (int i = 1; i <= 20_000; i++) {
      sim.inject("peer", codec.encode(new UserEvent(i, "tick", payload, false)));
    }
    sim.runFor(1_000);
    assertEquals(20_000, peer.heard().size());
    assertEquals(0, peer.peer().missedEvents());
  }
}

package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.table.Entry;
import io.gossip.core.protocol.table.Members;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where members take turns, none is skipped and none is chosen twice. */
class TurnsTest {
  private static final int OTHERS = 20;
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final Members members = peer.core.members();

  @BeforeEach
  void group() {
    for (int i = 0; i < OTHERS; i++) {
      peer.ours("n" + i, i);
    }
  }

  private List<Entry> round() {
    List<Entry> round = new ArrayList<>();
    for (int i = 0; i < members.known(); i++) {
      round.add(members.hearers().deal());
    }
    return round;
  }

  /** A member that joins during a round has its turn in the next. */
  private Set<Entry> twoRounds() {
    Set<Entry> heard = new HashSet<>(round());
    heard.addAll(round());
    return heard;
  }

  private void drop(Entry entry) {
    members.become(entry, MemberState.DEAD, peer.now);
    members.dropIf(known -> known == entry);
  }

  @Test
  void everyMemberGetsGossipOncePerRound() {
    for (int i = 0; i < 5; i++) {
      assertEquals(Set.copyOf(members.ring()), new HashSet<>(round()));
    }
  }

  @Test
  void aDepartedMemberHasNoTurnUntilItReturns() {
    Entry first = members.get("n3");
    Entry second = members.get("n4");
    drop(first);
    drop(second);
    members.enter(second); // before its turn
    assertEquals(Set.copyOf(members.ring()), twoRounds());
    members.enter(first);
    assertEquals(Set.copyOf(members.ring()), twoRounds());
    assertEquals(OTHERS + 1, members.hearers().size());
  }

  @Test
  void nobodyHasATurnIfAllMembersHaveDeparted() {
    for (Entry entry : List.copyOf(members.ring())) {
      drop(entry);
    }
    assertNull(members.hearers().deal());
    assertEquals(0, members.hearers().size());
  }

  /** Each member monitors its successors, so all are monitored and know by whom. */
  @Test
  void theRingVisitsAllMembersAndReturns() {
    Entry start = members.get("n0");
    List<Entry> path = new ArrayList<>();
    Entry at = start;
    do {
      path.add(at);
      at = Ring.successors(peer.core, at, 1).get(0);
    } while (at != start && path.size() <= OTHERS);
    assertEquals(OTHERS, path.size());
    assertEquals(OTHERS, new HashSet<>(path).size());
    assertEquals(path.subList(1, 6), Ring.successors(peer.core, start, 5));
    List<Entry> before = List.of(path.get(4), path.get(3), path.get(2));
    assertEquals(before, Ring.predecessors(peer.core, path.get(5), 3));
  }
}

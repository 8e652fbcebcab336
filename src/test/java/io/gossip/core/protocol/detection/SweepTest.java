package io.gossip.core.protocol.detection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SweepTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final List<Entry> ring =
      IntStream.range(1, 17).mapToObj(i -> peer.ours("n" + i, i)).toList();
  private final Entry lead = peer.ours("lead", 20);
  private final Sweep sweep = new Sweep(ring, List.of(lead), 2);

  @Test
  void eachStepDoublesUntilTheRingIsExhausted() {
    assertEquals(List.of(ring.get(0), ring.get(1), lead), sweep.widen());
    assertEquals(ring.subList(2, 6), sweep.widen());
    assertEquals(ring.subList(6, 14), sweep.widen());
    assertEquals(ring.subList(14, 16), sweep.widen());
    assertEquals(List.of(), sweep.widen());
  }

  @Test
  void theSweepStopsAtTheLastWantedResponder() {
    sweep.widen();
    sweep.widen();
    for (int i : new int[] {3, 1}) {
      sweep.pinged(i, ring.get(i));
      assertTrue(sweep.acked(i));
    }
    assertFalse(sweep.acked(99));
    assertEquals(List.of(), sweep.widen());
    assertEquals(List.of(ring.get(1), ring.get(3)), sweep.responders());
    assertEquals(List.of(lead, ring.get(0), ring.get(2)), sweep.silent());
  }

  @Test
  void onlyPingedMembersThatAreStillPresentCountAsSilent() {
    sweep.widen();
    peer.core.members().become(lead, MemberState.LEFT, peer.now);
    assertEquals(ring.subList(0, 2), sweep.silent());
  }
}

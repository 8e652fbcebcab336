package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.StateSignature;
import io.gossip.member.StateVersion;
import org.junit.jupiter.api.Test;

/** The version up to which an owner's state is complete, in whatever order its changes arrive. */
class KnownTest {
  private static final StateVersion ZERO = StateVersion.ZERO;

  private final Known known = new Known();

  private static StateVersion version(int counter) {
    return new StateVersion(5, counter);
  }

  private void hear(int from, int to) {
    known.add(from == 0 ? ZERO : version(from), version(to), ZERO, StateSignature.NONE);
  }

  private void assertComplete(int counter) {
    assertEquals(version(counter), known.complete());
  }

  @Test
  void fillingAGapAlsoCompletesTheChangesBeyondIt() {
    hear(0, 1);
    hear(3, 4);
    hear(2, 3);
    assertComplete(1);
    hear(1, 2);
    assertComplete(4);
  }

  @Test
  void overlappingChangesNeverLowerTheVersion() {
    hear(0, 5);
    hear(2, 7);
    assertComplete(7);
    hear(1, 3);
    assertComplete(7);
  }

  /** The repair transfers the dropped range. */
  @Test
  void theOldestRangeIsDroppedAtTheLimit() {
    for (int pieces : new int[] {64, 65}) {
      Known some = new Known();
      some.add(ZERO, version(1), ZERO, StateSignature.NONE);
      for (int i = 0; i < pieces; i++) {
        some.add(version(10 + i), version(11 + i), ZERO, StateSignature.NONE);
      }
      some.add(version(1), version(10), ZERO, StateSignature.NONE);
      assertEquals(version(pieces == 64 ? 74 : 10), some.complete());
      some.add(version(10), version(11), ZERO, StateSignature.NONE);
      assertEquals(version(10 + pieces), some.complete());
    }
  }

  @Test
  void onlyAFullStateHelpsOnceTombstonesAreDropped() {
    hear(0, 3);
    known.add(version(3), version(9), version(4), StateSignature.NONE);
    assertComplete(3);
    assertEquals(ZERO, known.floor());
    known.add(version(3), version(8), version(3), StateSignature.NONE);
    assertComplete(8);
    assertEquals(version(3), known.floor());
    known.add(ZERO, version(12), version(11), StateSignature.NONE);
    assertComplete(12);
    assertEquals(version(11), known.floor());
    known.raiseFloor(version(5));
    assertEquals(version(11), known.floor(), "it never falls");
  }

  /** Otherwise a deleted value would return. */
  @Test
  void aRangeWhoseTombstoneWasDroppedClosesNoGap() {
    hear(0, 1);
    hear(2, 4);
    hear(4, 5);
    known.raiseFloor(version(3));
    known.add(ZERO, version(2), ZERO, StateSignature.NONE);
    assertComplete(2);
  }
}

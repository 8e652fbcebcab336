package io.gossip.soak;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The soak test's models accept legal histories and reject each kind of violation. */
class SoakModelsTest {
  private final MapModel map = new MapModel(2);
  private final SequenceModel sequence = new SequenceModel("Token");

  @Test
  void rejectsStaleMissingCorruptAndMisplacedValues() {
    map.observed(0, map.beginWrite(0));
    for (long version :
        List.of(0L, DataCommands.MISSING, DataCommands.CORRUPT, map.beginWrite(1))) {
      assertThrows(AssertionError.class, () -> map.observed(0, version));
    }
  }

  @Test
  void anUnacknowledgedWriteMayApplyLateButOnlyOnce() {
    long timedOut = map.beginWrite(0);
    map.observed(0, 0);
    map.observed(0, map.beginWrite(0));
    map.observed(0, timedOut);
    map.observed(0, map.beginWrite(0));
    assertThrows(AssertionError.class, () -> map.observed(0, timedOut));
  }

  @Test
  void onlyConcurrentCallsMayReturnOutOfOrder() {
    long concurrent = sequence.beginCall();
    sequence.returned(sequence.beginCall(), 9);
    sequence.returned(concurrent, 7);
    long later = sequence.beginCall();
    assertThrows(AssertionError.class, () -> sequence.returned(later, 8));
  }

  @Test
  void rejectsARepeatedValue() {
    long concurrent = sequence.beginCall();
    sequence.returned(sequence.beginCall(), 1);
    assertThrows(AssertionError.class, () -> sequence.returned(concurrent, 1));
  }
}

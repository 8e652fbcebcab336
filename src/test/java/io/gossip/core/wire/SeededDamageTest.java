package io.gossip.core.wire;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A slice of fuzzing in every build: valid inputs damaged from a seed. {@code -Dfuzz.inputs=} asks
 * for more of each kind, {@code -Dseed=} for those of a run that failed.
 */
@LongSimulation
class SeededDamageTest {
  private static final int INPUTS = Integer.getInteger("fuzz.inputs", 7_000);
  private static final long SEED = Seeds.first();

  @ParameterizedTest
  @EnumSource
  void whatComesInMayBeAnything(HostileInput kind) {
    List<byte[]> seeds = kind.seeds();
    assertFalse(seeds.isEmpty());
    seeds.forEach(kind::check);
    Mutator mutator = new Mutator(SEED, seeds);
    for (int i = 0; i < INPUTS; i++) {
      byte[] input = mutator.next();
      try {
        kind.check(input);
      } catch (Throwable e) {
        fail("seed " + SEED + ", input " + Vectors.hex(input), e);
      }
    }
  }
}

package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Spreading;
import io.gossip.sim.RumourSpread.Result;
import io.gossip.sim.RumourSpread.Trial;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code -Dspread.seeds=N} tries more seeds. */
@LongSimulation
class RumourSpreadTest {
  private static final int SEEDS = Integer.getInteger("spread.seeds", 3);

  /** Whom the rumour misses learns of it when views are compared: seed 9 took 11.5 s once. */
  private static final long WATCHED = 20_000;

  private static final ProtocolConfig AT_ONCE = ProtocolConfig.lan();

  @ParameterizedTest
  @CsvSource({"0,0", "0.05,0", "0.2,0", "0,0.1", "0.2,0.1"})
  void everySurvivorHearsItWhateverIsLostOrCrashed(double loss, double crashed) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Result result =
          RumourSpread.run(seed, new Trial(30 + 7 * (seed % 5), loss, crashed, WATCHED, AT_ONCE));
      assertEquals(result.survivors(), result.heard(), "seed " + seed + ": " + result);
    }
  }

  @Test
  void aWaveIsQuickAndMuchCheaperThanTicks() {
    Result byTicks = RumourSpread.run(1, trial(Spreading.BY_TICKS));
    Result atOnce = RumourSpread.run(1, trial(Spreading.AT_ONCE));
    assertTrue(atOnce.allMillis() <= 10, atOnce.toString());
    assertTrue(3 * atOnce.bytes() < byTicks.bytes(), atOnce + " and " + byTicks);
  }

  /** Random pushes miss a member in about one run of twenty, which then waits for a repair. */
  @Test
  void withoutATreeItIsQuickToo() {
    Trial trial = trial(new Spreading(true, false, true, 1_000));
    long[] millis = new long[9];
    for (int i = 0; i < millis.length; i++) {
      Result eager = RumourSpread.run(i + 1, trial);
      assertEquals(eager.survivors(), eager.heard());
      millis[i] = eager.allMillis();
    }
    Arrays.sort(millis);
    assertTrue(millis[millis.length / 2] <= 400, Arrays.toString(millis));
  }

  private static Trial trial(Spreading spreading) {
    return new Trial(40, 0, 0, 5_000, AT_ONCE.with(spreading));
  }
}

package io.gossip.shareddata.raft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapSizeTest {
  private static final int MIB = 1 << 20;

  @ParameterizedTest
  @ValueSource(
      ints = {1, 1_000, 100_000, 360_000, MIB / 2, 600_000, MIB, 2_200_000, 5 * MIB, 8 * MIB})
  void coversEveryRegionSizeOfG1(int length) {
    long counted = HeapSize.of(Bytes.wrap(new byte[length]));
    long array = 16L + length;
    for (long region = MIB; region <= 32 * MIB; region *= 2) {
      long taken =
          array > region / 2 ? Math.ceilDiv(array, region) * region : region / (region / array);
      assertThat(counted).as("regions of %d bytes", region).isGreaterThanOrEqualTo(taken);
    }
    assertThat(counted).isLessThan(50 + (long) (length * (length <= 100_000 ? 1.06 : 2.07)));
  }

  @Test
  void oneCharacterOutsideLatin1DoublesAText() {
    assertThat(HeapSize.of("é".repeat(1_000))).isEqualTo(1_040);
    assertThat(HeapSize.of("é".repeat(999) + "ю")).isBetween(2_040L, 2_048L);
  }
}

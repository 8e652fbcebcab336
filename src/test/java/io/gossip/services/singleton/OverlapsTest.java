package io.gossip.services.singleton;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.services.singleton.OverlapEvidence.Overlap;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The instance on a ends, and that on b continues. Their clocks have different origins. */
class OverlapsTest {
  private static final long ORIGIN_OF_B = -7_200_000;
  private static final long EPOCH = 1_800_000_000_000L;

  private final List<String> warnings = new ArrayList<>();
  private final Overlaps a = new Overlaps("job", warnings::add);
  private final Overlaps b = new Overlaps("job", warnings::add);

  private void exchange(long readByB, long readByA) {
    b.read(ORIGIN_OF_B + readByB, "b", "a", 0, a.evidence());
    a.read(readByA, "a", "b", EPOCH + readByA, b.evidence());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the older instance stops,        0, 47000, 60100, 60300, 12798",
    "the newer instance stops,    55000,     0, 60100, 60300,  5000",
    "the cut outlasts the overlap,    0, 56000, 90000, 90200,  3768"
  })
  void anOverlapIsReportedOnce(
      String what, long startOfA, long startOfB, long readByB, long readByA, long millis) {
    a.started(startOfA);
    b.started(ORIGIN_OF_B + startOfB);
    a.ended(60_000);
    exchange(readByB, readByA);
    exchange(readByB + 500, readByA + 500);
    assertThat(a.evidence().overlaps()).containsExactly(new Overlap("b", EPOCH + 60_000, millis));
    assertThat(b.evidence().outlived()).hasSize(1);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("job ran on both a and b for at least " + millis);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the clocks round differently, 60001, 60000",
    "the news of the end is late, 90000, 90000",
    "the clock of b gains a second in an hour, 3661000, 3660000"
  })
  void aHandOverIsNoOverlap(String what, long readByB, long readByA) {
    a.started(0);
    a.ended(60_000);
    b.started(ORIGIN_OF_B + 60_000);
    exchange(readByB, readByA);
    assertThat(b.evidence().outlived()).hasSize(1);
    assertThat(warnings).isEmpty();
  }

  @Test
  void theLastResponseOfACrashedMemberDoesNotApplyToALaterInstance() {
    b.started(ORIGIN_OF_B);
    a.started(50_000);
    a.ended(60_000);
    exchange(60_100, 60_200);
    a.started(70_000);
    a.ended(80_000);
    a.read(80_000, "a", "b", EPOCH, b.evidence());
    assertThat(a.evidence().overlaps()).isEmpty();
  }

  @Test
  void anInstanceThatHasEndedOutlivesNone() {
    b.started(ORIGIN_OF_B);
    b.ended(ORIGIN_OF_B + 10_000);
    a.started(20_000);
    a.ended(60_000);
    exchange(60_100, 60_200);
    assertThat(warnings).isEmpty();
  }

  @Test
  void theMarkerDoesNotGrowWithTheNumberOfOverlaps() {
    b.started(ORIGIN_OF_B);
    for (long now = 0; now < 100_000; now += 10_000) {
      a.started(now);
      a.ended(now + 5_000);
      exchange(now + 5_100, now + 5_200);
    }
    assertThat(warnings).hasSize(10);
    assertThat(b.evidence().outlived()).hasSize(3);
    assertThat(a.evidence().overlaps()).hasSize(1);
  }
}

package io.gossip.core.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.core.protocol.StreamFailure;
import io.gossip.member.MemberAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which results of a join show that the other seed does not run. */
class OnlyOwnSeedTest {
  private static final MemberAddress SELF = MemberAddress.parse("10.0.0.1:7946");
  private static final MemberAddress OTHER = MemberAddress.parse("10.0.0.2:7946");

  private final SeedOutcomes outcomes = new SeedOutcomes(List.of("self", "other"));

  @ParameterizedTest
  @CsvSource({
    "REFUSED, '', true",
    "RESET, " + StreamFailure.NO_ROUTE + ", false",
    "TIMEOUT, '', false",
    "RESET, '', false",
    "RESET, wrong encryption key, false"
  })
  void silenceAndRejectionMayHideACluster(StreamFailure why, String detail, boolean alone) {
    outcomes.resolved("self", List.of(SELF), SELF);
    outcomes.resolved("other", List.of(OTHER), SELF);
    outcomes.failed(OTHER, why, detail);
    assertEquals(alone, outcomes.onlyOwnRuns(SELF));
  }

  @Test
  void soMayALookupThatHasNotEnded() {
    outcomes.resolved("self", List.of(SELF), SELF);
    assertFalse(outcomes.onlyOwnRuns(SELF));
  }
}

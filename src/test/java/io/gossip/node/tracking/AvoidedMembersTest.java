package io.gossip.node.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.node.stats.Counters;
import java.util.List;
import org.junit.jupiter.api.Test;

class AvoidedMembersTest {
  private final Counters counters = new Counters();
  private final AvoidedMembers avoided = new AvoidedMembers(counters);

  @Test
  void aMemberIsListedForHalfASecondAfterItsLastReport() {
    avoided.report(1_000, List.of("c", "b"));
    avoided.report(1_200, List.of("c"));
    assertEquals(List.of("b", "c"), avoided.names(1_500));
    assertEquals(List.of("c"), avoided.names(1_501));
    assertEquals(List.of(), avoided.names(1_701));
  }

  @Test
  void aMemberIsCountedAgainOnlyAfterItsReportHasExpired() {
    avoided.report(1_000, List.of("b"));
    avoided.report(1_100, List.of("b"));
    assertEquals(1, counters.get("routing.avoidances"));
    avoided.report(1_601, List.of());
    avoided.report(1_602, List.of("b"));
    assertEquals(2, counters.get("routing.avoidances"));
  }
}

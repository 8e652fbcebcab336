package io.gossip.core.protocol.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What is reported about a running suspicion and the attempts before it. */
class SuspicionTest {
  private static final long BEGAN = 10_000;

  private final Suspicion suspicion = new Suspicion("a", BEGAN, 2, 4_000, 24_000);

  @Test
  void eachConfirmationUpToTheLimitShortensTheSuspicion() {
    assertEquals(BEGAN + 24_000, suspicion.endsAt());
    assertFalse(suspicion.confirm("a"), "its accuser says nothing new");
    assertTrue(suspicion.confirm("b"));
    assertFalse(suspicion.confirm("b"));
    assertTrue(suspicion.endsAt() < BEGAN + 24_000 && suspicion.endsAt() > BEGAN + 4_000);
    assertTrue(suspicion.confirm("c"));
    assertEquals(BEGAN + 4_000, suspicion.endsAt());
    assertFalse(suspicion.confirm("d"), "no more are needed");
    assertEquals(
        new Evidence.Accusation("a", List.of("b", "c"), BEGAN, 4_000), suspicion.accusation());
  }

  @Test
  void theProgressOfASuspicionIsReported() {
    assertEquals(0, suspicion.share(BEGAN - 1));
    assertEquals(0.25, suspicion.share(BEGAN + 6_000));
    assertEquals(1, suspicion.share(BEGAN + 90_000));
  }

  @Test
  void keepsTheFirstAndTheLastOfManyAttempts() {
    int most = Evidence.MAX_ATTEMPTS;
    IntStream.range(0, most + 5)
        .mapToObj(i -> new Attempt(i, Way.PING, "", Outcome.SILENT, 1))
        .forEach(attempt -> suspicion.note(List.of(attempt)));
    List<Attempt> kept = suspicion.attempts();
    assertEquals(most, kept.size());
    assertEquals(0, kept.get(0).at());
    assertEquals(most + 4, kept.get(most - 1).at());
  }
}

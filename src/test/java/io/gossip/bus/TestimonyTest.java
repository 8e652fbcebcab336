package io.gossip.bus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Evidence.Attempt;
import io.gossip.member.Evidence.Outcome;
import io.gossip.member.Evidence.Way;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A report about a member fits a packet, and keeps the newest evidence. */
class TestimonyTest {
  private static final List<Attempt> ATTEMPTS =
      IntStream.rangeClosed(1, 9)
          .mapToObj(i -> new Attempt(i, Way.PING, "", Outcome.SILENT, 500))
          .toList();

  private static Testimony read(Bytes text) {
    return Testimony.ofJson(new JsonObject(text.text()));
  }

  private static Testimony failed(String reason) {
    Evidence evidence =
        new Evidence("b", Optional.empty(), Optional.empty(), ATTEMPTS, OptionalDouble.of(0.5), 1);
    return new Testimony(MemberState.DEAD, 7, reason, evidence);
  }

  @Test
  void aReportThatFitsIsNotTruncated() {
    Testimony all = failed("no answer");
    assertEquals(all, read(all.fitting(10_000)));
  }

  @Test
  void truncationDropsTheOldestAttemptsThenTheEvidenceThenTheReason() {
    Bytes some = failed("no answer").fitting(400);
    assertTrue(some.length() <= 400);
    List<Attempt> kept = read(some).evidence().attempts();
    assertEquals(ATTEMPTS.subList(9 - kept.size(), 9), kept);
    assertTrue(kept.size() > 1);
    assertEquals("no answer", read(some).reason());
    assertEquals(Evidence.NONE, read(failed("no answer").fitting(60)).evidence());
    assertEquals("no answer", read(failed("no answer").fitting(60)).reason());
    assertEquals(
        new Testimony(MemberState.DEAD, 7, "", Evidence.NONE),
        read(failed("x".repeat(900)).fitting(600)));
  }
}

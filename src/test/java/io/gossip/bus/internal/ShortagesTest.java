package io.gossip.bus.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gossip.member.internal.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortagesTest {
  private static Problem problem(String code, boolean critical, String member) {
    return new Problem(code, "", critical, code, "observed", "fix " + code, List.of(member), 0);
  }

  /** The observer is a, and the symptom concerns b. */
  @ParameterizedTest
  @CsvSource({
    "udp-blocked, cpu-shortage, false, b, withdrawn",
    "udp-blocked, cpu-shortage, false, a, withdrawn",
    "udp-blocked, cpu-shortage, false, c, fix udp-blocked",
    "udp-blocked, file-descriptors, true, b, fix udp-blocked",
    "tcp-blocked, file-descriptors, true, b, withdrawn",
    "tcp-blocked, file-descriptors, false, b, fix tcp-blocked",
    "tcp-blocked, event-loop-blocked, true, b, fix tcp-blocked",
    "disk-slow, cpu-shortage, false, b, withdrawn",
    "disk-slow, cpu-shortage, false, a, fix disk-slow",
    "disk-hanging, cpu-shortage, false, b, fix cpu-shortage",
    "disk-failed, cpu-shortage, false, b, fix disk-failed",
    "disk-failed, file-descriptors, true, b, fix file-descriptors",
    "event-bus-unreachable, file-descriptors, true, b, fix file-descriptors",
    "event-bus-port, cpu-shortage, false, a, fix cpu-shortage",
    "maps-full, cpu-shortage, false, b, fix maps-full"
  })
  void aShortageExplainsOnlyWhatItCanCause(
      String symptom, String shortage, boolean critical, String member, String expected) {
    Shortages shortages = new Shortages("a", List.of(problem(shortage, critical, member)));
    List<Problem> shown = shortages.applyTo(List.of(problem(symptom, false, "b")));
    assertEquals(expected, shown.isEmpty() ? "withdrawn" : shown.get(0).advice());
  }

  @Test
  void theLogNamesTheShortageAndLaterTheDiagnosisThatOutlastsIt() {
    Problem symptom = problem("udp-blocked", false, "b");
    Shortages shortages = new Shortages("a", List.of(problem("cpu-shortage", false, "b")));
    Problem logged = shortages.explain(List.of(symptom)).get(0);
    assertEquals(
        List.of("cpu-shortage", "observed", "fix cpu-shortage"),
        List.of(logged.title(), logged.text(), logged.advice()));
    assertNotEquals(symptom.id(), logged.id());
  }
}

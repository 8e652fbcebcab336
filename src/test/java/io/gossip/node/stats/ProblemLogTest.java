package io.gossip.node.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

class ProblemLogTest {
  private final Queue<SubstituteLoggingEvent> events = new ArrayDeque<>();
  private final ProblemLog log =
      new ProblemLog(new EventRecordingLogger(new SubstituteLogger("test", events, true), events));

  private void update(boolean critical, String text) {
    log.update(List.of(new Problem("x", "", critical, "Disk full", text, "Act.", List.of(), 0)));
  }

  @Test
  void logsTheStartAWorseningAndTheEndOnceEach() {
    update(false, "1 MB\nis free");
    update(false, "0.5 MB is free");
    update(true, "disk full: nothing is free");
    update(true, "Nothing is free");
    log.update(List.of());
    log.update(List.of());
    assertEquals(
        List.of(
            "WARN Disk full: 1 MB?is free. Act.",
            "WARN disk full: nothing is free. Act.",
            "INFO This problem has ended: Disk full"),
        events.stream().map(ProblemLogTest::line).toList());
  }

  @Test
  void aCatchUpIsAWarningOnlyAfterAnAbsenceOrWithACriticalProblem() {
    log.update(List.of(catchUp(PeerProblems.START, false)));
    log.update(List.of(catchUp(PeerProblems.START, true)));
    log.update(List.of(catchUp(PeerProblems.START, true), catchUp("", false)));
    assertEquals(
        List.of("INFO Back. Text.", "WARN Back. Text.", "WARN Back. Text."),
        events.stream().map(ProblemLogTest::line).toList());
  }

  private static Problem catchUp(String subject, boolean critical) {
    return new Problem(
        PeerProblems.CATCHING_UP, subject, critical, "Back", "Text", "", List.of("a"), 0);
  }

  private static String line(SubstituteLoggingEvent event) {
    return event.getLevel()
        + " "
        + MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray());
  }
}

package io.gossip.monitoring.health;

import io.gossip.member.internal.PeerProblems;
import io.gossip.monitoring.health.history.HistoryNote;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A member's own report that its process stood still. The other members cannot tell this from a
 * network failure.
 *
 * @param reportedAt epoch milliseconds at which this peer recorded the report
 */
@NullMarked
record Pause(String member, long reportedAt, long millis) {
  /** A member repeats its report for at most this long after the pause. */
  private static final long REPORT_DELAY_MILLIS = 10_000;

  /** The pauses that the recorded findings report, oldest first. */
  static List<Pause> in(List<HistoryNote> notes) {
    return notes.stream()
        .flatMap(note -> FindingNote.of(note).stream())
        .filter(note -> !note.ends() && note.finding().code().equals(PeerProblems.CATCHING_UP))
        .map(FindingNote::finding)
        .flatMap(finding -> finding.members().stream().flatMap(name -> of(name, finding)))
        .toList();
  }

  /** Members send and store only the report's title. A finding about several members quotes one. */
  private static Stream<Pause> of(String member, Finding finding) {
    Matcher report =
        Pattern.compile("(?:^|\")" + Pattern.quote(member) + " was paused for (\\d{1,9}) s ")
            .matcher(finding.title() + "\n" + finding.text());
    return report.find()
        ? Stream.of(new Pause(member, finding.since(), 1_000 * Long.parseLong(report.group(1))))
        : Stream.empty();
  }

  /** Whether the pause may include this time. */
  boolean includes(long at) {
    return reportedAt - REPORT_DELAY_MILLIS - millis <= at && at <= reportedAt;
  }
}

package io.gossip.monitoring.health;

import io.gossip.monitoring.health.history.HistoryNote;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The start, change or end of a finding as a history note of the type {@code
 * finding.SEVERITY.CODE}, followed by {@code .SUBJECT} if it has one. The end has the severity
 * {@code ok}.
 */
record FindingNote(Finding finding) {
  private static final Pattern TYPE =
      Pattern.compile(
          Pattern.quote(HistoryNote.FINDING)
              + "(ok|notice|warning|critical)\\.([a-z0-9-]+)\\.?(.*)",
          Pattern.DOTALL);

  static FindingNote endOf(Finding finding) {
    return new FindingNote(
        new Finding(finding.code(), Severity.OK, finding.title(), "", "", finding.members(), 0)
            .about(finding.subject()));
  }

  static Optional<FindingNote> of(HistoryNote note) {
    Matcher type = TYPE.matcher(note.type());
    if (!type.matches()) {
      return Optional.empty();
    }
    List<String> lines = List.of(note.text().split("\n", 2));
    return Optional.of(
        new FindingNote(
            new Finding(
                    type.group(2),
                    Severity.ofText(type.group(1)),
                    lines.get(0),
                    lines.size() > 1 ? lines.get(1) : "",
                    "",
                    note.names(),
                    note.at())
                .about(type.group(3))));
  }

  boolean ends() {
    return finding.severity() == Severity.OK;
  }

  /** Whether the finding certainly does not concern this member any more. */
  boolean omits(String member) {
    List<String> members = finding.members();
    return ends() || (members.size() < FindingChanges.MAX_MEMBERS && !members.contains(member));
  }

  HistoryNote at(long at) {
    return new HistoryNote(
        at,
        HistoryNote.FINDING + finding.severity().text() + "." + finding.id(),
        finding.members(),
        finding.title().replace('\n', ' ') + "\n" + finding.text());
  }
}

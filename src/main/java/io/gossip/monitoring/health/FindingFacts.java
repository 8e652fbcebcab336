package io.gossip.monitoring.health;

import io.gossip.monitoring.health.Step.Kind;
import io.gossip.monitoring.health.history.HistoryNote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts the notes of {@link FindingChanges} to sentences for the history. */
final class FindingFacts {
  private FindingFacts() {}

  /**
   * The facts, oldest first.
   *
   * @param restarts when this peer restarted; no duration spans such a gap
   */
  static List<Fact> of(List<HistoryNote> notes, List<Long> restarts) {
    List<Fact> facts = new ArrayList<>();
    Map<String, Long> began = new HashMap<>();
    Map<String, Finding> latest = new HashMap<>();
    for (FindingNote note :
        notes.stream().flatMap(each -> FindingNote.of(each).stream()).toList()) {
      Finding finding = note.finding();
      long at = finding.since();
      Finding previous = latest.put(finding.id(), finding);
      if (previous != null
          && restarts.stream().anyMatch(restart -> previous.since() <= restart && restart <= at)) {
        began.remove(finding.id());
      } else if (previous != null
          && previous.severity() == finding.severity()
          && previous.members().equals(finding.members())) {
        continue; // recorded by a second server of the same peer
      }
      if (finding.code().equals(MemberFindings.REPLACED)) {
        // It resolves a failure. WithdrawalFacts tells whether its end matters.
        if (!note.ends()) {
          facts.add(Fact.of(Kind.RESOLVED, at, describe(finding)));
        }
      } else if (note.ends()) {
        Long since = began.remove(finding.id());
        String after = since == null ? "" : " after " + Words.duration(at - since);
        facts.add(
            Fact.of(Kind.RESOLVED, at, Sentence.of("Resolved" + after + ": " + finding.title())));
      } else {
        began.putIfAbsent(finding.id(), at);
        Kind kind = finding.severity() == Severity.CRITICAL ? Kind.CRITICAL : Kind.WARNING;
        facts.add(Fact.of(kind, at, describe(finding)));
      }
    }
    return facts;
  }

  /** One sentence per finding that became critical, whether or not it has ended. */
  static List<Sentence> summary(List<HistoryNote> notes) {
    Map<String, String> titles = new LinkedHashMap<>();
    Map<String, Integer> counts = new HashMap<>();
    Set<String> critical = new HashSet<>();
    for (FindingNote note :
        notes.stream().flatMap(each -> FindingNote.of(each).stream()).toList()) {
      Finding finding = note.finding();
      if (finding.severity() == Severity.CRITICAL) {
        titles.put(finding.id(), finding.title());
        if (critical.add(finding.id())) {
          counts.merge(finding.id(), 1, Integer::sum);
        }
      } else {
        critical.remove(finding.id());
      }
    }
    return titles.entrySet().stream()
        .map(each -> becameCritical(each.getValue(), counts.getOrDefault(each.getKey(), 1)))
        .toList();
  }

  private static Sentence becameCritical(String title, int times) {
    String count = times > 1 ? ", the last of " + Words.number(times) + " such findings" : "";
    return Sentence.of("Health became critical with “" + title + "”" + count + ".");
  }

  private static Sentence describe(Finding finding) {
    Sentence sentence = Sentence.of(finding.title());
    if (!finding.members().isEmpty()) {
      sentence = sentence.words(" (").members(finding.members()).words(")");
    }
    String text = finding.text().replaceFirst("\\.$", "");
    return text.isEmpty() ? sentence : sentence.words(". " + text);
  }
}

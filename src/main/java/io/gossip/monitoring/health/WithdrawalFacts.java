package io.gossip.monitoring.health;

import io.gossip.monitoring.health.Step.Kind;
import io.gossip.monitoring.health.history.HistoryNote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the replacements that were withdrawn. The history would otherwise end such a loss with the
 * sentence that resolved it.
 */
@NullMarked
final class WithdrawalFacts {
  private WithdrawalFacts() {}

  /** The facts, oldest first, like both arguments. */
  static List<Fact> of(List<HistoryNote> notes, List<Fact> ofMembers) {
    List<Fact> facts = new ArrayList<>();
    Map<String, Long> replacedAt = new TreeMap<>();
    Map<String, Long> changedAt = new HashMap<>();
    int next = 0;
    for (FindingNote note :
        notes.stream().flatMap(each -> FindingNote.of(each).stream()).toList()) {
      Finding finding = note.finding();
      if (!finding.code().equals(MemberFindings.REPLACED)) {
        continue;
      }
      for (; next < ofMembers.size() && ofMembers.get(next).at() <= finding.since(); next++) {
        Fact fact = ofMembers.get(next);
        fact.members().forEach(name -> changedAt.put(name, fact.at()));
      }
      // The notice also ends when its member returns or is removed.
      replacedAt.entrySet().removeIf(e -> changedAt.getOrDefault(e.getKey(), 0L) > e.getValue());
      List<String> withdrawn = replacedAt.keySet().stream().filter(note::omits).toList();
      if (!withdrawn.isEmpty()) {
        Sentence sentence =
            Sentence.of("The cluster shrank again, which withdrew the replacement of ")
                .members(withdrawn);
        facts.add(Fact.of(Kind.CRITICAL, finding.since(), sentence));
      }
      withdrawn.forEach(replacedAt::remove);
      if (!note.ends()) {
        finding.members().forEach(name -> replacedAt.put(name, finding.since()));
      }
    }
    return facts;
  }
}

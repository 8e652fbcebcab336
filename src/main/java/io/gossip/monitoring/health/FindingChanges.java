package io.gossip.monitoring.health;

import io.gossip.member.internal.PeerProblems;
import io.gossip.monitoring.health.history.HistoryNote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Turns successive health results into history notes: one when a finding begins or changes its
 * severity or members, and one when it ends. A new kind of finding needs no code here.
 */
public final class FindingChanges {
  /** The findings that the history already derives from member events or from dedicated notes. */
  private static final Set<String> RECORDED_ELSEWHERE =
      Set.of(
          "failed",
          "suspect",
          "outage",
          "unseen",
          "left",
          "not-ready",
          "agreement",
          HistoryNote.PARTITION,
          HistoryNote.CONFLICT,
          HistoryNote.RECOVERY,
          HistoryNote.DATA_CONFLICT,
          HistoryNote.DATA_KEPT,
          HistoryNote.DATA_DISCARDED);

  static final int MAX_MEMBERS = 20;

  private record Change(Finding finding, long at) {}

  private final Map<String, Finding> recorded = new HashMap<>();
  private Map<String, Change> unconfirmed = Map.of();

  /**
   * Returns the changes that two consecutive results agree on, dated by the first.
   *
   * @param now epoch milliseconds
   */
  public List<HistoryNote> next(long now, Health health) {
    Map<String, Finding> current = new LinkedHashMap<>();
    for (Finding finding : health.findings()) {
      // Without this notice, a replay would show the failure as critical until it is reaped.
      boolean matters =
          finding.severity() != Severity.NOTICE || finding.code().equals(MemberFindings.REPLACED);
      // It would take the place of the report that follows it, which says who was absent.
      boolean provisional =
          finding.code().equals(PeerProblems.CATCHING_UP) && finding.members().isEmpty();
      if (matters && !provisional && !RECORDED_ELSEWHERE.contains(finding.code())) {
        current.merge(finding.id(), merge(finding, finding), FindingChanges::merge);
      }
    }
    recorded.forEach((id, old) -> current.putIfAbsent(id, FindingNote.endOf(old).finding()));
    List<HistoryNote> notes = new ArrayList<>();
    Map<String, Change> changes = new HashMap<>();
    for (Finding finding : current.values()) {
      Finding old = recorded.get(finding.id());
      if (old != null
          && old.severity() == finding.severity()
          && old.members().equals(finding.members())) {
        continue;
      }
      // A catch-up rarely lasts for two results, and stands for an absence that did.
      boolean returned = old == null && finding.code().equals(PeerProblems.CATCHING_UP);
      Change earlier = returned ? new Change(finding, now) : unconfirmed.get(finding.id());
      if (earlier == null || earlier.finding().severity() != finding.severity()) {
        changes.put(finding.id(), new Change(finding, now));
      } else {
        notes.add(new FindingNote(finding).at(earlier.at()));
        recorded.put(finding.id(), finding);
      }
    }
    recorded.values().removeIf(finding -> finding.severity() == Severity.OK);
    unconfirmed = changes;
    return notes;
  }

  /** Merges findings with the same code and subject, keeping the text of the most severe. */
  private static Finding merge(Finding worst, Finding other) {
    Set<String> members = new TreeSet<>(worst.members());
    members.addAll(other.members());
    return new Finding(
            worst.code(),
            worst.severity(),
            worst.title(),
            worst.text(),
            "",
            members.stream().limit(MAX_MEMBERS).toList(),
            0)
        .about(worst.subject());
  }
}

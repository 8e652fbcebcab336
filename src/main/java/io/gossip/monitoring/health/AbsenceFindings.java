package io.gossip.monitoring.health;

import io.gossip.bus.internal.DataProblems;
import io.gossip.member.internal.PeerProblems;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Applies this peer's standing to the findings that health derives from its view of the others. */
final class AbsenceFindings {
  private static final Set<String> OF_THE_VIEW =
      Set.of(
          "failed",
          "suspect",
          "outage",
          "unseen",
          "agreement",
          "keyed-cut-off",
          "keyed-saves-held",
          "keyed-timers-late");

  /** These claim something about the whole cluster. */
  private static final Set<String> CLAIMS =
      Set.of("failed", "suspect", "outage", "quorum", DataProblems.TOLERANCE, DataProblems.VOTERS);

  private static final String CUT_OFF =
      "This peer is cut off from most members, so check another member before acting on its view. ";

  private AbsenceFindings() {}

  /** Also moves a member's return to the front, because it explains what is left. */
  static void applyTo(List<Finding> findings, Observation seen) {
    if (seen.stats().getBoolean("cutOff", false)) {
      findings.replaceAll(
          each -> CLAIMS.contains(each.code()) ? each.withAdvice(CUT_OFF + each.advice()) : each);
    }
    findings.sort(Comparator.comparing(each -> !each.code().equals(PeerProblems.CATCHING_UP)));
    Optional<Finding> own = findings.stream().filter(each -> isOwnReturn(each, seen)).findFirst();
    if (own.isPresent()) {
      long absentSince = own.get().since();
      Set<String> changed = new HashSet<>();
      seen.members().stream()
          .filter(each -> each.since() >= absentSince)
          .forEach(each -> changed.add(each.name()));
      findings.removeIf(
          each ->
              OF_THE_VIEW.contains(each.code())
                  && (each.since() == 0 || each.members().stream().anyMatch(changed::contains)));
    }
  }

  private static boolean isOwnReturn(Finding finding, Observation seen) {
    return finding.code().equals(PeerProblems.CATCHING_UP)
        && seen.members().stream()
            .anyMatch(each -> each.self() && finding.members().contains(each.name()));
  }
}

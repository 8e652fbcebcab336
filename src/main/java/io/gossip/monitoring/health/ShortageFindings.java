package io.gossip.monitoring.health;

import static io.gossip.monitoring.health.PeerFindings.object;
import static io.gossip.monitoring.health.PeerFindings.texts;

import io.gossip.bus.QuorumLoss;
import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.Shortages;
import io.gossip.member.Member;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.SomeNames;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Names a shortage of CPU time or file descriptors in the findings that would otherwise send the
 * operator to the disks or the network. Unlike {@link Shortages}, it only adds to their advice,
 * which may say how to avoid a data loss.
 */
final class ShortageFindings {
  private static final int LISTED = 4;

  private final Observation seen;

  ShortageFindings(Observation seen) {
    this.seen = seen;
  }

  /** Also moves each shortage in front of the first finding that it may cause. */
  List<Finding> explain(List<Finding> findings) {
    List<Finding> result = findings;
    for (Finding finding : findings) {
      if (finding.code().equals(Shortages.CPU)) {
        result = explain(result, finding, "CPU time");
      } else if (finding.code().equals(Shortages.FILE_DESCRIPTORS)
          && finding.severity() == Severity.CRITICAL) {
        result = explain(result, finding, "file descriptors");
      }
    }
    return result;
  }

  private List<Finding> explain(List<Finding> findings, Finding shortage, String resource) {
    List<Finding> result = new ArrayList<>();
    boolean listed = false;
    for (Finding finding : findings) {
      Set<String> concerned = concerned(finding, shortage.code().equals(Shortages.CPU));
      List<String> names = shortage.members().stream().filter(concerned::contains).toList();
      if (!listed && (finding.equals(shortage) || !names.isEmpty())) {
        listed = true;
        result.add(shortage);
      }
      if (!finding.equals(shortage)) {
        result.add(names.isEmpty() ? finding : withCause(finding, names, resource));
      }
    }
    return result;
  }

  private static Finding withCause(Finding finding, List<String> names, String resource) {
    return finding.withAdvice(
        "This may be because %s %s short of %s. %s"
            .formatted(
                SomeNames.of(names, LISTED),
                Words.choose(names.size(), "is", "are"),
                resource,
                finding.advice()));
  }

  /** The members whose shortage can cause a finding; none if the finding has no advice to amend. */
  private Set<String> concerned(Finding finding, boolean cpu) {
    if (finding.advice().isEmpty()) {
      return Set.of();
    }
    return switch (finding.code()) {
      case "quorum",
          DataProblems.CALLS,
          DataProblems.TOLERANCE,
          DataProblems.VOTERS,
          DataProblems.LEADER_LINK ->
          membersAnd(finding, voters());
      case Condition.ISOLATED,
          Condition.PARTITION,
          "agreement",
          "keyed-cut-off",
          "keyed-saves-held" ->
          membersAnd(finding, self());
      // The UDP socket is already open, so it needs no further descriptor.
      case "packets-over-tcp" -> cpu ? membersAnd(finding, self()) : Set.of();
      case DataProblems.DISK_HANGING -> cpu ? Set.copyOf(finding.members()) : Set.of();
      case DataProblems.DISK_FAILED -> cpu ? Set.of() : Set.copyOf(finding.members());
      default -> Set.of();
    };
  }

  private static Set<String> membersAnd(Finding finding, List<String> others) {
    Set<String> names = new HashSet<>(finding.members());
    names.addAll(others);
    return names;
  }

  private List<String> voters() {
    JsonObject stats = seen.stats();
    return texts(stats.getJsonObject(QuorumLoss.FIELD, object(stats, "voting")), "voters");
  }

  private List<String> self() {
    return seen.members().stream().filter(Member::self).map(Member::name).toList();
  }
}

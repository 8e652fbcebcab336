package io.gossip.bus.internal;

import io.gossip.member.internal.Condition;
import io.gossip.member.internal.Problem;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A member that is short of CPU time or file descriptors looks as if its disk or its ports were at
 * fault. While a member concerned has such a shortage, the shortage is named instead.
 *
 * @param self the member that observes the symptoms
 * @param reports the current problems of all members, of which only the shortages are kept
 */
@NullMarked
public record Shortages(String self, List<Problem> reports) {
  public static final String CPU = "cpu-shortage";
  public static final String FILE_DESCRIPTORS = "file-descriptors";
  public static final Shortages NONE = new Shortages("", List.of());

  private static final Set<String> DISKS =
      Set.of(DataProblems.DISK_SLOW, DataProblems.DISK_HANGING, DataProblems.DISK_FAILED);
  private static final Set<String> OF_DELAYS =
      Set.of(DataProblems.DISK_SLOW, DataProblems.DISK_HANGING, Condition.UDP_BLOCKED);
  private static final Set<String> OF_CONNECTIONS =
      Set.of(Condition.TCP_BLOCKED, Condition.EVENT_BUS_UNREACHABLE, Condition.EVENT_BUS_PORT);

  /**
   * The problems that only diagnose a cause, so that a shortage may replace them. All others report
   * failing work, which a shortage must not hide.
   */
  private static final Set<String> DIAGNOSES =
      Set.of(DataProblems.DISK_SLOW, Condition.UDP_BLOCKED, Condition.TCP_BLOCKED);

  public Shortages {
    reports =
        reports.stream()
            .filter(each -> each.code().equals(CPU) || each.code().equals(FILE_DESCRIPTORS))
            .toList();
  }

  /** For findings and metrics: explains the problems, and drops those that a shortage replaces. */
  public List<Problem> applyTo(List<Problem> problems) {
    return explain(problems.stream().filter(each -> !replace(each)).toList());
  }

  /** For logs: gives each problem that a shortage causes the title and advice of that shortage. */
  public List<Problem> explain(List<Problem> problems) {
    return problems.stream()
        .map(each -> cause(each).map(shortage -> explain(each, shortage)).orElse(each))
        .toList();
  }

  private static Problem explain(Problem symptom, Problem shortage) {
    // The subject differs, so that a diagnosis that outlasts the shortage is logged as a new
    // problem.
    String subject = DIAGNOSES.contains(symptom.code()) ? shortage.code() : symptom.subject();
    return new Problem(
        symptom.code(),
        subject,
        symptom.critical(),
        shortage.title(),
        symptom.text(),
        shortage.advice(),
        symptom.members(),
        symptom.since());
  }

  /** Whether a problem is left out of findings and metrics. */
  public boolean replace(Problem problem) {
    return DIAGNOSES.contains(problem.code()) && cause(problem).isPresent();
  }

  private Optional<Problem> cause(Problem problem) {
    // The observer's own shortage can explain a network problem, but not another member's disk
    // problem.
    boolean path = !DISKS.contains(problem.code());
    return reports.stream()
        .filter(shortage -> causes(shortage, problem.code()))
        .filter(
            shortage ->
                (path && shortage.members().contains(self))
                    || !Collections.disjoint(shortage.members(), problem.members()))
        .findFirst();
  }

  private static boolean causes(Problem shortage, String code) {
    if (shortage.code().equals(CPU)) {
      return OF_DELAYS.contains(code) || OF_CONNECTIONS.contains(code);
    }
    // A shortage of file descriptors causes no failure until all are in use.
    return shortage.critical()
        && (OF_CONNECTIONS.contains(code) || code.equals(DataProblems.DISK_FAILED));
  }
}

package io.gossip.member.internal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A current problem that an operator must know about. Its texts may reach every member and the
 * support bundle, so they quote no key, value or secret.
 *
 * @param code the kind of problem: lowercase letters, digits and hyphens
 * @param subject the service, singleton or request name concerned; otherwise empty
 * @param critical whether it stops the calls concerned altogether
 * @param title a headline without a final period
 * @param text what was observed
 * @param advice what the operator should do; may be empty
 * @param members the members concerned
 * @param since epoch milliseconds of the start; 0 if unknown
 * @hidden
 */
@NullMarked
@SuppressWarnings("InvalidBlockTag") // Javadoc allows @hidden on records.
public record Problem(
    String code,
    String subject,
    boolean critical,
    String title,
    String text,
    String advice,
    List<String> members,
    long since) {

  public Problem {
    members = List.copyOf(members);
  }

  /** What identifies the problem while it lasts. */
  public String id() {
    return code + " " + subject;
  }

  /** Merges the reports of each problem, keeping the text of the most severe, or else the first. */
  public static List<Problem> merge(Stream<Problem> reports) {
    Map<String, Problem> merged = new LinkedHashMap<>();
    reports.forEach(report -> merged.merge(report.id(), report, Problem::mergeWith));
    return List.copyOf(merged.values());
  }

  private Problem mergeWith(Problem other) {
    return (other.critical && !critical ? other : this)
        .withMembers(
            Stream.concat(members.stream(), other.members.stream()).distinct().sorted().toList())
        .withSince(Math.min(since, other.since));
  }

  public Problem withMembers(List<String> others) {
    return new Problem(code, subject, critical, title, text, advice, others, since);
  }

  public Problem withText(String other) {
    return new Problem(code, subject, critical, title, other, advice, members, since);
  }

  public Problem withAdvice(String other) {
    return new Problem(code, subject, critical, title, text, other, members, since);
  }

  public Problem withSince(long start) {
    return new Problem(code, subject, critical, title, text, advice, members, start);
  }
}

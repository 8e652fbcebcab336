package io.gossip.web.metrics;

import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.metrics.Metric;
import io.gossip.monitoring.metrics.MetricValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The gauges with which alerting rules respect maintenance windows. */
@NullMarked
final class MaintenanceMetrics {
  private MaintenanceMetrics() {}

  /**
   * Every peer exports the windows of all members, because a member can stop before it is scraped
   * again. The peer's own name links its scrape target to those windows.
   */
  static List<MetricValue> of(long now, Collection<Member> members, List<Finding> findings) {
    List<MetricValue> values = new ArrayList<>();
    Set<String> excused = new HashSet<>();
    List<String> failed = new ArrayList<>();
    for (Member member : members) {
      if (member.self()) {
        values.add(one("gossip.member.name", Map.of("member", member.name())));
      }
      if (member.state() == MemberState.DEAD) {
        failed.add(member.name());
      }
      if (member.details().awayUntil().orElse(0) > now) {
        values.add(
            one(
                "gossip.member.maintenance",
                Map.of("member", member.name(), "state", member.state().text())));
        if (member.state() != MemberState.ALIVE) {
          excused.add(member.name());
        }
      }
    }
    Set<String> explained = new HashSet<>();
    Set<String> unexplained = new HashSet<>();
    for (Finding finding : findings) {
      List<String> concerned =
          finding.code().equals(Condition.ISOLATED) ? failed : finding.members();
      boolean expected = !concerned.isEmpty() && excused.containsAll(concerned);
      (expected ? explained : unexplained).add(finding.code());
    }
    explained.removeAll(unexplained);
    explained.forEach(code -> values.add(one("gossip.maintenance.findings", Map.of("code", code))));
    return values;
  }

  private static MetricValue one(String name, Map<String, String> labels) {
    return new MetricValue(new Metric(name, labels), false, 1);
  }
}

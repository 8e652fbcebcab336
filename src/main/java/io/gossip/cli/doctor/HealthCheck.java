package io.gossip.cli.doctor;

import io.gossip.member.Member;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Observation;
import io.gossip.monitoring.health.Severity;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Presents a health result as the {@code health} check. */
final class HealthCheck {
  private static final String CHECK = "health";
  private static final String HINT = "add --web HOST:PORT for the agent's full health report";

  private final Findings findings;

  HealthCheck(Findings findings) {
    this.findings = findings;
  }

  /** The complete result from the agent's HTTP API. A critical finding fails the check. */
  void report(Health health) {
    if (health.findings().isEmpty()) {
      findings.ok(CHECK, health.headline());
    }
    for (io.gossip.monitoring.health.Finding finding : health.findings()) {
      if (EventBusCheck.covers(finding)) {
        continue;
      }
      switch (finding.severity()) {
        case CRITICAL -> findings.failed(CHECK, finding.line(), finding.advice());
        case WARNING -> findings.warning(CHECK, finding.line(), finding.advice());
        case NOTICE, OK -> findings.ok(CHECK, finding.line());
      }
    }
  }

  void unavailable(String reason) {
    findings.failed(CHECK, "cannot read the health report: " + reason, "Check --web.");
  }

  /** A member list alone can reveal problems, but cannot show that there are none. */
  void estimate(List<Member> members) {
    Health health =
        Health.of(Observation.of(System.currentTimeMillis(), members, new JsonObject()));
    if (health.status().compareTo(Severity.WARNING) < 0) {
      findings.unknown(CHECK, "the member list shows no failures; " + HINT);
    } else {
      health
          .findings()
          .forEach(finding -> findings.warning(CHECK, finding.line(), finding.advice()));
    }
  }

  void unchecked() {
    findings.unknown(CHECK, "the complete member list is not available; " + HINT);
  }
}

package io.gossip.monitoring.health;

import io.gossip.bus.internal.ProblemJson;
import io.gossip.member.MemberCounts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The health of a cluster as one peer sees it ({@code schema/cluster-health.json}).
 *
 * @param status the severity of the worst finding
 * @param headline the title of the worst finding, or a statement that all is well
 * @param alive the number of members that are alive
 * @param expected the number of members that have not left, including unseen ones
 * @param findings worst first
 */
public record Health(
    Severity status, String headline, int alive, int expected, List<Finding> findings) {
  public Health {
    findings = List.copyOf(findings);
  }

  /** Applies all health rules. */
  public static Health of(Observation seen) {
    MemberCounts counts = MemberCounts.of(seen.members());
    MemberFindings members = new MemberFindings(seen);
    int expected = members.expected();
    PeerFindings peer = new PeerFindings(seen, expected);
    List<Finding> findings = new ArrayList<>(peer.left());
    if (findings.isEmpty()) {
      // Among findings of equal severity, likely causes come before their effects.
      SharedDataFindings sharedData = new SharedDataFindings(seen);
      findings.addAll(sharedData.current());
      findings.addAll(peer.problems());
      findings.addAll(members.findings());
      findings.addAll(ProblemJson.in(seen.stats()).stream().map(Finding::of).toList());
      findings.addAll(KeyedFindings.of(seen));
      findings.addAll(sharedData.recent());
      findings.addAll(peer.others());
      findings = new ArrayList<>(new ShortageFindings(seen).explain(findings));
      AbsenceFindings.applyTo(findings, seen);
    }
    findings.addAll(seen.serverFindings());
    if (findings.isEmpty() && expected == 1) {
      findings.add(peer.alone());
    }
    findings.sort(Comparator.comparing(Finding::severity).reversed());
    if (findings.isEmpty()) {
      return new Health(Severity.OK, allWell(seen, counts), counts.alive(), expected, findings);
    }
    Finding worst = findings.get(0);
    return new Health(worst.severity(), worst.title(), counts.alive(), expected, findings);
  }

  private static String allWell(Observation seen, MemberCounts counts) {
    if (counts.leaving() > 0) {
      return Words.share(counts.alive(), counts.alive() + counts.leaving())
          + Words.choose(counts.alive(), " is alive, ", " are alive, ")
          + Words.number(counts.leaving())
          + Words.choose(counts.leaving(), " is leaving.", " are leaving.");
    }
    if (counts.alive() == 0) {
      return "No members are known.";
    }
    boolean agreed =
        seen.stats().getJsonObject("agreement", new JsonObject()).getBoolean("agreed", false);
    return (counts.alive() == 2 ? "Both" : "All " + Words.number(counts.alive()))
        + " members are alive"
        + (agreed ? " and agree." : ".");
  }

  public JsonObject toJson() {
    return toJson(Integer.MAX_VALUE);
  }

  JsonObject toJson(int maxMembers) {
    return new JsonObject()
        .put("status", status.text())
        .put("headline", headline)
        .put("alive", alive)
        .put("expected", expected)
        .put(
            "findings",
            new JsonArray(findings.stream().map(each -> each.toJson(maxMembers)).toList()));
  }

  /** Reads what {@link #toJson()} writes. */
  public static Health ofJson(JsonObject json) {
    JsonArray listed = json.getJsonArray("findings");
    List<Finding> findings = new ArrayList<>();
    for (int i = 0; i < listed.size(); i++) {
      findings.add(Finding.ofJson(listed.getJsonObject(i)));
    }
    return new Health(
        Severity.ofText(json.getString("status")),
        json.getString("headline"),
        json.getInteger("alive"),
        json.getInteger("expected"),
        findings);
  }
}

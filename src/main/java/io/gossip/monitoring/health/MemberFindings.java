package io.gossip.monitoring.health;

import io.gossip.bus.internal.ConditionJson;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The rules for unreachable members. Each such member appears in exactly one finding. */
final class MemberFindings {
  /** The code of the finding, and the field of {@code gossip.stats} from which it comes. */
  static final String REPLACED = "replaced";

  /** The longest time between the first and the last failure of one zone outage. */
  private static final long OUTAGE_MILLIS = 120_000;

  /** More suspects than this, and more than have failed, are critical. */
  private static final int FEW = 3;

  private static final String CHECK_NETWORK =
      "If their processes are running and not overloaded, check the routes and firewalls between the two sides for UDP and TCP on the gossip port. The cluster merges automatically when the network recovers.";

  private final Observation seen;
  private final List<String> unseen;
  private final int expected;
  private final Set<String> reported = new HashSet<>();
  private final List<Finding> findings = new ArrayList<>();

  MemberFindings(Observation seen) {
    this.seen = seen;
    Set<String> listed = new HashSet<>();
    seen.members().forEach(member -> listed.add(member.name()));
    this.unseen =
        Words.texts(seen.stats().getJsonArray("unseen", new JsonArray())).stream()
            .filter(name -> !listed.contains(name))
            .toList();
    this.expected =
        unseen.size()
            + (int)
                seen.members().stream()
                    .filter(member -> member.state() != MemberState.LEFT)
                    .count();
    maintenance();
    partition();
    replaced();
    outage();
    failedAndSuspect();
    unseen();
  }

  int expected() {
    return expected;
  }

  List<Finding> findings() {
    return findings;
  }

  private void maintenance() {
    List<Member> away =
        unreported(
            member -> unreachable(member) && member.details().awayUntil().orElse(0) > seen.now());
    String title = share(away) + Words.choose(away.size(), " is", " are") + " down for maintenance";
    add(
        "maintenance",
        Severity.NOTICE,
        title,
        Sentence.EMPTY,
        "No action is needed until the maintenance window ends.",
        away);
  }

  private void partition() {
    for (Condition condition : ConditionJson.of(seen.stats())) {
      if (condition.code().equals(Condition.PARTITION)) {
        Set<String> there = new HashSet<>(condition.members());
        // The rest of a lost zone belongs to the same incident.
        Set<Map.Entry<String, String>> zones = new HashSet<>();
        unreported(member -> there.contains(member.name()) && unreachable(member))
            .forEach(member -> SharedTags.place(member).ifPresent(zones::add));
        zones.removeIf(zone -> !lost(zone));
        List<Member> lost =
            unreported(
                member ->
                    unreachable(member)
                        && (there.contains(member.name())
                            || SharedTags.place(member).filter(zones::contains).isPresent()));
        String title =
            "Partition: " + share(lost) + Words.choose(lost.size(), " is", " are") + " unreachable";
        add(Condition.PARTITION, Severity.CRITICAL, title, shared(lost), CHECK_NETWORK, lost);
      }
    }
  }

  private void replaced() {
    Set<String> names = Set.copyOf(PeerFindings.texts(seen.stats(), REPLACED));
    List<Member> replaced =
        unreported(member -> member.state() == MemberState.DEAD && names.contains(member.name()));
    String title =
        Words.number(replaced.size())
            + Words.choose(replaced.size(), " failed member has", " failed members have")
            + " been replaced";
    add(
        REPLACED,
        Severity.NOTICE,
        title,
        Sentence.EMPTY,
        "No action is needed. To end this notice early, run 'gossip force-leave NAME' for each.",
        replaced);
  }

  private boolean lost(Map.Entry<String, String> zone) {
    return seen.members().stream()
        .filter(member -> member.state() != MemberState.LEFT)
        .filter(member -> zone.getValue().equals(member.tags().get(zone.getKey())))
        .allMatch(MemberFindings::unreachable);
  }

  /** Whole zones that stopped responding together, but too few members for a partition. */
  private void outage() {
    if (unreported(member -> member.state() == MemberState.DEAD).isEmpty()) {
      return;
    }
    for (String key : SharedTags.PLACES) {
      Map<String, List<Member>> zones = new TreeMap<>();
      for (Member member : seen.members()) {
        String zone = member.tags().getOrDefault(key, "");
        if (!zone.isEmpty() && member.state() != MemberState.LEFT) {
          zones.computeIfAbsent(zone, name -> new ArrayList<>()).add(member);
        }
      }
      zones.values().removeIf(zone -> !silent(zone));
      if (!zones.isEmpty()) {
        List<Member> lost =
            unreported(
                member ->
                    unreachable(member) && zones.containsKey(member.tags().getOrDefault(key, "")));
        String title =
            "Outage in "
                + (zones.size() == 1 ? "one zone" : zones.size() + " zones")
                + ": "
                + share(lost)
                + Words.choose(lost.size(), " is", " are")
                + " unreachable";
        Sentence text =
            Sentence.of("All members with ")
                .tag("the same " + key + " tag", key, String.join(" or ", zones.keySet()))
                .words(
                    " stopped responding at about the same time, which suggests a network or power failure.");
        add("outage", Severity.CRITICAL, title, text, CHECK_NETWORK, lost);
        return;
      }
    }
  }

  private boolean silent(List<Member> zone) {
    LongSummaryStatistics times = zone.stream().mapToLong(Member::since).summaryStatistics();
    return zone.size() > 1
        && zone.stream().allMatch(MemberFindings::unreachable)
        && zone.stream()
            .anyMatch(
                member -> member.state() == MemberState.DEAD && !reported.contains(member.name()))
        && zone.stream().noneMatch(member -> seen.refusing().contains(member.name()))
        && times.getMax() - times.getMin() <= OUTAGE_MILLIS;
  }

  private void failedAndSuspect() {
    List<Member> failed = newestFirst(MemberState.DEAD);
    List<Member> suspect = newestFirst(MemberState.SUSPECT);
    if (suspect.size() > Math.max(FEW, failed.size())) {
      suspect(Severity.CRITICAL, suspect);
      failed(failed);
    } else {
      failed(failed);
      suspect(Severity.WARNING, suspect);
    }
  }

  private void failed(List<Member> failed) {
    int n = failed.size();
    Sentence shared = shared(failed);
    String advice =
        !shared.isEmpty()
            ? "Look for a common cause first. The members rejoin automatically when they are reachable."
            : Words.choose(
                n,
                "Check its process, host and network. It rejoins automatically when it is reachable.",
                "Check their processes, hosts and network. They rejoin automatically when they are reachable.");
    add(
        "failed",
        Severity.CRITICAL,
        share(failed) + Words.choose(n, " has", " have") + " failed",
        shared,
        advice,
        failed);
  }

  private void suspect(Severity severity, List<Member> suspect) {
    String title = share(suspect) + Words.choose(suspect.size(), " is", " are") + " not responding";
    add(
        "suspect",
        severity,
        title,
        shared(suspect),
        "A suspect member is declared failed unless it responds within the suspicion timeout.",
        suspect);
  }

  private void unseen() {
    if (!unseen.isEmpty()) {
      findings.add(
          new Finding(
              "unseen",
              Severity.WARNING,
              Words.share(unseen.size(), expected)
                  + Words.choose(unseen.size(), " has", " have")
                  + " not been seen since this peer restarted",
              "",
              "This peer is asking the cluster whether they failed, left or were replaced.",
              unseen,
              0));
    }
  }

  private void add(
      String code,
      Severity severity,
      String title,
      Sentence text,
      String advice,
      List<Member> members) {
    if (!members.isEmpty()) {
      List<String> names = members.stream().map(Member::name).toList();
      long since = members.stream().mapToLong(Member::since).min().orElse(0);
      reported.addAll(names);
      findings.add(
          new Finding(code, severity, title, text.toString(), advice, names, since, text.tags()));
    }
  }

  private List<Member> newestFirst(MemberState state) {
    List<Member> members = unreported(member -> member.state() == state);
    members.sort(Comparator.comparingLong(Member::since).reversed());
    return members;
  }

  /** Sorted by name. */
  private List<Member> unreported(Predicate<Member> wanted) {
    List<Member> members = new ArrayList<>();
    for (Member member : seen.members()) {
      if (wanted.test(member) && !reported.contains(member.name())) {
        members.add(member);
      }
    }
    members.sort(Comparator.comparing(Member::name));
    return members;
  }

  private String share(List<Member> members) {
    return Words.share(members.size(), expected);
  }

  /** Describes the zone or tag that the members share, unless an earlier finding names it. */
  private Sentence shared(List<Member> members) {
    Sentence shared = SharedTags.describe(members, seen.members());
    return findings.stream().anyMatch(each -> each.tags().equals(shared.tags()))
        ? Sentence.EMPTY
        : shared;
  }

  private static boolean unreachable(Member member) {
    return member.state() == MemberState.DEAD || member.state() == MemberState.SUSPECT;
  }
}

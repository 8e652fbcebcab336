package io.gossip.monitoring.health;

import io.gossip.bus.internal.DataProblems;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.member.HostAndPort;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.member.internal.SomeNames;
import io.gossip.monitoring.health.history.HistoryNote;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rules for what a peer reports about itself and about the cluster as a whole. */
final class PeerFindings {
  /** How long a name conflict, a recovery or a discard is reported. */
  static final long RECENT_MILLIS = 600_000;

  /** Views differ briefly after every change. */
  static final long SPREADING_MILLIS = 10_000;

  private static final int LISTED = 4;
  private static final int MAX_PORT = 65_535;
  private static final String NOT_READY =
      "This is normal during a start. If it lasts, correct the cause named here. To test the way to another member, run "
          + PeerProblems.DOCTOR;
  private static final String RENAME =
      "Give one of the two members a different name and restart it.";

  private final Observation seen;
  private final JsonObject stats;
  private final int expected;
  private final List<Problem> own;

  PeerFindings(Observation seen, int expected) {
    this.seen = seen;
    this.stats = seen.stats();
    this.expected = expected;
    this.own = ProblemJson.in(stats, ProblemJson.OWN);
  }

  /** A peer that has left receives no updates, so it has nothing else to report. */
  List<Finding> left() {
    return self()
        .filter(self -> self.state() == MemberState.LEFT || self.state() == MemberState.LEAVING)
        .stream()
        .map(self -> stopping().map(Finding::of).orElseGet(() -> left(self)))
        .toList();
  }

  private static Finding left(Member self) {
    return new Finding(
        "left",
        Severity.WARNING,
        "This peer has left the cluster",
        "Its member list is no longer updated.",
        "Run 'gossip rejoin' to join again.",
        List.of(),
        self.state() == MemberState.LEFT ? self.since() : 0);
  }

  private Optional<Problem> stopping() {
    return own.stream().filter(each -> each.code().equals(PeerProblems.STOPPING)).findFirst();
  }

  /** One finding for each problem that only this peer lists. */
  List<Finding> problems() {
    // These have findings of their own.
    Set<String> elsewhere = new HashSet<>(Set.of(Condition.PARTITION, DataProblems.DISK_FAILED));
    ProblemJson.in(stats).forEach(report -> elsewhere.add(report.code()));
    List<Finding> findings = new ArrayList<>();
    own.stream()
        .filter(each -> !elsewhere.contains(each.code()))
        .forEach(each -> findings.add(Finding.of(each)));
    String notReady = stats.getString("notReady", "");
    if (!notReady.isEmpty()
        && stopping().isEmpty()
        && findings.stream().noneMatch(each -> each.severity() == Severity.CRITICAL)) {
      String title = "This peer is not ready";
      findings.add(
          Finding.of(
              new Problem("not-ready", "", false, title, notReady, NOT_READY, List.of(), 0)));
    }
    return findings;
  }

  List<Finding> others() {
    return Stream.of(conflict(), disagreement(), drift(), foreign(), overTcp())
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Finding> conflict() {
    if (own.stream().anyMatch(each -> each.code().equals(Condition.CONFLICT))) {
      return Optional.empty();
    }
    return recent(seen, HistoryNote.CONFLICT)
        .map(
            note ->
                new Finding(
                    Condition.CONFLICT,
                    Severity.CRITICAL,
                    "Name conflict",
                    "The name was " + note.text() + ".",
                    RENAME,
                    note.names(),
                    note.at()));
  }

  static Optional<HistoryNote> recent(Observation seen, String type) {
    return seen.notes().stream()
        .filter(note -> note.type().equals(type) && seen.now() - note.at() < RECENT_MILLIS)
        .reduce((earlier, later) -> later);
  }

  private Optional<Finding> disagreement() {
    List<String> names = texts(object(stats, "agreement"), "differing");
    if (names.isEmpty() || seen.now() - seen.changedAt() < SPREADING_MILLIS) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            "agreement",
            Severity.WARNING,
            Words.share(names.size(), expected)
                + Words.choose(names.size(), " has", " have")
                + " a different view of the cluster",
            "",
            "Views normally converge within seconds. If this persists, look for a broken link between members.",
            names,
            0));
  }

  private Optional<Finding> drift() {
    int differ = seen.drift().getInteger("differ", 0);
    List<JsonObject> differing = objects(seen.drift(), "differing");
    List<JsonObject> versions = objects(seen.drift(), "versions");
    if (differ == 0 && versions.size() < 2) {
      return Optional.empty();
    }
    List<String> sentences = new ArrayList<>();
    List<String> settings =
        differing.stream()
            .flatMap(member -> objects(member, "settings").stream())
            .map(setting -> setting.getString("name"))
            .distinct()
            .toList();
    if (!settings.isEmpty()) {
      sentences.add("Settings: " + SomeNames.of(settings, LISTED) + ".");
    }
    if (versions.size() > 1) {
      sentences.add(
          versions.stream()
              .map(each -> each.getString("version") + " (" + each.getInteger("members") + ")")
              .collect(Collectors.joining(", ", "Versions: ", ".")));
    }
    return Optional.of(
        new Finding(
            "drift",
            Severity.WARNING,
            differ > 0
                ? "Configuration differs on " + Words.share(differ, expected)
                : versions.size() + " versions are running",
            String.join(" ", sentences),
            "Roll out the same configuration and version to all members, one at a time.",
            differing.stream().map(member -> member.getString("member")).toList(),
            0));
  }

  private Optional<Finding> foreign() {
    List<JsonObject> traffic = new ArrayList<>(objects(stats, "foreign"));
    if (traffic.isEmpty()) {
      return Optional.empty();
    }
    Collections.reverse(traffic);
    List<String> sources =
        traffic.stream()
            .map(
                each ->
                    each.getString("source")
                        + " ("
                        + each.getString("kind")
                        + " mismatch, "
                        + Words.number(each.getLong("count"))
                        + " dropped)")
            .toList();
    long hosts = traffic.stream().map(each -> each.getString("source")).distinct().count();
    return Optional.of(
        new Finding(
            "foreign",
            Severity.WARNING,
            "Dropping traffic from " + hosts + Words.choose(hosts, " address", " addresses"),
            "Sources: " + SomeNames.of(sources, LISTED) + ".",
            "If these hosts belong to this cluster, compare their label, encryption key and dialect with this peer's.",
            List.of(),
            0));
  }

  private Optional<Finding> overTcp() {
    List<String> members = texts(stats, "overTcp");
    if (members.isEmpty()) {
      return Optional.empty();
    }
    boolean configured = stats.getBoolean("tcpOnly", false);
    return Optional.of(
        new Finding(
            "packets-over-tcp",
            Severity.NOTICE,
            "Packets travel over TCP",
            configured
                ? "The option transport is tcp, so this peer does not use UDP."
                : "UDP does not work between this peer and these members. They are healthy.",
            configured
                ? ""
                : "Allow UDP on the gossip port, or set transport to tcp if the network has none.",
            members,
            0));
  }

  Finding alone() {
    String command = self().map(self -> joinCommand(self.address())).orElse("");
    return new Finding(
        "alone",
        Severity.NOTICE,
        "This peer is the only member",
        "",
        "To add a member, start one%s. It needs this peer's --label and --encrypt, if they are set."
            .formatted(command),
        List.of(),
        0);
  }

  /** Only this host reaches a loopback address, and there the new member needs another port. */
  private static String joinCommand(MemberAddress own) {
    return InetAddress.ofLiteral(own.host()).isLoopbackAddress()
        ? " on this host with 'gossip agent --bind %s --join %s'"
            .formatted(new HostAndPort(own.host(), own.port() % MAX_PORT + 1), own)
        : " on another host with 'gossip agent --join " + own + "'";
  }

  private Optional<Member> self() {
    return seen.members().stream().filter(Member::self).findFirst();
  }

  static JsonObject object(JsonObject parent, String field) {
    return parent.getJsonObject(field, new JsonObject());
  }

  static List<String> texts(JsonObject parent, String field) {
    return Words.texts(parent.getJsonArray(field, new JsonArray()));
  }

  private static List<JsonObject> objects(JsonObject parent, String field) {
    JsonArray array = parent.getJsonArray(field, new JsonArray());
    return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
  }
}

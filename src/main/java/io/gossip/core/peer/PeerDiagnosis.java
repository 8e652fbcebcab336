package io.gossip.core.peer;

import io.gossip.core.protocol.LayerDoor;
import io.gossip.core.protocol.MemberChange;
import io.gossip.core.protocol.MemberRecord;
import io.gossip.core.protocol.NotListed;
import io.gossip.core.protocol.RejectedKey;
import io.gossip.core.protocol.Swim;
import io.gossip.core.protocol.Transport;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Condition;
import io.gossip.member.internal.PeerProblems;
import io.gossip.member.internal.Problem;
import io.gossip.member.internal.SomeNames;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Derives a peer's problems, its readiness and whether its view agrees with the cluster's. It only
 * reports, and changes no membership.
 */
final class PeerDiagnosis {
  /** Views still converge in spite of these problems. */
  private static final Set<String> PATH_CODES =
      Set.of(Condition.FIREWALL, Condition.UDP_BLOCKED, Condition.TCP_BLOCKED);

  /** These alone do not put the view in doubt. */
  private static final Set<String> MINOR_CODES =
      Set.of(
          Condition.SEED,
          PeerProblems.SERVING_ALONE,
          PeerProblems.PREVIOUS_CLUSTER,
          PeerProblems.LEFT_BEHIND,
          Condition.SIGNING_KEY,
          Condition.STATE_FULL,
          PeerProblems.STATE_QUOTA,
          PeerProblems.VALUES_AT_RISK);

  /** The number of probe intervals without any response after which isolation is reported. */
  private static final int SILENT_PROBES = 8;

  /** In this many probe intervals, a connected peer always receives a ping or a response. */
  private static final int QUIET_PROBES = 3;

  /** The consecutive failed lookups after which a seed is reported. DNS names often appear late. */
  private static final int MOST_MISSES = 3;

  /** The last working seed may be restarting for this long, which must not raise a warning. */
  private static final long SEED_RESTART_MILLIS = 60_000;

  /** A name conflict is reported for this long after it was last observed. */
  private static final long RIVAL_MILLIS = 60_000;

  /**
   * For this long after the start, a member of the previous run that is not listed yet counts as
   * unheard.
   */
  private static final long REMEMBERED_MILLIS = 600_000;

  /** The limit on names in one message. */
  private static final int MOST_NAMES = 8;

  private final Swim swim;
  private final LayerDoor door;
  private final Reachability reachability;
  private final Responders responders;
  private final Replacements replacements;
  private final SharedState state;
  private final LoneService lone;
  private final List<String> seeds;
  private final long probeMillis;
  private final long rejoinMillis;

  /**
   * The members that were present when the previous run ended. They may still run behind a
   * partition.
   */
  private final Set<String> remembered = new HashSet<>();

  private final Map<String, Misses> unresolved = new TreeMap<>();

  private long startedAt;
  private long answeredAt;
  private long contactAt;
  private long checkedAt;
  private boolean joined;

  /** When this peer was last the only one of its seeds to run, or waited for its name. */
  private long firstAt = Long.MIN_VALUE;

  /** When a seed last worked while another did not resolve. */
  private long seedWorkedAt = Long.MIN_VALUE;

  private boolean reportedSilence;

  private @Nullable MemberAddress rival;
  private long rivalAt;

  private record Misses(long since, int count) {}

  PeerDiagnosis(
      Swim swim,
      PeerConfig config,
      Reachability reachability,
      Responders responders,
      Replacements replacements,
      SharedState state) {
    this.replacements = replacements;
    this.state = state;
    this.reachability = reachability;
    this.responders = responders;
    this.swim = swim;
    this.door = swim.door();
    this.lone = new LoneService(swim);
    this.seeds = config.seeds();
    this.probeMillis = config.protocol().probing().intervalMillis();
    config.remembered().stream()
        .filter(member -> member.state().present() && !member.name().equals(config.name()))
        .forEach(member -> remembered.add(member.name()));
    this.rejoinMillis = config.protocol().repair().rejoinMaxMillis();
  }

  void start(long now) {
    startedAt = now;
    lone.start(now);
    contactAt = now;
    answeredAt = now;
  }

  /** Another member has responded to a request of this peer. */
  void answered(long now) {
    contactAt = now;
    answeredAt = now;
  }

  /** A member has responded to a direct probe. */
  void probed(long now, String member) {
    answered(now);
    responders.responded(now, member);
  }

  /** This process has stalled, which explains the missing responses. */
  void stoodStill(long now) {
    answeredAt = now;
  }

  /** The clock was set forward: durations stay as they were. */
  void clockSet(long by) {
    startedAt += by;
    rivalAt += by;
    lone.clockSet(by);
    replacements.clockSet(by);
  }

  /** The stored members belong to another cluster, so none of them is expected. */
  void changedCluster() {
    remembered.clear();
  }

  void changed(long now, MemberChange change) {
    replacements.changed(now, change);
    if (change.type() == MemberEventType.REAP) {
      remembered.remove(change.record().name());
    }
  }

  void joined(long now) {
    replacements.joined(now);
    joined = true;
  }

  void resolved(long now, String seed, List<MemberAddress> addresses) {
    if (addresses.isEmpty()) {
      unresolved.merge(seed, new Misses(now, 1), (a, b) -> new Misses(a.since(), a.count() + 1));
    } else {
      unresolved.remove(seed);
    }
  }

  /** A member's name, possibly this peer's own, is also used at another address. */
  void contested(long now, String name, MemberAddress other) {
    if (name.equals(door.self())) {
      rival = other;
      rivalAt = now;
    }
  }

  /** Reports the current problems, other than a partition. */
  void look(long now, PeerEffects out) {
    if (door.present() <= 1) {
      answeredAt = now; // no other member could have responded
    }

    if (swim.firstSeed() || !swim.awaitedName().isEmpty()) {
      firstAt = now;
    }
    if (!unresolved.isEmpty() && swim.anySeedWorks()) {
      seedWorkedAt = now;
    }
    replacements.look(now);
    lone.look(now);
    checkIsolation(now, out);
    reportedSilence = !swim.leaving() && silent(now);
    out.problems(troubles(now));
  }

  long silentMillis(long now) {
    if (swim.leaving()) {
      contactAt = now; // no member sends to a peer that has left
    }
    long millis = now - Math.max(contactAt, swim.heardAt());
    return millis >= QUIET_PROBES * probeMillis ? millis : 0;
  }

  private boolean silent(long now) {
    return door.present() > 1 && now - answeredAt > SILENT_PROBES * probeMillis;
  }

  /**
   * Under churn, many consecutive probes can go to members that are gone. Halfway to reporting
   * isolation, this pings the members most likely to respond; any response resets the timer.
   */
  private void checkIsolation(long now, PeerEffects out) {
    long half = SILENT_PROBES * probeMillis / 2;
    if (now - answeredAt >= half
        && now - checkedAt >= half / 2
        && !reportedSilence
        && !swim.leaving()) {
      checkedAt = now;
      for (MemberRecord member : responders.likeliest(now)) {
        reachability.ping(member, (at, name, outcome, effects) -> {}, out);
      }
    }
  }

  /** Why this peer is not ready; empty if it is ready. */
  String notReady() {
    if (swim.leaving()) {
      return "this peer has left the cluster";
    }
    Optional<NotListed> refused = swim.notListed();
    if (refused.isPresent()) {
      return refusedBy(refused.get());
    }
    if (swim.startedAlone()) {
      return ""; // It keeps serving while the next seed starts and is being joined.
    }
    List<String> awaited = swim.awaitedSeeds();
    if (!awaited.isEmpty()) {
      return "waiting for " + seeds(awaited) + " to list this peer as a member";
    }
    if (seeds.isEmpty() || swim.settled()) {
      return "";
    }
    return door.seeking()
        ? "this peer is trying to join through " + seedOutcomes() + unresolvedHint()
        : "this peer has not caught up with the cluster yet: the views still differ";
  }

  /** A headless Service lists only ready pods by default, so its first pod would wait forever. */
  private String unresolvedHint() {
    return unresolved.isEmpty() || swim.anySeedWorks()
        ? ""
        : ". In Kubernetes, set publishNotReadyAddresses on the Service of the seeds";
  }

  private String seedOutcomes() {
    return seeds(seeds.stream().map(swim::describeSeed).toList());
  }

  /** The current problems, worst first. */
  List<Problem> problems(long now, Partitions partitions) {
    List<Problem> problems = troubles(now);
    Set<String> apart = replacements.apart();
    if (!apart.isEmpty() && !swim.leaving()) {
      String text =
          "a partition is suspected: no response from "
              + names(apart)
              + " for "
              + seconds(now - partitions.since())
              + ". Both sides keep running and merge automatically when the network recovers";
      problems.add(
          PeerProblems.of(Condition.PARTITION, "", text, "", List.copyOf(apart))
              .withSince(partitions.since()));
    }
    if (!swim.leaving()) {
      missingSeeds(now, problems).ifPresent(problems::add);
    }
    return problems;
  }

  /** Seeds are missing during every ordered start and restart, which must not raise a warning. */
  private Optional<Problem> missingSeeds(long now, List<Problem> others) {
    for (Problem other : others) {
      if (other.code().equals(Condition.NOT_JOINED)
          || other.code().equals(PeerProblems.SERVING_ALONE)) {
        return Optional.empty();
      }
    }
    boolean waited = swim.startedAlone() || (swim.firstSeed() && overdue(now, startedAt));
    if (waited && door.present() == 1) {
      return Optional.of(PeerProblems.of(PeerProblems.SEEDS_MISSING, onlyMember()));
    }
    List<String> names = unresolvedSeeds();
    return names.isEmpty() || noSeedWorks(now)
        ? Optional.empty()
        : Optional.of(
            PeerProblems.of(
                PeerProblems.SEEDS_MISSING, "cannot resolve " + seeds(names) + retrying()));
  }

  private boolean noSeedWorks(long now) {
    return seedWorkedAt < now - SEED_RESTART_MILLIS && !swim.anySeedWorks();
  }

  private String onlyMember() {
    return "this peer is the only member, and is trying to join through " + seedOutcomes();
  }

  private List<String> unresolvedSeeds() {
    if (unresolved.isEmpty()) {
      return List.of();
    }
    return unresolved.entrySet().stream()
        .filter(each -> each.getValue().count() >= MOST_MISSES)
        .map(Map.Entry::getKey)
        .toList();
  }

  private List<Problem> troubles(long now) {
    List<Problem> troubles = new ArrayList<>();
    if (swim.leaving()) {
      return troubles;
    }
    int failed = swim.counts().failed() - replacements.names().size();
    int others = door.present() - 1;
    if (silent(now)) {
      troubles.add(silence(now, others));
    } else if (others == 0 && failed > 0) {
      troubles.add(
          PeerProblems.of(
              Condition.ISOLATED,
              "this peer is isolated: it considers "
                  + (failed == 1
                      ? "the only other member"
                      : failed == 2 ? "both other members" : "all " + failed + " other members")
                  + " failed. It tries to reconnect at least every "
                  + seconds(rejoinMillis)));
    } else if (others == 0
        && ((!joined && !seeds.isEmpty() && !swim.settled())
            || !swim.unansweredSeeds().isEmpty())) {
      notJoined(now, troubles);
    }
    if (troubles.isEmpty() && lone.overdue(now)) {
      troubles.add(PeerProblems.of(PeerProblems.SERVING_ALONE, onlyMember()));
    }
    if (swim.inPreviousCluster()) {
      troubles.add(previousCluster());
    }
    List<MemberRecord> leftBehind = swim.leftBehind();
    if (!leftBehind.isEmpty()) {
      troubles.add(leftBehind(leftBehind));
    }
    swim.notListed().ifPresent(by -> troubles.add(notListed(now, by)));
    List<String> rejecting = swim.rejecting();
    if (!rejecting.isEmpty()) {
      troubles.add(
          PeerProblems.of(
              Condition.FIREWALL,
              "",
              "connections to "
                  + names(rejecting)
                  + " were refused although "
                  + (rejecting.size() == 1 ? "it was" : "they were")
                  + " running",
              "Check that no firewall rejects this peer on the gossip port.",
              List.of()));
    }
    for (Transport transport : Transport.values()) {
      blocked(transport, rejecting, troubles);
    }
    if (rival != null && now - rivalAt <= RIVAL_MILLIS) {
      String text =
          "name conflict: another member at " + rival + " also uses the name " + door.self();
      troubles.add(PeerProblems.of(Condition.CONFLICT, text).withAdvice("Rename one of them."));
    }
    List<String> withoutRoom = state.states().withoutRoom();
    if (!withoutRoom.isEmpty()) {
      String text =
          "the state of %s does not fit into stateMaxBytes, so this peer misses keys and event bus consumers"
              .formatted(names(withoutRoom));
      String advice = "Raise stateMaxBytes on all members, or publish less state.";
      troubles.add(PeerProblems.of(Condition.STATE_FULL, "", text, advice, withoutRoom));
    }
    state
        .states()
        .nearlyFull()
        .ifPresent(text -> troubles.add(PeerProblems.of(PeerProblems.STATE_QUOTA, text)));
    List<String> unkept = state.unkept();
    if (!unkept.isEmpty()) {
      String text = "no live member holds " + names(unkept) + ", and this peer's quota is full";
      troubles.add(PeerProblems.of(PeerProblems.VALUES_AT_RISK, text));
    }
    door.rejectedKeys(now).forEach(claim -> troubles.add(rejectedKey(claim)));
    // The first lookups fail in quick succession, before a join through another seed can end.
    if (!unresolved.isEmpty() && noSeedWorks(now) && overdue(now, startedAt)) {
      for (String seed : unresolvedSeeds()) {
        String text = "cannot resolve seed " + seed + retrying();
        troubles.add(PeerProblems.of(Condition.SEED, seed, text, "", List.of()));
      }
    }
    return troubles;
  }

  private Problem previousCluster() {
    String text =
        "this peer has rejoined its previous cluster, because it could not join the new "
            + seeds(seeds);
    Optional<MemberAddress> foreign = swim.foreignSeed();
    if (foreign.isEmpty()) {
      return PeerProblems.of(PeerProblems.PREVIOUS_CLUSTER, text)
          .withAdvice("Correct or start the seeds.");
    }
    String seed = foreign.get().toString();
    return PeerProblems.of(
        PeerProblems.PREVIOUS_CLUSTER,
        seed,
        text + " in time. The seed at " + seed + " now responds from another cluster",
        mergeAdvice(seed) + " To move this peer there instead, restart it.",
        List.of());
  }

  private static Problem leftBehind(List<MemberRecord> members) {
    String text =
        "this peer has moved to the cluster of its new seeds, but its previous cluster is still running with "
            + names(members.stream().map(MemberRecord::name).toList());
    return PeerProblems.of(PeerProblems.LEFT_BEHIND, text)
        .withAdvice(
            mergeAdvice(members.get(0).address().toString())
                + " If the move was intended, restart this peer to end the warning.");
  }

  private static String mergeAdvice(String address) {
    return "To make them one cluster, run 'gossip join " + address + "' on this peer.";
  }

  private void blocked(Transport transport, List<String> reported, List<Problem> troubles) {
    List<String> members = new ArrayList<>(swim.blocked(transport));
    members.removeAll(reported);
    if (!members.isEmpty()) {
      boolean udp = transport == Transport.UDP;
      troubles.add(
          PeerProblems.of(
              udp ? Condition.UDP_BLOCKED : Condition.TCP_BLOCKED,
              "",
              (udp ? "UDP pings to " : "TCP connections to ")
                  + names(members)
                  + (udp ? " get no response, although " : " fail, although ")
                  + (members.size() == 1 ? "it is" : "they are")
                  + " running",
              "Allow " + transport + " on the gossip port in both directions.",
              members));
    }
  }

  private static Problem rejectedKey(RejectedKey claim) {
    String name = claim.name();
    String text = name + " is trying to rejoin from " + claim.address() + " with a new signing key";
    String step =
        claim.pinned()
            ? "update its key in memberKeys"
            : "run 'gossip force-leave " + name + "' to accept the key";
    String advice = "If that host is really " + name + ", " + step + ".";
    return PeerProblems.of(Condition.SIGNING_KEY, name, text, advice, List.of(name));
  }

  private Problem notListed(long now, NotListed refused) {
    String text =
        refusedBy(refused)
            + (refused.by().size() == 1 ? ", which responds but has" : ", which respond but have")
            + " not listed it as a member for "
            + seconds(now - refused.since());
    String advice =
        "Check this peer's name and tags, and look for the cause in the log of "
            + refused.by().get(0)
            + (door.signs()
                ? ". If this peer has lost its signing key, run 'gossip force-leave %s --web HOST:PORT' with the address of another signing member."
                    .formatted(door.self())
                : ".");
    return PeerProblems.of(Condition.REFUSED, text).withAdvice(advice);
  }

  private static String refusedBy(NotListed refused) {
    return "this peer is refused by " + names(refused.by());
  }

  private Problem silence(long now, int others) {
    return PeerProblems.of(
        Condition.ISOLATED,
        (others == 1
                ? "the only other member has not responded for "
                : "none of the " + others + " other members has responded for ")
            + seconds(now - answeredAt)
            + ": this peer may be isolated. Check its CPU load, network and firewall."
            + " Unresponsive members are declared failed within "
            + seconds(door.suspicionMaxMillis())
            + " of being suspected");
  }

  private void notJoined(long now, List<Problem> troubles) {
    // The host of a seed that is starting can be silent for a moment.
    if (!swim.firstSeed() && overdue(now, Math.max(startedAt, firstAt))) {
      String text = "this peer cannot join the cluster through " + seedOutcomes() + retrying();
      troubles.add(PeerProblems.of(Condition.NOT_JOINED, text));
    }
  }

  private boolean overdue(long now, long since) {
    return now - since > SILENT_PROBES * probeMillis;
  }

  private String retrying() {
    return ". Retrying at least every " + seconds(rejoinMillis);
  }

  /** Whether all members have the same view, and if not, the reason. */
  ViewAgreement agreement(long now) {
    List<String> differing = swim.differing();
    Set<String> unheard = new TreeSet<>(reachability.unreachable());
    replacements.names().forEach(unheard::remove);
    unheard.addAll(replacements.apart());
    if (now - startedAt < REMEMBERED_MILLIS) {
      remembered.stream().filter(name -> !door.shows(name)).forEach(unheard::add);
    }
    boolean compared = false;
    for (MemberRecord member : door.presentMembers(now)) {
      if (!member.name().equals(door.self()) && door.ours(member.name())) {
        compared = true;
        if (member.state() == MemberState.SUSPECT) {
          unheard.add(member.name());
        }
      }
    }
    List<Problem> troubles = troubles(now);
    troubles.removeIf(trouble -> PATH_CODES.contains(trouble.code()));
    String why;
    if (swim.leaving()) {
      why = "this peer has left the cluster";
    } else if (troubles.stream().anyMatch(trouble -> !MINOR_CODES.contains(trouble.code()))) {
      why = PeerProblems.line(troubles.get(0));
    } else if (door.present() == 1) {
      why = "there are no other members to compare views with";
    } else if (!differing.isEmpty()) {
      why = names(differing) + (differing.size() == 1 ? " has" : " have") + " a different view";
    } else if (!unheard.isEmpty()) {
      why = "cannot compare views: no response from " + names(unheard);
    } else if (!compared) {
      why = "cannot compare views: no other member is a vertx-gossip peer";
    } else {
      why =
          swim.confirmed()
              ? ""
              : "the view has just changed and no other peer has confirmed it yet";
    }
    return new ViewAgreement(differing, List.copyOf(unheard), why);
  }

  private static String seeds(List<String> seeds) {
    return (seeds.size() == 1 ? "seed " : "seeds ") + names(seeds);
  }

  private static String names(Collection<String> all) {
    return SomeNames.of(all, MOST_NAMES);
  }

  private static String seconds(long millis) {
    return Math.max(0, Math.round(millis / 1000.0)) + " s";
  }
}

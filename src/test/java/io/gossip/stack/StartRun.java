package io.gossip.stack;

import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.monitoring.health.Health;
import io.gossip.sim.Conditions;
import io.gossip.stack.Setup.Backend;
import io.gossip.stack.Setup.Entry;
import io.gossip.stack.Start.OtherSeeds;
import io.gossip.stack.Start.PeerStore;
import io.gossip.stack.Start.Role;
import io.gossip.stack.Start.Situation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Arranges one {@link Start}, and observes the member. Times count from its start. */
final class StartRun {
  static final long NEVER = Long.MAX_VALUE;

  /** The time by which a member that serves alone, apart from its cluster, must have a warning. */
  static final long WARNING_MILLIS = 80_000;

  private static final long END_MILLIS = 90_000;
  private static final long STEP_MILLIS = 100;

  /** Longer than any wait of a start. */
  private static final long SETTLE_MILLIS = 45_000;

  private static final List<String> STALE = List.of("stale-1", "stale-2", "stale-3");

  final Start start;

  /** When {@code /health/ready} first succeeded. */
  long readyAt = NEVER;

  /** When {@code GossipClusterManager.ready()} first returned true, if there is a manager. */
  long managerReadyAt = NEVER;

  long servesAt = NEVER;

  /** When it first listed a member that served keys and that it could reach. */
  long metAt = NEVER;

  /** For how long it served keys while it listed no member of its running cluster. */
  long apartMillis;

  /** Whether it did so at {@link #WARNING_MILLIS}, without any other member. */
  boolean aloneAndApart;

  Health healthWhenDue;
  Health healthAtEnd;

  private final Cluster cluster;

  /** The machines that the names in the lists of seeds lead to. */
  private final Map<String, Machine> named = new LinkedHashMap<>();

  /** The members that it should join. */
  private final List<Machine> members = new ArrayList<>();

  private Machine member;

  StartRun(Start start, Backend backend, Entry entry, long seed) {
    this.start = start;
    Setup setup =
        start.store() == PeerStore.NONE
            ? Setup.ofDefaults(backend, 3, false)
            : Setup.of(backend, 3);
    if (entry == Entry.START) {
      setup = setup.through(entry).withCarts(true, false);
    }
    cluster = new Cluster(setup, Platform.PLAIN, new Random(seed));
    cluster.carts.stopSending();
    cluster.writers.stop();
    formCluster();
    stopTheAbsent();
    startMember();
    observe();
  }

  private List<String> seeds() {
    List<String> seeds = new ArrayList<>();
    if (start.role() != Role.NOT_A_SEED) {
      seeds.add("member");
    }
    if (start.role() == Role.ONLY_SEED) {
      return seeds;
    }
    boolean two = start.cluster() == Situation.TWO_OUT_OF_REACH;
    if (two) {
      seeds.add("newcomer");
    }
    if (!two || start.others() != OtherSeeds.RUNNING) {
      seeds.addAll(List.of("a", "b"));
    }
    if (start.others() == OtherSeeds.MOSTLY_STALE) {
      seeds.addAll(STALE);
    }
    return seeds;
  }

  private Machine add(String name) {
    Machine machine = cluster.add(true);
    machine.seeds = seeds();
    named.put(name, machine);
    return machine;
  }

  private void launch(Machine machine) {
    cluster.start(machine);
    named.forEach(
        (name, each) -> {
          if (each.peer != null) {
            cluster.hosts.simulation().name(name, List.of(each.peer.address()));
          }
        });
  }

  /** Every start has a past, so that stores and members have something to remember. */
  private void formCluster() {
    for (String name : STALE) {
      cluster.hosts.simulation().name(name, List.of(cluster.hosts.silentAddress()));
    }
    member = add("member");
    members.addAll(List.of(add("a"), add("b")));
    if (start.cluster() == Situation.TWO_OUT_OF_REACH && start.others() == OtherSeeds.RUNNING) {
      members.forEach(each -> each.seeds = List.of("member", "a", "b"));
    }
    if (start.cluster() == Situation.REACHABLE && !start.seedsRun()) {
      members.clear();
      members.addAll(List.of(add("c"), add("d")));
    }
    cluster.machines.forEach(this::launch);
    cluster.time.run(SETTLE_MILLIS);
    if (listed(member).count() != cluster.machines.size() - 1) {
      throw new AssertionError("no cluster has formed for " + start);
    }
  }

  private List<Machine> otherSeeds() {
    return List.of(named.get("a"), named.get("b"));
  }

  private void stopTheAbsent() {
    otherSeeds().stream().filter(each -> !members.contains(each)).forEach(cluster::close);
    cluster.close(member);
    if (start.cluster() == Situation.NOT_STARTED) {
      members.forEach(cluster::close);
    }
    if (start.store() == PeerStore.EMPTY) {
      member = add("member");
      if (start.cluster() == Situation.NOT_STARTED && start.seedsRun()) {
        members.clear();
        members.addAll(List.of(add("a"), add("b")));
      }
    }
    cluster.time.run(5_000);
  }

  private void startMember() {
    List<Machine> starting = new ArrayList<>(List.of(member));
    if (start.cluster() == Situation.TWO_OUT_OF_REACH) {
      starting.add(add("newcomer"));
    }
    boolean reachable =
        start.cluster() == Situation.REACHABLE || start.cluster() == Situation.NOT_STARTED;
    if (!reachable || !start.seedsRun()) {
      hideOtherSeeds(starting);
    }
    starting.forEach(this::launch);
    if (start.cluster() == Situation.NOT_STARTED
        && start.seedsRun()
        && start.role() != Role.ONLY_SEED) {
      members.forEach(this::launch);
    }
  }

  private void hideOtherSeeds(List<Machine> from) {
    List<Machine> hidden = otherSeeds();
    BiPredicate<Machine, Machine> links =
        (a, b) ->
            (from.contains(a) && hidden.contains(b)) || (hidden.contains(a) && from.contains(b));
    boolean refusing = start.others() == OtherSeeds.REFUSING;
    cluster.network.dropUdp(links);
    cluster.network.change(
        links, refusing ? Conditions.LAN.withTcp(Conditions.Tcp.REFUSED) : Conditions.CUT);
    if (start.others() == OtherSeeds.NO_ROUTE) {
      cluster.hosts.answerNoRoute();
    }
    if (start.others() == OtherSeeds.UNRESOLVED) {
      for (Machine seed : hidden) {
        MemberAddress address = seed.peer.address();
        from.forEach(each -> each.resolver.omit(address, NEVER));
      }
    }
  }

  private void observe() {
    AppProcess process = member.process;
    for (long at = STEP_MILLIS; at <= END_MILLIS; at += STEP_MILLIS) {
      cluster.time.run(STEP_MILLIS);
      long now = at;
      if (readyAt == NEVER) {
        process.stats().onSuccess(stats -> readyAt = stats.containsKey("notReady") ? NEVER : now);
      }
      if (process.managed() && managerReadyAt == NEVER) {
        process.node.ready().onSuccess(ready -> managerReadyAt = ready ? now : NEVER);
      }
      if (listed(member).anyMatch(each -> serves(each) && reaches(each))) {
        metAt = Math.min(metAt, now);
      }
      boolean apart =
          serves(member)
              && members.stream().anyMatch(StartRun::serves)
              && listed(member).noneMatch(members::contains);
      servesAt = serves(member) ? Math.min(servesAt, now) : servesAt;
      apartMillis += apart ? STEP_MILLIS : 0;
      if (now == WARNING_MILLIS) {
        aloneAndApart = apart && listed(member).findAny().isEmpty();
        process.health().onSuccess(health -> healthWhenDue = health);
      }
    }
    healthAtEnd = cluster.await(1_000, process.health());
  }

  private boolean reaches(Machine other) {
    return cluster.network.connects(member.process, other.process);
  }

  private static boolean serves(Machine machine) {
    return machine.up()
        && machine.process.keyed != null
        && machine.process.keyed.stats().state().equals("serving");
  }

  /** The other running machines that are in the member list of this one. */
  private Stream<Machine> listed(Machine observer) {
    List<String> names =
        observer.process.gossip.members().stream()
            .filter(each -> each.state().present() && !each.self())
            .map(Member::name)
            .toList();
    return cluster.machines.stream().filter(each -> each.up() && names.contains(each.peer.name()));
  }
}

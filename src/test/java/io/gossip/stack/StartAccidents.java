package io.gossip.stack;

import java.util.List;
import java.util.Random;

/** Processes that start before their network or their DNS works, and seeds that restart. */
final class StartAccidents {
  /** A probe interval, its jitter and a join. */
  private static final long FOUND_MILLIS = 2_000;

  /** What a start took in 0.5.0 if all seeds refused, and a second for its announcement. */
  private static final long REFUSED_START_MILLIS = 6_000;

  private final Accidents accidents;
  private final Cluster cluster;

  StartAccidents(Accidents accidents) {
    this.accidents = accidents;
    this.cluster = accidents.cluster();
  }

  /**
   * Starts a new or a restarted process late.
   *
   * @param reckless whether the outage may outlast the wait, and the process may be killed in it
   */
  void draw(boolean reckless) {
    Random random = cluster.random;
    Machine machine = cluster.any(cluster.machines);
    if (cluster.isOnlySeed(machine) || cluster.servers().size() < 2 || random.nextBoolean()) {
      machine = cluster.add(true);
    }
    cluster.close(machine);
    boolean longer = reckless && random.nextInt(4) == 0;
    long millis;
    if (random.nextBoolean()) {
      millis = longer ? random.nextLong(25_000, 45_000) : random.nextLong(100, 25_000);
      // Only a name that lists all processes lets two new ones meet.
      boolean two =
          !cluster.setup.oneSeed()
              && cluster.running().size() > 1
              && machine.process == null
              && random.nextBoolean();
      lateNetwork(two ? List.of(machine, cluster.add(true)) : List.of(machine), millis);
    } else {
      millis = longer ? random.nextLong(15_000, 40_000) : random.nextLong(100, 15_000);
      lateDns(machine, millis);
    }
    cluster.time.run(random.nextLong(millis));
    if (reckless && random.nextInt(4) == 0) {
      cluster.kill(machine);
    }
    cluster.time.run(millis + Resolver.CACHE_MILLIS);
  }

  void lateNetwork(Machine machine, long millis) {
    lateNetwork(List.of(machine), millis);
  }

  /** The processes reach each other. */
  void lateNetwork(List<Machine> machines, long millis) {
    accidents.cut(machines, millis);
    machines.forEach(cluster::start);
  }

  /** The other members do not find the process either, because their lookups are cached. */
  void lateDns(Machine machine, long millis) {
    cluster.journal.note("lookups fail for " + millis + " ms");
    long longest = millis + Resolver.CACHE_MILLIS;
    boolean outlasts = longest + Reach.RETRY_MILLIS > Faults.SHORT_CUT_MILLIS;
    cluster
        .faults
        .begin(outlasts ? Faults.Kind.ALONE : Faults.Kind.LATE_DNS, List.of(machine))
        .endIn(longest);
    machine.resolver.failUntil(cluster.time.now() + millis);
    List<AppProcess> others = cluster.running();
    cluster.start(machine);
    others.forEach(
        each -> each.machine.resolver.omit(machine.peer.address(), each.now() + longest));
  }

  /** The seed has no peer store and no seeds of its own, so the others must find it. */
  void restartOnlySeed(long awayMillis) {
    Machine seed = cluster.machines.get(0);
    accidents.restart(seed, false, awayMillis, same -> {});
    if (!cluster.await(FOUND_MILLIS, () -> seed.process.gossip.members().size() > 1)) {
      cluster.journal.broken(Rule.MEMBERS_KNOWN, "no member has found the seed " + seed.process);
    }
    cluster.time.run(10_000);
  }

  /** The other members run, but the new server cannot learn of them until the pause ends. */
  void startWhileTheOnlySeedIsPaused(long millis) {
    accidents.pause(cluster.machines.get(0), millis);
    cluster.start(cluster.add(true));
    cluster.time.run(millis);
  }

  /** The first member of a cluster must not wait for a seed that refuses its connections. */
  void startBeforeTheOnlySeed() {
    Machine seed = cluster.machines.get(0);
    cluster.close(seed);
    Machine added = cluster.add(true);
    cluster.start(added);
    if (!cluster.await(REFUSED_START_MILLIS, added.process::ready)) {
      cluster.journal.broken(Rule.KEYS_SERVED, added.process + " waits for a seed that refuses");
    }
    cluster.start(seed);
  }
}

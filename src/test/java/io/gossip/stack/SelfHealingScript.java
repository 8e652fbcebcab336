package io.gossip.stack;

import static io.gossip.stack.Accidents.FOR_GOOD;

import io.gossip.stack.Setup.Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Draws only accidents that must heal without a command, and then faults that stay for good. An
 * accident that destroys a copy waits until the cluster has had the time to repair the last one.
 */
final class SelfHealingScript {
  private final Accidents accidents;
  private final Cluster cluster;
  private final Setup setup;
  private final Random random;

  private SelfHealingScript(Accidents accidents) {
    this.accidents = accidents;
    this.cluster = accidents.cluster();
    this.setup = cluster.setup;
    this.random = cluster.random;
  }

  static void play(Accidents accidents) {
    new SelfHealingScript(accidents).play();
  }

  private void play() {
    settle();
    if (setup.production()) {
      accidents.setDataId(cluster.machines.get(0));
    }
    for (int step = 2 + random.nextInt(4); step > 0; step--) {
      int family = random.nextInt(5);
      cluster.any(family < 2 ? faults() : family < 4 ? deployments() : ofBackend()).run();
      cluster.await(120_000, () -> cluster.faults.recent(0).isEmpty());
      cluster.time.run(random.nextBoolean() ? random.nextInt(2_000) : random.nextInt(45_000));
    }
    settled(() -> new KeyedAccidents(accidents).draw(setup.backend() != Backend.MEMORY));
    if (setup.raft()) {
      settled(new DataAccidents(accidents)::incident);
      AvailabilityOracle.awaitRecovery(cluster);
    }
    for (int step = setup.backend() == Backend.MEMORY ? 2 : 0; step > 0; step--) {
      settled(
          () -> new DataAccidents(accidents).rescale(tolerance() > 0 && random.nextInt(3) == 0));
    }
    settled(() -> new StartAccidents(accidents).draw(false));
    settled(new SeedChanges(accidents)::draw);
    settle();
    cluster.any(lasting()).run();
  }

  private void settle() {
    cluster.time.run(1_000);
    cluster.await(LivenessOracle.RECOVERY_MILLIS, cluster.copies::settled);
    cluster.time.run(5_000);
  }

  private long seconds(int min, int max) {
    return random.nextLong(min * 1_000L, max * 1_000L + 1);
  }

  /** Faults of the network, of hosts and of the store. */
  private List<Runnable> faults() {
    List<Machine> shuffled = cluster.shuffled(cluster.machines);
    Machine one = shuffled.get(0);
    List<Machine> some = shuffled.subList(0, 1 + random.nextInt(shuffled.size()));
    List<Runnable> all = new ArrayList<>();
    all.add(() -> accidents.pause(one, seconds(1, 30)));
    all.add(() -> accidents.stall(some, seconds(5, 30)));
    all.add(() -> accidents.slowStore(cluster.any(List.of(Store.FAST_MILLIS, 20L, 50L))));
    all.add(() -> accidents.stopStore(seconds(1, 30)));
    all.add(() -> accidents.loss(random.nextDouble() * 0.3, seconds(3, 30)));
    if (cluster.machines.size() > 1) {
      all.add(() -> accidents.cut(accidents.side(), seconds(3, 30)));
      all.add(() -> settled(() -> accidents.cut(minority(Integer.MAX_VALUE), seconds(3, 30))));
      all.add(() -> breakLink(seconds(3, 45)));
      all.add(() -> accidents.deafen(one, seconds(3, 30)));
    }
    return all;
  }

  /** Starts and stops of processes. */
  private List<Runnable> deployments() {
    Machine one = cluster.any(cluster.machines);
    List<Runnable> all = new ArrayList<>();
    all.add(() -> settled(() -> restart(one)));
    all.add(() -> settled(() -> accidents.restartWhileBusy(one)));
    all.add(() -> settled(() -> accidents.roll(cluster.shuffled(cluster.machines), same -> {})));
    all.add(() -> settled(() -> cluster.start(cluster.add(true))));
    all.add(() -> settled(() -> accidents.redeployVerticles(cluster.servers())));
    all.add(() -> settled(() -> accidents.maintain(one, random.nextLong(100, 10_000))));
    if (!setup.namesReturn()) {
      all.add(() -> settled(() -> accidents.surge(cluster.shuffled(cluster.machines))));
    }
    if (!setup.namesReturn() && !setup.durable()) {
      all.add(() -> settled(() -> accidents.replaceAll(random.nextInt(-500, 1_500))));
    }
    if (setup.production() || !setup.raft()) {
      all.add(accidents::runShortJobs);
    }
    return all;
  }

  /** Accidents that only this backend can have, or else deployments. */
  private List<Runnable> ofBackend() {
    List<Runnable> all = new ArrayList<>();
    if (setup.backend() == Backend.DATABASE) {
      all.add(() -> accidents.stopDatabase(seconds(1, 30)));
    }
    if (setup.backend() == Backend.MEMORY && setup.namesReturn()) {
      all.add(() -> settled(this::restartMajority));
    }
    if (setup.durable()) {
      addDurable(all);
    }
    return all.isEmpty() ? deployments() : all;
  }

  private void addDurable(List<Runnable> all) {
    Machine server = cluster.any(cluster.servers());
    all.add(() -> accidents.impairDisk(server, seconds(3, 30)));
    if (cluster.servers().size() == cluster.machines.size() || setup.production()) {
      all.add(() -> settled(() -> accidents.restartAll(random.nextBoolean(), same -> {})));
    }
    if (tolerance() > 0 && !cluster.isOnlySeed(server)) {
      all.add(
          () ->
              settled(
                  () -> {
                    accidents.restart(server, true, seconds(0, 20), accidents::emptyDirectory);
                    if (random.nextBoolean()) {
                      // The application fails right after its node has joined.
                      cluster.time.run(random.nextInt(500));
                      accidents.restart(server, true, seconds(0, 30), same -> {});
                    }
                  }));
    }
    if (cluster.servers().size() == 2) {
      List<Machine> two = cluster.shuffled(cluster.servers());
      all.add(() -> settled(() -> accidents.crashLoop(two.get(0), two.get(1))));
    }
  }

  private void settled(Runnable accident) {
    settle();
    accident.run();
    cluster.await(LivenessOracle.RECOVERY_MILLIS, cluster::whole);
  }

  /** An in-memory voter that is killed and never returns needs a quorum that can replace it. */
  private void restart(Machine machine) {
    boolean mayBeKilled =
        setup.backend() != Backend.MEMORY
            || setup.namesReturn()
            || !cluster.holdsData(machine)
            || tolerance() > 0;
    long away = random.nextInt(4) == 0 ? seconds(10, 30) : random.nextInt(1_500);
    accidents.restart(machine, mayBeKilled && random.nextBoolean(), away, same -> {});
  }

  /** The restart of lost voters under their names starts a recovery. */
  private void restartMajority() {
    List<Machine> servers = cluster.shuffled(cluster.servers());
    List<Machine> most = servers.subList(0, servers.size() / 2 + 1);
    most.forEach(cluster::kill);
    cluster.time.run(seconds(0, 15));
    most.forEach(cluster::start);
  }

  private void breakLink(long millis) {
    List<Machine> two = cluster.shuffled(cluster.machines);
    accidents.breakLink(
        two.get(0), two.get(1), random.nextBoolean(), random.nextInt(4) == 0, millis);
  }

  /** At least one machine, and fewer than half of the servers if there are enough. */
  private List<Machine> minority(int most) {
    int size = Math.max(1, Math.min(most, (cluster.servers().size() - 1) / 2));
    return cluster.shuffled(cluster.servers()).subList(0, 1 + random.nextInt(size));
  }

  /** The number of servers whose loss leaves a majority, whichever they are. */
  private int tolerance() {
    int servers = cluster.servers().size();
    return ((setup.raft() ? setup.votersFor(servers) : servers) - 1) / 2;
  }

  private List<Runnable> lasting() {
    List<Runnable> all = new ArrayList<>();
    all.add(() -> {});
    if (setup.writeBehind()
        && setup.idleMillis() == Setup.DEFAULT_IDLE_MILLIS
        && setup.maxActiveKeys() == Setup.DEFAULT_MAX_ACTIVE_KEYS) {
      all.add(accidents::rush);
    }
    if (cluster.machines.size() > 2) {
      all.add(() -> breakLink(FOR_GOOD));
    }
    if (tolerance() > 0) {
      List<Machine> some = minority(tolerance());
      Machine one = some.get(0);
      all.add(() -> accidents.cut(some, FOR_GOOD));
      all.add(() -> accidents.deafen(one, FOR_GOOD));
      all.add(() -> some.forEach(accidents::loseHost));
      all.add(() -> accidents.loseHostUnderOverload(one));
      if (some.stream().noneMatch(cluster::isOnlySeed)) {
        all.add(
            () -> {
              some.forEach(accidents::loseHost);
              cluster.start(cluster.add(one.zone, true));
            });
      }
      if (setup.durable() && !cluster.isOnlySeed(one)) {
        all.add(
            () -> accidents.restart(one, random.nextBoolean(), 1_000, accidents::dropDirectory));
      }
    }
    return all;
  }
}

package io.gossip.stack;

import io.gossip.stack.Setup.Backend;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Draws any accidents, which overlap freely. They may destroy data or need a command. */
final class RecklessScript {
  private final Accidents accidents;
  private final Cluster cluster;
  private final Setup setup;
  private final Random random;

  private RecklessScript(Accidents accidents) {
    this.accidents = accidents;
    this.cluster = accidents.cluster();
    this.setup = cluster.setup;
    this.random = cluster.random;
  }

  static void play(Accidents accidents) {
    new RecklessScript(accidents).play();
  }

  private void play() {
    cluster.time.run(random.nextInt(4) == 0 ? random.nextInt(4_000) : 20_000);
    for (int step = 3 + random.nextInt(5); step > 0; step--) {
      accidents.takeSnapshots();
      cluster.any(choices()).run();
      cluster.time.run(random.nextBoolean() ? random.nextInt(1_000) : random.nextInt(25_000));
    }
    new KeyedAccidents(accidents).draw(true);
    if (setup.raft()) {
      new DataAccidents(accidents).incident();
    }
    new StartAccidents(accidents).draw(true);
    cluster.await(
        120_000,
        () ->
            cluster.faults.recent(0).stream().allMatch(each -> each.kind == Faults.Kind.DOWNTIME));
  }

  private long duration() {
    return random.nextInt(5) == 0
        ? random.nextLong(30_000, 60_000)
        : random.nextLong(3_000, 30_000);
  }

  private List<Machine> some() {
    return cluster.machines.stream().filter(each -> random.nextBoolean()).toList();
  }

  private List<Runnable> choices() {
    List<Machine> shuffled = cluster.shuffled(cluster.machines);
    Machine one = shuffled.get(0);
    Machine other = shuffled.get(shuffled.size() - 1);
    long away = random.nextInt(4) == 0 ? 20_000 : random.nextInt(1_500);
    List<Runnable> all = new ArrayList<>();
    all.add(() -> accidents.stop(one, random.nextBoolean()));
    all.add(() -> cluster.kill(one));
    all.add(() -> accidents.restart(one, random.nextBoolean(), away, same -> {}));
    all.add(() -> accidents.restartAll(random.nextBoolean(), this::sometimesTamper));
    all.add(() -> accidents.roll(shuffled, same -> {}));
    all.add(() -> updateWithout(one));
    all.add(() -> accidents.cut(accidents.side(), duration()));
    all.add(() -> accidents.cut(List.of(one), duration()));
    all.add(
        () ->
            accidents.breakLink(
                one, other, random.nextBoolean(), random.nextBoolean(), duration()));
    all.add(() -> accidents.deafen(one, duration()));
    all.add(() -> accidents.loss(random.nextDouble() * 0.3, duration()));
    all.add(() -> accidents.pause(one, duration()));
    all.add(() -> accidents.stall(some(), duration()));
    all.add(() -> accidents.slowStore(cluster.any(List.of(Store.FAST_MILLIS, 20L, 50L))));
    all.add(() -> accidents.stopStore(duration()));
    all.add(accidents::runShortJobs);
    all.add(() -> accidents.redeployVerticles(some()));
    all.add(() -> accidents.maintain(one, random.nextLong(100, 10_000)));
    all.add(() -> accidents.forceLeave(one));
    if (setup.backend() == Backend.DATABASE) {
      all.add(() -> accidents.stopDatabase(duration()));
    }
    if (setup.raft()) {
      all.add(() -> accidents.addForeignNodes(random.nextBoolean() ? 1 : 3));
    }
    if (setup.durable()) {
      List<Machine> changed = random.nextBoolean() ? shuffled : List.of(one);
      all.add(() -> accidents.setDataId(one));
      all.add(() -> accidents.roll(changed, accidents::dropDirectory));
      all.add(() -> accidents.roll(changed, machine -> machine.directoryDropped = false));
    }
    if (one.disk != null) {
      all.add(() -> accidents.impairDisk(one, duration()));
      all.add(() -> accidents.restart(one, random.nextBoolean(), away, this::tamper));
      all.add(() -> accidents.restart(one, random.nextBoolean(), away, accidents::emptyDirectory));
      all.add(() -> rollBackInPlainSight(one));
    }
    return all;
  }

  private void sometimesTamper(Machine machine) {
    if (machine.disk != null && random.nextInt(4) == 0) {
      tamper(machine);
    }
  }

  private void tamper(Machine machine) {
    if (random.nextBoolean() && !machine.snapshots.isEmpty()) {
      accidents.rollBack(machine, false);
    } else {
      accidents.emptyDirectory(machine);
    }
  }

  /** Nothing excuses a loss if all other nodes keep running and can see the rollback. */
  private void rollBackInPlainSight(Machine machine) {
    boolean witnessed = cluster.copies.settled() && cluster.copies.durableVoters() > 1;
    accidents.restart(machine, true, 0, stopped -> accidents.rollBack(stopped, witnessed));
    cluster.time.run(15_000);
  }

  /** A rolling update, during which one node is paused or cut off. */
  private void updateWithout(Machine away) {
    if (random.nextBoolean()) {
      accidents.pause(away, duration());
    } else {
      accidents.cut(List.of(away), duration());
    }
    accidents.surge(
        cluster.shuffled(cluster.machines).stream()
            .filter(each -> !each.equals(away) && !cluster.isOnlySeed(each))
            .toList());
  }
}

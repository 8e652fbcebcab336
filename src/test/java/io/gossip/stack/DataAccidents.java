package io.gossip.stack;

import io.gossip.shareddata.raft.Consensus;
import io.gossip.sim.Conditions;
import io.gossip.stack.Faults.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** Accidents aimed at a Raft group, none of which needs a command. Each returns at its end. */
final class DataAccidents {
  /** Small enough to be filled quickly, and more than the application ever stores. */
  static final int MAX_DATA_BYTES = 4 << 20;

  private final Accidents accidents;
  private final Cluster cluster;
  private final Random random;

  DataAccidents(Accidents accidents) {
    this.accidents = accidents;
    this.cluster = accidents.cluster();
    this.random = cluster.random;
  }

  /** Plays up to three overlapping faults. */
  void incident() {
    if (random.nextInt(3) == 0) {
      cluster.journal.note("values are too large for a datagram");
      cluster.writers.largeValues = true;
    }
    long end = 0;
    for (int count = 1 + random.nextInt(3); count > 0; count--) {
      cluster.time.run(random.nextInt(4_000));
      long millis = random.nextLong(2_000, 32_000);
      end = Math.max(end, cluster.time.now() + millis);
      cluster.any(faults(millis)).run();
    }
    cluster.time.run(end + 1 - cluster.time.now());
    cluster.writers.largeValues = false;
  }

  private List<Runnable> faults(long millis) {
    List<Machine> shuffled = cluster.shuffled(cluster.machines);
    // Faults of the leader reveal the most.
    if (random.nextBoolean()) {
      shuffled.sort(Comparator.comparing(DataAccidents::leads).reversed());
    }
    Machine one = shuffled.get(0);
    Machine other = shuffled.get(shuffled.size() - 1);
    List<Runnable> all = new ArrayList<>();
    all.add(() -> accidents.breakLink(one, other, random.nextBoolean(), false, millis));
    all.add(() -> accidents.breakLink(one, other, false, true, millis));
    all.add(() -> accidents.pause(one, millis));
    all.add(() -> accidents.deafen(one, millis));
    all.add(() -> accidents.blockTcpPort(one, millis));
    all.add(() -> accidents.blockAllPorts(millis));
    all.add(() -> fillMaps(one, millis));
    if (one.usesDisk()) {
      all.add(() -> accidents.impairDisk(one, millis));
      all.add(() -> accidents.impairDisk(one, millis));
      all.add(() -> accidents.slowDisks(random.nextLong(100, 3_100), millis));
      all.add(() -> stop(one, true, millis));
      all.add(() -> stop(one, false, millis));
    }
    return all;
  }

  private static boolean leads(Machine machine) {
    Consensus consensus = machine.up() ? machine.process.node.raft.inUse() : null;
    return consensus != null
        && consensus.status().leader().equals(machine.process.node.raft.self());
  }

  private void stop(Machine machine, boolean killed, long millis) {
    if (!machine.up() || !machine.process.active()) {
      return;
    }
    if (killed) {
      cluster.kill(machine);
    } else {
      cluster.beginClose(machine);
    }
    cluster.time.after(
        millis,
        () -> {
          cluster.kill(machine);
          cluster.start(machine);
        });
  }

  /** The first machine's disk is full for a while. Another durable node starts at its repair. */
  void addNodeAfterAFullDisk() {
    Machine voter = cluster.machines.get(0);
    accidents.impairDisk(voter, "full", 10_000);
    cluster.time.run(11_500);
    cluster.start(cluster.add(true));
    AvailabilityOracle.awaitRecovery(cluster);
  }

  void fillMaps(Machine machine, long millis) {
    if (machine.up() && machine.process.ready()) {
      cluster.journal.note(machine.process + " fills the maps for " + millis + " ms");
      cluster.faults.begin(Kind.FULL_MAPS, List.of()).endIn(millis);
      fill(machine.process, 0, MAX_DATA_BYTES / 2, cluster.time.now() + millis);
    }
  }

  /** The entries expire, so the fault ends in every copy, whatever happens to the process. */
  private void fill(AppProcess process, int key, int bytes, long until) {
    if (bytes > 0 && process.now() < until) {
      process
          .node
          .agreement
          .map("filler")
          .compose(map -> map.put(key, new byte[bytes], until - process.now()))
          .onSuccess(stored -> cluster.writers.succeeded(process))
          .onComplete(put -> fill(process, key + 1, put.succeeded() ? bytes : bytes / 2, until));
    }
  }

  /**
   * Adds in-memory servers and removes several at once. The network loses up to 5% of the packets,
   * which is not recorded as a fault because it must excuse nothing.
   *
   * @param afterCrash whether a server is killed first
   */
  void rescale(boolean afterCrash) {
    double loss = random.nextDouble() * 0.05;
    cluster.journal.note("rescale while " + loss + " of the packets are lost");
    Runnable repair =
        cluster.network.change(
            (a, b) -> true, Conditions.uniform(1, 1L + random.nextInt(10), loss, 0));
    List<Machine> old = cluster.shuffled(cluster.servers());
    old.removeIf(cluster::isOnlySeed);
    if (afterCrash) {
      cluster.kill(old.get(0));
      cluster.machines.remove(old.remove(0));
    }
    for (int added = random.nextInt(4); added > 0; added--) {
      cluster.start(cluster.add(true));
    }
    boolean awaited = random.nextBoolean();
    if (awaited) {
      cluster.machines.forEach(accidents::awaitReady);
    }
    List<Machine> leaving =
        old.subList(0, random.nextInt(Math.min(old.size() + 1, cluster.servers().size())));
    for (Machine machine : leaving) {
      cluster.time.run(random.nextBoolean() ? 0 : random.nextInt(500));
      cluster.beginClose(machine);
    }
    leaving.forEach(cluster::close);
    cluster.machines.removeAll(leaving);
    repair.run();
    // The old nodes may have left before they met a new one, and a new group needs expectNodes.
    if (!awaited && leaving.size() == old.size()) {
      while (cluster.servers().size() < cluster.setup.expectNodes()) {
        cluster.start(cluster.add(true));
      }
    }
  }

  /**
   * Deletes the pods of a server and a client without a grace period. Their replacements have just
   * joined through the client, and the server has not heard of them.
   */
  void replaceAllUnknownToTheServer() {
    cluster.journal.note("delete all pods");
    List<Machine> old = List.copyOf(cluster.machines);
    Machine server = old.get(0);
    Machine client = old.get(1);
    Faults.Fault fault = cluster.faults.begin(Faults.Kind.LINKS, List.of(server));
    Runnable repair =
        cluster.network.change((a, b) -> a.equals(server) || b.equals(server), Conditions.CUT);
    for (Machine machine : old) {
      Machine next = cluster.add(machine.server);
      next.resolver.own = () -> List.of(client.process.address());
      cluster.time.after(200, () -> next.resolver.own = null);
      cluster.start(next);
    }
    cluster.time.run(200);
    old.forEach(cluster::kill);
    repair.run();
    fault.endIn(0);
    cluster.machines.removeAll(old);
  }
}

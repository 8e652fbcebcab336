package io.gossip.stack;

import io.gossip.member.MemberState;
import io.gossip.shareddata.raft.SimulatedDisk;
import io.gossip.sim.Conditions;
import io.gossip.stack.Faults.Fault;
import io.gossip.stack.Faults.Kind;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** The faults and operations that a run is made of. A fault with a duration returns at once. */
final class Accidents {
  /** The duration of a fault that is never repaired. */
  static final long FOR_GOOD = 1L << 40;

  /** An operator or a rollout waits this long for a process to become ready. */
  private static final long PATIENCE_MILLIS = 30_000;

  private final Cluster cluster;
  private final Setup setup;

  Accidents(Cluster cluster) {
    this.cluster = cluster;
    this.setup = cluster.setup;
  }

  Cluster cluster() {
    return cluster;
  }

  private void during(long millis, Fault fault, String what, Runnable repair) {
    cluster.journal.note(what + (millis == FOR_GOOD ? " for good" : " for " + millis + " ms"));
    fault.endIn(millis);
    cluster.time.after(millis, repair);
  }

  // The network

  /** Cuts machines off from all others. */
  void cut(List<Machine> apart, long millis) {
    List<Machine> up = cluster.machines.stream().filter(Machine::up).toList();
    boolean minority =
        isMinority(apart, up) && isMinority(apart, cluster.servers()) && cluster.whole();
    during(
        millis,
        cluster.faults.begin(minority ? Kind.CUT : Kind.LINKS, apart),
        "cut off " + apart,
        cluster.network.change((a, b) -> apart.contains(a) != apart.contains(b), Conditions.CUT));
  }

  /** Draws a zone, or without zones any machines but not all of several. */
  List<Machine> side() {
    List<Machine> all = cluster.shuffled(cluster.machines);
    return setup.zones()
        ? all.stream().filter(each -> each.zone.equals(all.get(0).zone)).toList()
        : all.subList(0, 1 + cluster.random.nextInt(Math.max(1, all.size() - 1)));
  }

  private static boolean isMinority(List<Machine> some, List<Machine> all) {
    return 2 * all.stream().filter(some::contains).count() < all.size();
  }

  /** Breaks the link between two machines. Each still reaches all others. */
  void breakLink(Machine from, Machine to, boolean bothWays, boolean tcpOnly, long millis) {
    Fault fault =
        links(
            List.of(),
            (a, b) ->
                (a.equals(from) && b.equals(to)) || (bothWays && a.equals(to) && b.equals(from)),
            tcpOnly ? Conditions.LAN.withTcp(Conditions.Tcp.SILENT) : Conditions.CUT,
            millis,
            "break "
                + (tcpOnly ? "TCP " : "")
                + (bothWays ? "both ways " : "")
                + "from "
                + from
                + " to "
                + to);
    fault.singleLink = true;
  }

  /** Only datagrams reach a machine. */
  void blockTcpPort(Machine machine, long millis) {
    links(
        List.of(machine),
        (a, b) -> b.equals(machine),
        Conditions.LAN.withTcp(Conditions.Tcp.SILENT),
        millis,
        "block the TCP port of " + machine);
  }

  void blockAllPorts(long millis) {
    links(cluster.machines, (a, b) -> true, Conditions.CUT, millis, "block all ports");
  }

  /** A machine that sends but receives nothing can disturb the others without ever yielding. */
  void deafen(Machine machine, long millis) {
    links(
        List.of(machine), (a, b) -> b.equals(machine), Conditions.CUT, millis, "deafen " + machine);
  }

  void loss(double share, long millis) {
    links(
        List.of(),
        (a, b) -> true,
        Conditions.LAN.withLoss(share),
        millis,
        "lose " + share + " of the packets");
  }

  private Fault links(
      List<Machine> isolated,
      BiPredicate<Machine, Machine> links,
      Conditions conditions,
      long millis,
      String what) {
    Fault fault = cluster.faults.begin(Kind.LINKS, isolated);
    during(millis, fault, what, cluster.network.change(links, conditions));
    return fault;
  }

  // Hosts

  void pause(Machine machine, long millis) {
    if (machine.up()) {
      cluster.journal.note("pause " + machine.process + " for " + millis + " ms");
      freeze(machine, millis);
    }
  }

  private void freeze(Machine machine, long millis) {
    cluster.faults.begin(Kind.PAUSE, List.of(machine)).endIn(millis);
    cluster.hosts.pause(machine.peer, millis);
  }

  /** Lets processes stall for 1.5 s of about 2 s, as in a series of long garbage collections. */
  void stall(List<Machine> machines, long millis) {
    cluster.journal.note("stall " + machines + " for " + millis + " ms");
    for (Machine machine : machines) {
      for (long at = cluster.random.nextInt(2_000);
          at < millis - 1_500;
          at += 1_501 + cluster.random.nextInt(1_000)) {
        cluster.time.after(
            at,
            () -> {
              if (machine.up()) {
                freeze(machine, 1_500);
              }
            });
      }
    }
    cluster.faults.begin(Kind.PAUSE, List.of()).endIn(millis);
  }

  /**
   * A host loses power: unlike after a kill, nothing closes its connections or refuses new ones.
   */
  void loseHost(Machine machine) {
    cluster.network.change((a, b) -> a.equals(machine) || b.equals(machine), Conditions.CUT);
    cluster.kill(machine);
    cluster.journal.note("the host of " + machine + " is lost");
    cluster.machines.remove(machine);
    if (machine.disk != null) {
      cluster.copies.diskLost(0);
    }
  }

  /** The loss of a host overloads the others for longer than they have to notice it. */
  void loseHostUnderOverload(Machine machine) {
    long millis = HealthOracle.DETECTION_MILLIS + 20_000;
    stall(cluster.machines, millis);
    cluster.time.run(10_000);
    loseHost(machine);
    cluster.time.run(millis - 10_000);
  }

  // The store, the database and disks

  /** At up to 50 ms a call, the store still keeps up with the application. */
  void slowStore(long millisPerCall) {
    cluster.journal.note("the store takes " + millisPerCall + " ms a call");
    cluster.store.millisPerCall = millisPerCall;
  }

  void stopStore(long millis) {
    if (!cluster.store.down) {
      cluster.store.down = true;
      during(
          millis,
          cluster.faults.begin(Kind.STORE_DOWN, List.of()),
          "the store is down",
          () -> cluster.store.down = false);
    }
  }

  /**
   * From now on, each server gets 100 requests a second for 750 keys, and a call to the store takes
   * 200 ms. Loading or saving all keys takes about 40 s.
   */
  void rush() {
    int servers = cluster.servers().size();
    cluster.journal.note("a rush begins");
    cluster.faults.begin(Kind.OVERLOAD, List.of());
    cluster.carts.keys = 750 * servers;
    cluster.carts.pauseMillis = 10 * cluster.machines.size() / servers;
    slowStore(200);
  }

  void stopDatabase(long millis) {
    if (!cluster.database.down) {
      cluster.database.down = true;
      during(
          millis,
          cluster.faults.begin(Kind.DATABASE_DOWN, List.of()),
          "the database is down",
          () -> cluster.database.down = false);
    }
  }

  /** Makes a disk slow, full or hanging, or lets all or some of its flushes fail. */
  void impairDisk(Machine machine, long millis) {
    impairDisk(
        machine, cluster.any(List.of("slow", "full", "hanging", "failing", "flaky")), millis);
  }

  void impairDisk(Machine machine, String how, long millis) {
    SimulatedDisk disk = machine.disk;
    disk.minLatency = how.equals("slow") ? 300 : 1;
    disk.full = how.equals("full");
    disk.hangs = how.equals("hanging");
    disk.failing = how.equals("failing") ? 1 : how.equals("flaky") ? 0.3 : 0;
    during(
        millis,
        cluster.faults.begin(Kind.DISK, List.of(machine)),
        "the disk of " + machine + " is " + how,
        () -> {
          disk.minLatency = 1;
          disk.full = false;
          disk.hangs = false;
          disk.failing = 0;
        });
  }

  void slowDisks(long flushMillis, long millis) {
    List<Machine> machines = cluster.machines.stream().filter(Machine::usesDisk).toList();
    List<SimulatedDisk> disks = machines.stream().map(each -> each.disk).toList();
    disks.forEach(disk -> disk.minLatency = flushMillis);
    during(
        millis,
        cluster.faults.begin(Kind.DISK, machines),
        "all disks take " + flushMillis + " ms a flush",
        () -> disks.forEach(disk -> disk.minLatency = 1));
  }

  // Data directories of stopped machines

  void emptyDirectory(Machine machine) {
    cluster.journal.note("the directory of " + machine + " is emptied");
    machine.disk = cluster.newDisk();
    machine.snapshots.clear();
    cluster.copies.diskLost(0);
  }

  void dropDirectory(Machine machine) {
    cluster.journal.note("dataDirectory of " + machine + " is not set");
    machine.directoryDropped = machine.disk != null;
  }

  void takeSnapshots() {
    for (Machine machine : cluster.machines) {
      if (machine.disk != null) {
        machine.snapshots.add(new Machine.Snapshot(cluster.time.now(), machine.disk.copy()));
      }
    }
  }

  /**
   * Restores a volume snapshot.
   *
   * @param witnessed whether all other nodes have been running, and will be, so that they notice it
   */
  void rollBack(Machine machine, boolean witnessed) {
    Machine.Snapshot snapshot = cluster.any(machine.snapshots);
    cluster.journal.note(
        "the directory of " + machine + " is rolled back to " + cluster.journal.at(snapshot.at()));
    machine.disk = snapshot.disk().copy();
    cluster.copies.diskLost(snapshot.at());
    if (!witnessed) {
      cluster.copies.rolledBackUnwitnessed(snapshot.at());
    }
  }

  // Deployments

  void stop(Machine machine, boolean killed) {
    if (killed) {
      cluster.kill(machine);
    } else {
      cluster.close(machine);
    }
  }

  void restart(Machine machine, boolean killed, long awayMillis, Consumer<Machine> meanwhile) {
    stop(machine, killed);
    meanwhile.accept(machine);
    cluster.time.run(awayMillis);
    cluster.start(machine);
  }

  void awaitReady(Machine machine) {
    cluster.await(PATIENCE_MILLIS, () -> !machine.up() || machine.process.ready());
  }

  /** Restarts machines in place, one at a time, as a StatefulSet does. */
  void roll(List<Machine> machines, Consumer<Machine> change) {
    cluster.journal.note("rolling restart");
    for (Machine machine : machines) {
      restart(machine, false, cluster.random.nextInt(2_000), change);
      awaitReady(machine);
    }
  }

  /** A process sends a batch of requests and is restarted before they have ended. */
  void restartWhileBusy(Machine machine) {
    if (machine.up() && machine.process.ready()) {
      cluster.carts.sendBatch(machine.process);
    }
    roll(List.of(machine), same -> {});
  }

  /** Replaces the verticle that serves the carts on each machine, at nearly the same time. */
  void redeployVerticles(List<Machine> machines) {
    for (Machine machine : machines) {
      if (machine.server && machine.up() && machine.process.ready()) {
        cluster.journal.note("redeploy the verticle of " + machine.process);
        machine.process.keyed.redeploy();
        cluster.time.run(cluster.random.nextInt(30));
      }
    }
  }

  /** Announces a maintenance window, in which a server gives up its keys, and waits for its end. */
  void maintain(Machine machine, long millis) {
    if (machine.up() && machine.process.ready() && !machine.process.paused()) {
      cluster.journal.note("maintenance of " + machine.process + " for " + millis + " ms");
      if (!cluster.hasSpareServers(machine)) {
        cluster.faults.begin(Kind.DOWNTIME, List.of(machine)).endIn(millis);
      }
      machine.process.gossip.away(millis);
      cluster.time.run(millis + 3_000);
    }
  }

  /** Starts each replacement before its predecessor stops, as a Deployment does. */
  void surge(List<Machine> machines) {
    cluster.journal.note("rolling update");
    for (Machine old : machines) {
      Machine next = cluster.add(old.zone, old.server);
      cluster.start(next);
      awaitReady(next);
      retire(old);
    }
  }

  /** Removes a machine as the manual says. One that cannot be decommissioned is kept. */
  void retire(Machine machine) {
    if (machine.up() && machine.usesDisk()) {
      cluster.journal.note("decommission " + machine.process);
      cluster.copies.decommissioned(
          (int) cluster.machines.stream().filter(Machine::usesDisk).count() - 1);
      var done = machine.process.node.decommission();
      cluster.await(PATIENCE_MILLIS, done);
      if (!done.succeeded()) {
        cluster.journal.note("it fails: " + done.cause());
        return;
      }
      machine.disk = null;
    }
    cluster.close(machine);
    if (machine.disk == null) {
      cluster.machines.remove(machine);
    }
  }

  /**
   * Deletes all pods. Their replacements start while they close.
   *
   * @param delayMillis from the deletion to the first start; negative if that start comes first
   */
  void replaceAll(long delayMillis) {
    cluster.journal.note("delete all pods");
    List<Machine> old = List.copyOf(cluster.machines);
    cluster.time.after(Math.max(0, -delayMillis), () -> old.forEach(cluster::beginClose));
    cluster.time.run(Math.max(0, delayMillis));
    for (Machine machine : old) {
      cluster.start(cluster.add(machine.zone, machine.server));
      cluster.time.run(cluster.random.nextInt(200));
    }
    cluster.time.run(Math.max(0, -delayMillis));
    old.forEach(cluster::close);
    cluster.machines.removeAll(old);
  }

  /** Stops all machines, and then starts them in any order. */
  void restartAll(boolean killed, Consumer<Machine> meanwhile) {
    cluster.journal.note("full restart");
    cluster.shuffled(cluster.machines).forEach(machine -> stop(machine, killed));
    for (Machine machine : cluster.shuffled(cluster.machines)) {
      meanwhile.accept(machine);
      cluster.time.run(cluster.random.nextInt(4_000));
      cluster.start(machine);
    }
  }

  /** One machine is stopped while another restarts again and again, and writes in between. */
  void crashLoop(Machine crashing, Machine stopped) {
    cluster.close(stopped);
    for (int i = 0; i < 35; i++) {
      restart(crashing, true, 100, same -> {});
      cluster.time.run(8_000);
    }
    cluster.start(stopped);
  }

  /** Two short jobs that exit without closing. */
  void runShortJobs() {
    List<Machine> jobs = List.of(cluster.add(false), cluster.add(false));
    jobs.forEach(cluster::start);
    for (Machine job : jobs) {
      cluster.time.run(cluster.random.nextInt(15_000));
      cluster.kill(job);
    }
    cluster.machines.removeAll(jobs);
  }

  /** Nodes of another cluster get this cluster's seeds. */
  void addForeignNodes(int count) {
    List<Machine> foreign = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Machine machine = cluster.add(true);
      machine.foreign = true;
      foreign.add(machine);
    }
    cut(foreign, 10_000);
    for (Machine machine : foreign) {
      machine.resolver.own = () -> foreign.stream().map(each -> each.peer.address()).toList();
      cluster.time.after(10_000, () -> machine.resolver.own = null);
    }
    foreign.forEach(cluster::start);
  }

  /** Later starts expect the data that a machine uses, as the production checklist advises. */
  void setDataId(Machine machine) {
    if (machine.up() && !machine.process.paused() && setup.durable()) {
      JsonObject stats = cluster.await(1_000, machine.process.stats());
      if (stats != null) {
        cluster.dataId = stats.getJsonObject("voting", new JsonObject()).getLong("dataId", 0L);
        cluster.journal.note("dataId is " + cluster.dataId);
      }
    }
  }

  /** Marks the members that have ended and will not return as left. */
  void forceLeave(Machine operator) {
    for (AppProcess ended : cluster.processes) {
      if (operator.up()
          && !operator.process.paused()
          && cluster.machines.stream()
              .noneMatch(each -> each.peer != null && each.peer.name().equals(ended.name()))
          && operator.peer.stateOf(ended.name()) == MemberState.DEAD) {
        cluster.journal.note("force-leave " + ended.name());
        operator.process.gossip.forceLeave(ended.name());
      }
    }
  }
}

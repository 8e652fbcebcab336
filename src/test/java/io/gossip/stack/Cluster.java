package io.gossip.stack;

import io.gossip.bus.internal.VertxNode;
import io.gossip.shareddata.raft.SimulatedDisk;
import io.gossip.sim.Profiles;
import io.gossip.sim.SimulatedHosts;
import io.gossip.sim.VirtualTime;
import io.gossip.stack.Faults.Kind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;

/** The machines of a deployment, their environment, and the ways to start and stop a process. */
final class Cluster {
  /** A process that has not closed in this time is killed. */
  private static final long GRACE_MILLIS = 120_000;

  final Setup setup;
  final Platform platform;

  /** Draws the accidents. Nothing else uses it, so a seed keeps them when the product changes. */
  final Random random;

  /** Draws for the product, the application and their environment. */
  final Random noise;

  final SimulatedHosts hosts;
  final VirtualTime time;
  final Journal journal;
  final Faults faults;
  final Network network;
  final Store store = new Store(this);
  final Database database = new Database(this);
  final Clocks clocks;
  final Reach reach;
  final Groups groups;
  final Calls calls;
  final Copies copies;
  final Writers writers;
  final Carts carts;
  final Singletons singletons;

  /** The singletons beside the one that uses the store and the carts. */
  final List<Singletons> furtherSingletons = new ArrayList<>();

  /** Null without shared data. */
  final ScheduledJobs jobs;

  /** The number of services of each kind, as a multiple of the usual one. */
  final int scale;

  final List<Machine> machines = new ArrayList<>();

  /** The names of the running peers that have no application. */
  final List<String> agents = new ArrayList<>();

  /** Every process so far. */
  final List<AppProcess> processes = new ArrayList<>();

  /** The option of the processes that start from now on; 0 for none. */
  long dataId;

  /** The option of the processes that start from now on. */
  int voters;

  /** Whether the processes that start from now on have a label. */
  boolean labeled;

  /** The seed of the processes that start from now on. */
  String seedName = "cluster";

  /** The names that resolve to the running processes, or to the only seed. */
  private final List<String> dnsNames = new ArrayList<>(List.of(seedName));

  private Machine seed;
  private int added;

  Cluster(Setup setup, Platform platform, Random random) {
    this(setup, platform, random, 1);
  }

  Cluster(Setup setup, Platform platform, Random random, int scale) {
    this.scale = scale;
    this.platform = platform;
    this.setup = setup;
    this.random = random;
    this.voters = setup.voters();
    this.noise = new Random(random.nextLong());
    hosts =
        new SimulatedHosts(
            random.nextLong(),
            Profiles.of(
                "lan",
                setup.clustered()
                    ? Map.of("rejoinMinMillis", VertxNode.REJOIN_MIN_MILLIS)
                    : Map.of()));
    time = hosts.time();
    journal = new Journal(time);
    faults = new Faults(time);
    network = new Network(hosts, setup.lateMillis() > 0 ? noise : null);
    clocks = new Clocks(this, new Random(noise.nextLong()));
    reach = new Reach(this);
    groups = new Groups(this);
    calls = new Calls(this);
    copies = new Copies(this);
    writers = new Writers(this);
    carts = new Carts(this);
    singletons = new Singletons(this, "job", true);
    for (int i = 1; i < scale; i++) {
      furtherSingletons.add(new Singletons(this, "job-" + i, false));
    }
    jobs = setup.clustered() ? new ScheduledJobs(this, new Random(noise.nextLong())) : null;
    journal.coverage.add(Rule.STOP_ENDS, process -> stopMayHang());
    journal.coverage.addWithoutExcuse(Rule.NO_EXCEPTION);
    every(1_000, () -> running().forEach(journal.coverage::countSecond));
  }

  /** Adds a machine in the next zone. */
  Machine add(boolean server) {
    return add(setup.zones() ? "z" + added++ % 3 : "", server);
  }

  Machine add(String zone, boolean server) {
    Machine machine = new Machine(zone, server);
    machine.disk = server && setup.durable() ? newDisk() : null;
    machines.add(machine);
    seed = seed == null ? machine : seed;
    return machine;
  }

  SimulatedDisk newDisk() {
    return new SimulatedDisk(time, noise);
  }

  /** Without the option {@code client}, which is off by default, every node may hold a copy. */
  boolean holdsData(Machine machine) {
    return machine.server || !setup.production();
  }

  /** Whether a process of this machine would find no other, because the only seed is absent. */
  boolean lacksSeed(Machine machine) {
    return isOnlySeed(machine) || seedIsDown();
  }

  boolean seedIsDown() {
    return setup.oneSeed() && !seed.up();
  }

  boolean isOnlySeed(Machine machine) {
    return setup.oneSeed() && machine.equals(seed);
  }

  void start(Machine machine) {
    boolean alone =
        !running().isEmpty()
            && (lacksSeed(machine) || faults.recently(0, fault -> fault.kind.separates()));
    if (alone) {
      faults.begin(Kind.ALONE, List.of(machine)).endIn(0);
    }
    if (machine.peer == null || !setup.namesReturn()) {
      String name = "n" + random.nextInt(10) + "-" + processes.size();
      machine.peer = hosts.create(name, List.of());
    }
    List<String> common = isOnlySeed(machine) ? List.of() : List.of(seedName);
    hosts.configure(machine.peer, machine.seeds == null ? common : machine.seeds, labeled);
    hosts.lookups(machine.peer, listed -> machine.resolver.lookUp(time.now(), listed));
    AppProcess process = new AppProcess(this, machine, Integer.toString(processes.size()));
    machine.process = process;
    processes.add(process);
    network.attach(process);
    updateDns();
    journal.note("start " + process + (machine.usesDisk() ? " with a directory" : ""));
    reach.check();
    copies.started(process);
    process
        .start()
        .onFailure(
            refusal -> {
              journal.note(process + " refuses to start: " + refusal.getMessage());
              time.after(0, () -> end(process));
            });
  }

  void addDnsName(String name) {
    dnsNames.add(name);
    updateDns();
  }

  private void updateDns() {
    List<AppProcess> listed = setup.oneSeed() ? List.of(seed.process) : running();
    for (String name : dnsNames) {
      hosts.simulation().name(name, listed.stream().map(AppProcess::address).toList());
    }
  }

  void kill(Machine machine) {
    if (machine.up()) {
      journal.note("kill " + machine.process);
      faults.begin(Kind.KILL, List.of(machine)).endIn(0);
      copies.killed(machine.process);
      carts.killed(machine.process);
      end(machine.process);
    }
  }

  private void end(AppProcess process) {
    if (process.up()) {
      process.end();
      updateDns();
    }
  }

  /** Begins an orderly stop. */
  void beginClose(Machine machine) {
    if (!machine.up() || !machine.process.active()) {
      return;
    }
    AppProcess process = machine.process;
    journal.note("close " + process);
    if (!hasSpareServers(machine)) {
      Faults.Fault downtime = faults.begin(Kind.DOWNTIME, List.of(machine));
      process.downtime = machine.server ? downtime : null;
      whenever(() -> !process.up() && whole(), () -> downtime.endIn(0));
    }
    copies.closing(process);
    process
        .close()
        .onComplete(
            closed -> {
              journal.note(process + " has closed");
              time.after(0, () -> end(process));
            });
    time.after(
        GRACE_MILLIS,
        () -> {
          if (process.up()) {
            if (!stopMayHang()) {
              journal.broken(Rule.STOP_ENDS, process + " has not closed");
            }
            kill(machine);
          }
        });
  }

  /** A stop must have ended by itself if the second half of its time was free of faults. */
  private boolean stopMayHang() {
    return faults.recently(
        GRACE_MILLIS / 2, each -> each.kind != Kind.OVERLOAD && each.kind != Kind.DOWNTIME);
  }

  /** Whether the other servers can carry the application, and a durable group keeps its quorum. */
  boolean hasSpareServers(Machine leaving) {
    List<Machine> others = servers().stream().filter(each -> !each.equals(leaving)).toList();
    return others.stream().allMatch(each -> each.up() && each.process.ready())
        && !faults.recently(0, fault -> fault.kind.separates())
        && (!leaving.server || others.size() >= (setup.durable() && setup.exclusive() ? 2 : 1));
  }

  void close(Machine machine) {
    beginClose(machine);
    await(GRACE_MILLIS + 1, () -> !machine.up());
  }

  /** Runs an action once, as soon as a condition holds. */
  void whenever(BooleanSupplier condition, Runnable action) {
    if (condition.getAsBoolean()) {
      action.run();
    } else {
      time.after(100, () -> whenever(condition, action));
    }
  }

  void every(long millis, Runnable action) {
    time.after(
        millis,
        () -> {
          action.run();
          every(millis, action);
        });
  }

  boolean await(long millis, BooleanSupplier condition) {
    return time.runUntil(millis, condition);
  }

  /** Returns the result of an operator's request; null if it fails or takes too long. */
  <T> T await(long millis, Future<T> request) {
    await(millis, request::isComplete);
    return request.result();
  }

  /** Whether every machine runs a process that is ready. */
  boolean whole() {
    return machines.stream().allMatch(each -> each.up() && each.process.ready());
  }

  List<Machine> servers() {
    return machines.stream().filter(each -> each.server).toList();
  }

  List<AppProcess> running() {
    return machines.stream().filter(Machine::up).map(each -> each.process).toList();
  }

  /** The running processes that may hold a copy of the shared data. */
  List<AppProcess> holders() {
    return running().stream().filter(each -> holdsData(each.machine)).toList();
  }

  <T> T any(List<T> choices) {
    return Setup.pick(random, choices);
  }

  <T> List<T> shuffled(List<T> all) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, random);
    return copy;
  }
}

package io.gossip.sim;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.sim.Life.Absence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Takes a cluster through random starts, pauses, cuts, stops and deployments, one at a time, and
 * lets workloads make calls at each of their steps.
 */
final class Lifecycle {
  private static final String SEED = "cluster.example:7946";
  private static final ProtocolConfig PROTOCOL = ProtocolConfig.lan();
  private static final int INCIDENTS = 5;

  /** The time that a join may take, once the seed's name has an address. */
  static final long JOIN_MILLIS = 3_000;

  private static final long SETTLE_MILLIS = 75_000;
  private static final long CALL_MILLIS = 30_000;

  private final Simulation sim;
  private final Random random;
  private final List<LifecycleWorkload> workloads = new ArrayList<>();
  private final List<Life> members = new ArrayList<>();
  private final List<String> story = new ArrayList<>();
  private final Set<SimPeer> left = new HashSet<>();
  private int pods;

  Lifecycle(long seed) {
    sim = new Simulation(seed, PROTOCOL, Conditions.LAN);
    sim.withoutHistory();
    random = new Random(sim.random().nextLong());
    sim.watch(
        new Observer() {
          @Override
          public void leaveEnded(SimPeer peer) {
            left.add(peer);
          }
        });
  }

  Simulation sim() {
    return sim;
  }

  /** What has happened so far, for a failure message. */
  String story() {
    return String.join("; ", story);
  }

  void run(List<LifecycleWorkload> all) {
    workloads.addAll(all);
    int size = 2 + random.nextInt(4);
    tell("start " + size + " members");
    for (int i = 0; i < size; i++) {
      startPod();
      sim.runFor(JOIN_MILLIS + random.nextInt(3_000));
    }
    settle();
    List<Runnable> incidents =
        List.of(
            this::rollingUpdate,
            this::restart,
            this::shortJob,
            this::lateDns,
            this::pause,
            this::cut,
            this::crash,
            this::leaveAndRejoin);
    for (int i = 0; i < INCIDENTS; i++) {
      if (random.nextInt(3) == 0) {
        tell("load");
        busy(List.of(any()), 1_000 + random.nextInt(30_000));
      }
      callAll();
      sim.runFor(random.nextInt(2_000));
      incidents.get(random.nextInt(incidents.size())).run();
      settle();
    }
  }

  /** Replaces every member by one with a new name and an empty store. */
  private void rollingUpdate() {
    boolean surge = members.size() == 2 || random.nextBoolean();
    tell("rolling update" + (surge ? " with a surge" : ""));
    for (Life old : List.copyOf(members)) {
      if (!surge) {
        stop(old);
      }
      startPod();
      sim.runFor(JOIN_MILLIS + random.nextInt(5_000));
      callAll();
      if (surge) {
        stop(old);
      }
    }
  }

  private void restart() {
    Life old = any();
    boolean store = random.nextBoolean();
    tell("restart " + old.name() + (store ? " with" : " without") + " its store");
    stop(old);
    sim.runFor(random.nextInt(5_000));
    callAll();
    sim.restart(old.name(), store);
    call(begin(old.peer(), 0));
  }

  /** A process starts, waits for its calls and stops. */
  private void shortJob() {
    tell("short job");
    Life job = begin(sim.start("job-" + pods++, SEED), 0);
    await(call(job), "the calls of " + job);
    stop(job);
  }

  private void lateDns() {
    long millis = 200L + random.nextInt(20_000);
    tell("DNS late by " + millis + " ms");
    SimPeer peer = sim.start("pod-" + pods++, SEED);
    long until = sim.now() + millis;
    peer.lookups(found -> sim.now() < until ? List.of() : found);
    Life late = begin(peer, millis);
    call(late);
    sim.runFor(millis);
    call(late);
    sim.runFor(JOIN_MILLIS);
    stop(members.getFirst());
  }

  private void pause() {
    Life paused = any();
    long millis = duration();
    tell("pause " + paused.name() + " for " + millis + " ms");
    call(paused);
    paused.absent(Absence.PAUSED, sim.now(), sim.now() + millis);
    sim.pause(paused.name(), millis);
    // This call is served before the packets that wait, and the last one after them.
    call(paused);
    busy(others(List.of(paused)), millis);
    callAll();
    sim.runFor(random.nextInt(3_000));
    callAll();
  }

  private void cut() {
    List<Life> shuffled = new ArrayList<>(members);
    Collections.shuffle(shuffled, random);
    List<Life> apart = shuffled.subList(0, 1 + random.nextInt(members.size() / 2));
    long millis = duration();
    tell("cut off " + apart.stream().map(Life::name).toList() + " for " + millis + " ms");
    apart.forEach(member -> member.absent(Absence.CUT_OFF, sim.now(), sim.now() + millis));
    sim.partition(apart.stream().map(Life::name).toList(), millis);
    callAll();
    busy(random.nextBoolean() ? members : others(apart), millis / 2);
    callAll();
    busy(others(apart), millis - millis / 2);
    callAll();
    sim.runFor(random.nextInt(3_000));
    callAll();
  }

  /** A member crashes at the instant at which its calls have succeeded. */
  private void crash() {
    Life victim = any();
    tell("crash " + victim.name());
    call(victim, () -> sim.after(0, () -> end(victim)));
    await(() -> !victim.running(), "the calls of " + victim);
    callAll();
    sim.runFor(random.nextInt(10_000));
    startPod();
  }

  private void leaveAndRejoin() {
    Life member = any();
    long millis = 1_000 + duration();
    tell(member.name() + " leaves for " + millis + " ms");
    member.absent(Absence.LEFT, sim.now(), sim.now() + millis);
    leave(member);
    busy(others(List.of(member)), millis);
    member.leaving(false);
    member.absent(Absence.JOINING, sim.now(), sim.now() + JOIN_MILLIS);
    sim.rejoin(member.name());
    callAll();
  }

  private void startPod() {
    call(begin(sim.start("pod-" + pods++, SEED), 0));
  }

  private Life begin(SimPeer peer, long lateMillis) {
    Life life = new Life(peer, sim.now());
    life.absent(Absence.JOINING, sim.now(), sim.now() + lateMillis + JOIN_MILLIS);
    members.add(life);
    publishAddresses();
    workloads.forEach(workload -> workload.started(life));
    return life;
  }

  /** The last calls do not wait for their results, as in a verticle's {@code stop}. */
  private void leave(Life member) {
    call(member);
    member.leaving(true);
    sim.leave(member.name());
  }

  private void stop(Life member) {
    left.remove(member.peer());
    leave(member);
    await(() -> left.contains(member.peer()), "the leave of " + member);
    end(member);
  }

  private void end(Life member) {
    workloads.forEach(workload -> workload.ending(member));
    member.ended();
    members.remove(member);
    sim.crash(member.name());
    publishAddresses();
  }

  private void publishAddresses() {
    sim.name(SEED, members.stream().map(member -> member.peer().address()).toList());
  }

  private void callAll() {
    members.stream().filter(Life::acceptsCalls).toList().forEach(this::call);
  }

  /** Returns whether the calls have succeeded. */
  private BooleanSupplier call(Life member) {
    AtomicInteger done = new AtomicInteger();
    call(member, done::incrementAndGet);
    return () -> done.get() > 0;
  }

  private void call(Life member, Runnable succeeded) {
    AtomicInteger open = new AtomicInteger(workloads.size());
    Runnable one =
        () -> {
          if (open.decrementAndGet() == 0) {
            succeeded.run();
          }
        };
    workloads.forEach(workload -> member.peer().input(() -> workload.call(member, one)));
  }

  /** Lets time pass, in half of the cases while these members are busy. */
  private void busy(List<Life> senders, long millis) {
    boolean busy = random.nextBoolean();
    for (long rest = millis; rest > 0; rest -= 1_000) {
      if (busy) {
        Life sender = senders.get(random.nextInt(senders.size()));
        workloads.forEach(workload -> sender.peer().input(() -> workload.load(sender)));
      }
      sim.runFor(Math.min(rest, 1_000));
    }
  }

  private void await(BooleanSupplier condition, String what) {
    long deadline = sim.now() + CALL_MILLIS;
    while (!condition.getAsBoolean()) {
      if (sim.now() >= deadline) {
        throw new AssertionError(what + " did not end within " + CALL_MILLIS + " ms");
      }
      sim.runFor(1);
    }
  }

  private void settle() {
    sim.runFor(SETTLE_MILLIS);
    workloads.forEach(workload -> workload.settled(List.copyOf(members)));
  }

  /** Too short to be noticed, long enough for a suspicion, or longer than any repair. */
  private long duration() {
    return switch (random.nextInt(3)) {
      case 0 -> 100 + random.nextInt(3_000);
      case 1 -> 3_000 + random.nextInt(15_000);
      default -> 25_000 + random.nextInt(35_000);
    };
  }

  private Life any() {
    return members.get(random.nextInt(members.size()));
  }

  private List<Life> others(List<Life> these) {
    return members.stream().filter(member -> !these.contains(member)).toList();
  }

  private void tell(String what) {
    story.add((sim.now() - Simulation.START) + " ms: " + what);
  }
}

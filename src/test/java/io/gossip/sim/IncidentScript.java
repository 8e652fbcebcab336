package io.gossip.sim;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.monitoring.health.Incident.Outcome;
import io.gossip.monitoring.health.Step.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Causes random incidents in a simulated cluster, and records what it really did. */
final class IncidentScript {
  static final String OBSERVER = "peer-1";
  static final int SIZE = 7;
  static final long SECOND = 1_000;

  /** Long enough for any failure to be detected and any return to be noticed. */
  static final long SETTLE = 70 * SECOND;

  private static final int FEWEST_RUNNING = 5;

  /**
   * Something that the history must state.
   *
   * @param millis the true duration that it ends; negative if the observer cannot know it
   */
  record Deed(Kind kind, String member, long at, long millis) {}

  /** Members that became unreachable together. */
  record Outage(long at, Map<String, Outcome> members, boolean partition) {}

  /** A period in which a member did not respond to the observer. */
  record Silence(String member, long from, long until) {}

  final Simulation sim;
  final List<Deed> deeds = new ArrayList<>();
  final List<Outage> outages = new ArrayList<>();
  final List<Silence> silences = new ArrayList<>();
  final List<String> log = new ArrayList<>();

  /** Since when each member has been unreachable for the observer without having left. */
  final Map<String, Long> unreachable = new TreeMap<>();

  final Set<String> left = new TreeSet<>();
  boolean partitioned;
  long restartedAt;

  private final Map<String, Outage> outageOf = new HashMap<>();
  private final Random random;
  private final Runnable everySecond;
  private final Runnable settled;

  IncidentScript(int seed, Runnable everySecond, Runnable settled) {
    this.random = new Random(seed * 7919L);
    this.sim = new Simulation(seed, ProtocolConfig.lan(), Conditions.LAN);
    this.everySecond = everySecond;
    this.settled = settled;
  }

  void play(int incidents) {
    sim.startGroup(SIZE);
    sim.peers()
        .forEach(
            peer ->
                did(peer.name().equals(OBSERVER) ? Kind.STARTED : Kind.JOINED, peer.name(), -1));
    settle();
    for (int i = 0; i < incidents; i++) {
      if (others().size() + 1 <= FEWEST_RUNNING) {
        repair();
      } else {
        incident();
      }
      settle();
    }
    unreachable.forEach((name, since) -> silences.add(new Silence(name, since, sim.now())));
  }

  private void incident() {
    switch (random.nextInt(8)) {
      case 0 -> kill();
      case 1 -> hang();
      case 2 -> briefHang();
      case 3 -> leave(pick(1).get(0), Kind.LEFT);
      case 4 -> partition();
      case 5 -> repair();
      default -> restartObserver();
    }
  }

  private void kill() {
    List<String> victims = pick(1 + random.nextInt(2));
    log.add("kill " + victims);
    victims.forEach(sim::crash);
    lost(victims, false).forEach(name -> did(Kind.FAILED, name, -1));
    if (random.nextBoolean()) {
      run(40 * SECOND);
      victims.forEach(this::restart);
    }
  }

  private void hang() {
    List<String> victim = pick(1);
    long millis = SETTLE + (1 + random.nextInt(200)) * SECOND;
    log.add("hang " + victim);
    sim.pause(victim.get(0), millis);
    lost(victim, false).forEach(name -> did(Kind.FAILED, name, -1));
    settle();
    run(millis - SETTLE - SECOND);
    sim.runFor(SECOND);
    back(victim.get(0));
  }

  private void briefHang() {
    String victim = pick(1).get(0);
    log.add("brief hang " + victim);
    sim.pause(victim, 2 * SECOND);
    silences.add(new Silence(victim, sim.now(), sim.now() + 2 * SECOND));
  }

  private void leave(String name, Kind seenAs) {
    log.add("leave " + name);
    sim.leave(name);
    if (seenAs == Kind.LEFT) {
      did(Kind.LEFT, name, -1);
    }
    sim.runFor(10 * SECOND);
    sim.crash(name);
    left.add(name);
  }

  private void partition() {
    List<String> there = pick(3);
    log.add("partition " + there);
    sim.partition(there);
    partitioned = true;
    lost(there, true).forEach(name -> did(Kind.FAILED, name, -1));
    settle();
    run(random.nextInt(60) * SECOND);
    sim.heal();
    partitioned = false;
    there.forEach(this::back);
  }

  /** Restarts or removes the members that are down. */
  private void repair() {
    List<String> returning = List.copyOf(left);
    boolean remove = random.nextBoolean();
    // Removals come first, because a force-leave on a peer that has not joined yet has no effect.
    for (String name : List.copyOf(unreachable.keySet())) {
      if (remove) {
        forceLeave(name);
      } else {
        restart(name);
      }
    }
    for (String name : returning) {
      log.add("restart " + name);
      left.remove(name);
      sim.restart(name, true);
      did(Kind.JOINED, name, -1);
    }
  }

  private void forceLeave(String name) {
    SimPeer operator = sim.peer(random.nextBoolean() ? OBSERVER : pick(1).get(0));
    log.add("force-leave " + name + " on " + operator.name());
    operator.peer().serf().forceLeave(operator.now(), name, false, operator.world());
    did(Kind.FORCE_LEFT, name, -1);
    ended(name, Outcome.FORCE_LEFT);
    left.add(name);
  }

  private void restartObserver() {
    boolean orderly = random.nextBoolean();
    log.add((orderly ? "stop" : "kill") + " the observer");
    long stoppedAt = sim.now();
    if (orderly) {
      sim.leave(OBSERVER);
      did(Kind.LEFT, OBSERVER, -1);
      sim.runFor(10 * SECOND);
    }
    sim.crash(OBSERVER);
    int meanwhile = random.nextInt(3);
    String victim = pick(1).get(0);
    if (meanwhile == 0) {
      log.add("kill " + victim);
      sim.crash(victim);
    } else if (meanwhile == 1) {
      leave(victim, Kind.FOUND_LEFT);
    }
    sim.runFor((15 + random.nextInt(200)) * SECOND);
    sim.restart(OBSERVER, true);
    restartedAt = sim.now();
    did(Kind.RESTARTED, OBSERVER, orderly ? sim.now() - stoppedAt : -1);
    if (meanwhile == 0) {
      lost(List.of(victim), false).forEach(name -> did(Kind.FOUND_FAILED, name, -1));
    } else if (meanwhile == 1) {
      did(Kind.FOUND_LEFT, victim, -1);
    }
    everySecond.run();
  }

  private void restart(String name) {
    log.add("restart " + name);
    sim.restart(name, true);
    back(name);
  }

  private List<String> lost(List<String> names, boolean partition) {
    Outage outage = new Outage(sim.now(), new TreeMap<>(), partition);
    outages.add(outage);
    for (String name : names) {
      unreachable.put(name, sim.now());
      outage.members().put(name, Outcome.FAILED);
      outageOf.put(name, outage);
    }
    return names;
  }

  private void back(String name) {
    long since = unreachable.get(name);
    did(Kind.BACK, name, since >= restartedAt ? sim.now() - since : -1);
    ended(name, Outcome.BACK);
  }

  private void ended(String name, Outcome outcome) {
    silences.add(new Silence(name, unreachable.remove(name), sim.now()));
    outageOf.remove(name).members().put(name, outcome);
  }

  private void did(Kind kind, String member, long millis) {
    deeds.add(new Deed(kind, member, sim.now(), millis));
  }

  private List<String> others() {
    return sim.peers().stream()
        .filter(SimPeer::running)
        .map(SimPeer::name)
        .filter(name -> !name.equals(OBSERVER))
        .toList();
  }

  private List<String> pick(int n) {
    List<String> names = new ArrayList<>(others());
    Collections.shuffle(names, random);
    return List.copyOf(names.subList(0, n));
  }

  private void settle() {
    run(SETTLE);
    settled.run();
  }

  private void run(long millis) {
    for (long passed = 0; passed < millis; passed += SECOND) {
      sim.runFor(SECOND);
      everySecond.run();
    }
  }
}

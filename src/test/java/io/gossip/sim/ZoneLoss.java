package io.gossip.sim;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.services.keyed.FailureSchedule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** A cluster that loses some members at the same moment, and what its peers declare afterwards. */
final class ZoneLoss implements Observer {
  private static final long LIMIT_MILLIS = 120_000;

  final Simulation sim;
  final Set<String> zone;
  final List<String> rest;

  /** The time of each failure event after the loss, by observer. */
  final Map<String, List<Long>> failures = new HashMap<>();

  /** The members that a peer on the other side has declared failed. */
  final Set<String> failedAcross = new HashSet<>();

  /** Failure events about a member on the observer's own side. */
  final List<String> failedWithin = new ArrayList<>();

  private final long start;
  private double peakBytes;

  ZoneLoss(long seed, int members, int lost, ProtocolConfig rules) {
    this(seed, formed(seed, members, rules), lost);
  }

  private static Simulation formed(long seed, int members, ProtocolConfig rules) {
    Simulation sim = new Simulation(seed, rules, Conditions.LAN);
    sim.withoutHistory();
    sim.startFormed(members);
    return sim;
  }

  ZoneLoss(long seed, Simulation sim, int lost) {
    this.sim = sim;
    Random random = new Random(seed);
    sim.runFor(12_000 + random.nextInt(1_000));
    List<String> names = new ArrayList<>(sim.peers().stream().map(SimPeer::name).toList());
    Collections.shuffle(names, random);
    zone = new LinkedHashSet<>(names.subList(0, lost));
    rest = names.subList(lost, names.size());
    start = sim.now();
    sim.watch(this);
  }

  @Override
  public void published(long now, SimPeer peer, MemberEvent event) {
    if (event.type() == MemberEventType.FAILED) {
      String subject = event.member().name();
      failures.computeIfAbsent(peer.name(), name -> new ArrayList<>()).add(now - start);
      if (zone.contains(subject) == zone.contains(peer.name())) {
        failedWithin.add(peer.name() + ": " + subject + " " + event.reason());
      } else {
        failedAcross.add(subject);
      }
    }
  }

  /** Cuts the zone off, and returns the time until both sides list only themselves. */
  long partition() {
    sim.partition(zone);
    return settle(true);
  }

  /** Cuts the zone off, and returns the time until the rest has declared it failed. */
  long silence() {
    sim.partition(zone);
    return settle(false);
  }

  /** Kills the zone's processes, and returns the time until the rest has declared them failed. */
  long kill() {
    zone.forEach(sim::crash);
    return settle(false);
  }

  /** Cuts the zone off for a while, and waits until all views agree again. */
  void partitionFor(long millis) {
    sim.partition(zone);
    sim.runFor(millis);
    heal();
  }

  /** Rejects all traffic between the zone and the rest for a while. */
  void rejectFor(long millis) {
    zone.forEach(name -> sim.reject(name, rest, Rejection.RESET));
    rest.forEach(name -> sim.reject(name, zone, Rejection.RESET));
    sim.runFor(millis);
    heal();
  }

  private void heal() {
    sim.heal();
    sim.runFor(1_000);
    sim.runUntilAgreed(30_000);
  }

  /** The largest number of ownership changes at any member. */
  int ownershipChanges() {
    int most = 0;
    for (List<Long> times : failures.values()) {
      FailureSchedule schedule = new FailureSchedule();
      long due = Long.MAX_VALUE;
      int changes = 1;
      for (long time : times) {
        if (due <= time) {
          schedule.applied();
          changes++;
        }
        due = schedule.failed(time);
      }
      most = Math.max(most, changes);
    }
    return most;
  }

  /** The most that the average running member has sent in one second, including headers. */
  double peakBytes() {
    return peakBytes;
  }

  private long settle(boolean bothSides) {
    long running = sim.peers().stream().filter(SimPeer::running).count();
    while (sim.now() - start < LIMIT_MILLIS && !(alone(rest) && (!bothSides || alone(zone)))) {
      long before = sent();
      sim.runFor(1_000);
      peakBytes = Math.max(peakBytes, (sent() - before) / (double) running);
    }
    long last = 0;
    for (Map.Entry<String, List<Long>> observer : failures.entrySet()) {
      if (bothSides || !zone.contains(observer.getKey())) {
        last = Math.max(last, Collections.max(observer.getValue()));
      }
    }
    return sim.now() - start < LIMIT_MILLIS ? last : LIMIT_MILLIS;
  }

  private long sent() {
    return sim.traffic().bytes() + sim.traffic().headerBytes();
  }

  private boolean alone(Collection<String> side) {
    return side.stream()
        .map(name -> sim.peer(name).peer().counts())
        .allMatch(counts -> counts.alive() + counts.suspect() == side.size());
  }
}

package io.gossip.sim;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Lets the faults of a scenario happen, each to peers drawn from the seed. */
final class Faults {
  private static final int SEEDS = 3;
  private static final long LOOK_MILLIS = 100;

  private final Simulation sim;
  private final Witness witness;
  private final Settling settling;
  private final Random random;

  /** Peers that a fault has been given to; a partition concerns all, so it does not count. */
  private final Set<String> drawn = new HashSet<>();

  private long lastEnd;

  Faults(Simulation sim, Witness witness, Settling settling, long seed) {
    this.settling = settling;
    this.sim = sim;
    this.witness = witness;
    this.random = new Random(seed ^ 0x9e3779b97f4a7c15L);
  }

  /** Virtual time at which the last fault is over. */
  long lastEnd() {
    return lastEnd;
  }

  void plan(Fault fault) {
    ends(sim.now() + fault.atMillis());
    sim.after(fault.atMillis(), () -> happen(fault));
  }

  private void happen(Fault fault) {
    switch (fault) {
      case Fault.Kill kill -> {
        draw(kill.count()).forEach(this::kill);
        settling.lost(Long.MAX_VALUE, Set.of());
      }
      case Fault.Zone zone -> zone(zone);
      case Fault.Restart restart -> draw(restart.count()).forEach(peer -> restart(peer, restart));
      case Fault.Leave leave -> draw(leave.count()).forEach(peer -> sim.leave(peer.name()));
      case Fault.Pause pause -> pause(draw(pause.count()), pause);
      case Fault.Partition partition ->
          partition(
              (int) Math.round(sim.peers().size() * partition.share()), partition.forMillis());
      case Fault.BadLine line -> badLine(draw(line.count()), line);
      case Fault.Skew skew ->
          draw(skew.count()).forEach(peer -> sim.clockRate(peer.name(), skew.rate()));
      case Fault.Move move -> draw(move.count()).forEach(this::move);
      case Fault.Twin twin -> draw(twin.count()).forEach(peer -> twin(peer, twin.forMillis()));
      case Fault.Forge forge -> forge(forge);
      case Fault.Firewall firewall ->
          draw(firewall.count()).forEach(peer -> firewall(peer, firewall));
      case Fault.Churn churn -> {
        ends(sim.now() + churn.durationMillis());
        sim.pods().begin(churn, pod -> witness.killed(sim.now(), pod.name()));
      }
    }
  }

  /** Running peers that no other fault was given to, at random; they are healthy no longer. */
  private List<SimPeer> draw(int count) {
    List<SimPeer> peers = new ArrayList<>();
    for (SimPeer peer : sim.peers()) {
      if (peer.running() && !drawn.contains(peer.name()) && !Churn.isPod(peer)) {
        peers.add(peer);
      }
    }
    Collections.shuffle(peers, random);
    List<SimPeer> hit = peers.subList(0, Math.min(count, peers.size()));
    for (SimPeer peer : hit) {
      drawn.add(peer.name());
      witness.touched(peer.name());
    }
    return hit;
  }

  private void kill(SimPeer peer) {
    witness.killed(sim.now(), peer.name());
    sim.crash(peer.name());
  }

  private void restart(SimPeer peer, Fault.Restart restart) {
    sim.crash(peer.name());
    ends(sim.now() + restart.awayMillis());
    sim.after(restart.awayMillis(), () -> sim.restart(peer.name(), restart.remembering()));
  }

  private void zone(Fault.Zone zone) {
    int size = zone.size((int) sim.peers().stream().filter(peer -> !Churn.isPod(peer)).count());
    if (zone.killed()) {
      Fault.Restart restart = new Fault.Restart(zone.atMillis(), size, zone.forMillis(), true);
      draw(size).forEach(peer -> restart(peer, restart));
      settling.lost(sim.now() + zone.forMillis(), Set.of());
    } else {
      partition(size, zone.forMillis());
    }
  }

  private void move(SimPeer peer) {
    sim.crash(peer.name());
    sim.restartElsewhere(peer.name(), true);
  }

  private void twin(SimPeer owner, long forMillis) {
    String[] seeds =
        sim.peers().stream()
            .filter(peer -> peer.running() && peer != owner)
            .limit(SEEDS)
            .map(peer -> peer.address().toString())
            .toArray(String[]::new);
    ends(sim.now() + forMillis);
    endTwin(sim.startTwin(owner.name(), seeds), sim.now() + forMillis);
  }

  /** A node that loses its name goes; the simulator's would stay. */
  private void endTwin(SimPeer twin, long end) {
    if (twin.hasLostItsName() || sim.now() >= end) {
      twin.crash();
    } else {
      sim.after(LOOK_MILLIS, () -> endTwin(twin, end));
    }
  }

  private void pause(List<SimPeer> peers, Fault.Pause pause) {
    for (SimPeer peer : peers) {
      if (peer.running()) {
        sim.pause(peer.name(), pause.forMillis());
      }
    }
    ends(sim.now() + pause.forMillis());
    if (pause.everyMillis() > 0) {
      sim.after(pause.everyMillis(), () -> pause(peers, pause));
    }
  }

  private void partition(int count, long millis) {
    List<SimPeer> all = new ArrayList<>(sim.peers());
    Collections.shuffle(all, random);
    List<String> apart = new ArrayList<>();
    for (SimPeer peer : all.subList(0, count)) {
      apart.add(peer.name());
    }
    all.forEach(peer -> witness.touched(peer.name()));
    sim.partition(apart, millis);
    settling.lost(sim.now() + millis, Set.copyOf(apart));
    ends(sim.now() + millis);
  }

  private void badLine(List<SimPeer> peers, Fault.BadLine line) {
    Conditions bad = line.loss() >= 1 ? Conditions.CUT : sim.everywhere().withLoss(line.loss());
    peers.forEach(peer -> sim.edge(peer.name(), line.incoming(), bad));
    if (line.onMillis() > 0) {
      ends(sim.now() + line.onMillis());
      sim.after(line.onMillis(), () -> goodAgain(peers, line));
    }
  }

  private void goodAgain(List<SimPeer> peers, Fault.BadLine line) {
    peers.forEach(peer -> sim.edge(peer.name(), line.incoming(), null));
    if (line.offMillis() > 0) {
      sim.after(line.offMillis(), () -> badLine(peers, line));
    }
  }

  private void firewall(SimPeer host, Fault.Firewall firewall) {
    List<String> others = new ArrayList<>();
    sim.peers().stream()
        .filter(peer -> peer != host && peer.running())
        .forEach(peer -> others.add(peer.name()));
    Collections.shuffle(others, random);
    List<String> senders = others.subList(0, Math.min(firewall.senders(), others.size()));
    sim.reject(host.name(), senders, firewall.rejection());
    ends(sim.now() + firewall.forMillis());
    sim.after(firewall.forMillis(), () -> sim.network().links().firewalls().open(host.address()));
  }

  private void forge(Fault.Forge forge) {
    ends(sim.now() + forge.forMillis());
    for (int i = 0; i < forge.count(); i++) {
      strike(new Forger(sim, sim.freshAddress()), forge, sim.now(), 0);
    }
  }

  /** Each claim has its own moment, so that so many fit into a second whatever their number is. */
  private void strike(Forger forger, Fault.Forge forge, long begin, long claims) {
    if (sim.now() < begin + forge.forMillis()) {
      forger.strike(new ArrayList<>(sim.peers()));
      long next = begin + (claims + 1) * 1_000 / forge.perSecond();
      sim.after(next - sim.now(), () -> strike(forger, forge, begin, claims + 1));
    }
  }

  private void ends(long at) {
    lastEnd = Math.max(lastEnd, at);
  }
}

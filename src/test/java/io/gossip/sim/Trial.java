package io.gossip.sim;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * One cluster under one fault. Records which healthy, reachable members were declared failed, and
 * how long the cluster took to recover.
 */
final class Trial implements Observer {
  private static final long SECOND = 1_000;

  /** A recovery that has not finished by then counts with this time. */
  static final long LIMIT = 300 * SECOND;

  private static final long RECONNECT = 30 * SECOND;

  final Simulation sim;
  final int peers;
  private final List<SimPeer> members;
  private final long seed;
  private final List<String> wrong = new ArrayList<>();
  private final Set<String> faulty = new HashSet<>();
  private Set<String> apart = Set.of();
  private long backMillis;

  Trial(long seed, int peers, ProtocolConfig config) {
    this.seed = seed;
    this.peers = peers;
    sim = new Simulation(seed, config, Conditions.LAN);
    sim.startFormed(peers);
    members = List.copyOf(sim.peers());
    sim.runFor(40 * SECOND);
    sim.watch(this);
    if (!config.departures().knocking()) {
      Random random = new Random(seed);
      for (SimPeer peer : sim.peers()) {
        sim.after(random.nextLong(RECONNECT), () -> reconnect(peer, random));
      }
    }
  }

  /** Serf's reconnect, which memberlist lacks: every 30 s, a peer may join one failed member. */
  private void reconnect(SimPeer peer, Random random) {
    if (!peer.running()) {
      return;
    }
    List<String> failed = new ArrayList<>();
    for (SimPeer other : sim.peers()) {
      if (peer.stateOf(other.name()) == MemberState.DEAD) {
        failed.add(other.name());
      }
    }
    int alive = peer.peer().counts().alive();
    if (!failed.isEmpty() && random.nextDouble() * alive <= failed.size()) {
      MemberAddress to = sim.peer(failed.get(random.nextInt(failed.size()))).address();
      peer.input(() -> peer.peer().join(peer.now(), to, peer.effects()));
    }
    sim.after(RECONNECT, () -> reconnect(peer, random));
  }

  /** From now on, the machine of all members is overloaded. */
  void overload() {
    List<String> all = sim.peers().stream().map(SimPeer::name).toList();
    sim.overload(all, Long.MAX_VALUE / 2, Overload.HEAVY, seed);
    sim.runFor(10 * SECOND);
  }

  /** From now on, every member stalls for the given time about once per period. */
  void stalls(long millis, long periodMillis) {
    Random random = new Random(seed);
    members.forEach(member -> stall(member, millis, periodMillis, random));
    sim.runFor(20 * SECOND);
  }

  private void stall(SimPeer member, long millis, long periodMillis, Random random) {
    sim.after(
        periodMillis * 3 / 4 + random.nextLong(periodMillis / 2),
        () -> {
          if (member.running()) {
            sim.pause(member.name(), millis);
            stall(member, millis, periodMillis, random);
          }
        });
  }

  /** The last peers lose power. Returns the time until all others list them as failed. */
  long loseHosts(int count) {
    List<String> lost = last(count);
    faulty.addAll(lost);
    sim.partition(lost);
    lost.forEach(sim::crash);
    long start = sim.now();
    while (!knownAsFailed(lost) && sim.now() - start < LIMIT) {
      sim.runFor(100);
    }
    return sim.now() - start;
  }

  private boolean knownAsFailed(List<String> names) {
    return members.stream()
        .filter(SimPeer::running)
        .allMatch(peer -> names.stream().allMatch(name -> peer.stateOf(name) == MemberState.DEAD));
  }

  /** Names of the last peers. */
  List<String> last(int count) {
    return members.stream().map(SimPeer::name).skip(peers - count).toList();
  }

  void partition(int count, long seconds) {
    apart = Set.copyOf(last(count));
    sim.partition(apart);
    sim.runFor(seconds * SECOND);
    sim.heal();
    // Each side correctly declares the other failed. A failure within a side is false.
    back();
    apart = Set.of();
  }

  void pause(int count, long seconds) {
    faulty.addAll(last(count));
    faulty.forEach(name -> sim.pause(name, seconds * SECOND));
    sim.runFor(seconds * SECOND);
    back();
    faulty.clear();
  }

  /** The link of the last peer is lossy in one direction or in both. */
  void line(boolean in, boolean out, Conditions conditions, long seconds) {
    String name = last(1).get(0);
    faulty.add(name);
    if (in) {
      sim.edge(name, true, conditions);
    }
    if (out) {
      sim.edge(name, false, conditions);
    }
    sim.runFor(seconds * SECOND);
    sim.heal();
    back();
    faulty.clear();
  }

  /** The last peer's firewall rejects the first ones. The others reach it, so it is healthy. */
  void firewall(int rejected, Rejection rejection, long seconds) {
    List<String> senders = sim.peers().stream().map(SimPeer::name).limit(rejected).toList();
    sim.reject(last(1).get(0), senders, rejection);
    sim.runFor(seconds * SECOND);
    sim.heal();
    back();
  }

  /** Pods join one per second, and each is killed after three seconds. */
  void churn(int pods) {
    Fault.Churn churn = new Fault.Churn(0, pods, SECOND, 3 * SECOND, true);
    sim.churn(churn);
    sim.runFor(churn.durationMillis() + 30 * SECOND);
    back();
  }

  /** Runs until every peer lists all members as present. */
  private void back() {
    long end = sim.now();
    while (!complete() && sim.now() - end < LIMIT) {
      sim.runFor(100);
    }
    backMillis = Math.max(backMillis, sim.now() - end);
    // Late effects of the fault may still cause a false failure.
    sim.runFor(10 * SECOND);
  }

  private boolean complete() {
    for (SimPeer peer : members) {
      long present =
          peer.peer().members(peer.now()).stream()
              .filter(member -> member.state().present() && sim.runs(member.name()))
              .count();
      if (present < peers) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void published(long now, SimPeer peer, MemberEvent event) {
    String subject = event.member().name();
    boolean declared =
        event.type() == MemberEventType.FAILED && event.member().state() == MemberState.DEAD;
    boolean excused =
        faulty.contains(subject)
            || Churn.isPod(sim.peer(subject))
            || faulty.contains(peer.name())
            || apart.contains(subject) != apart.contains(peer.name());
    if (declared && !excused) {
      wrong.add(
          (now - Simulation.START) + " " + peer.name() + ": " + event.reason() + " " + subject);
    }
  }

  /** The failure declarations about healthy members by peers that could reach them. */
  List<String> wrongDeaths() {
    return wrong;
  }

  /** The longest time in this trial from the end of a fault until all members were listed again. */
  long backMillis() {
    return backMillis;
  }
}

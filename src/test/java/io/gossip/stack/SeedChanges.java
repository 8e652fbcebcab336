package io.gossip.stack;

import io.gossip.sim.SimPeer;
import java.util.List;
import java.util.stream.IntStream;

/** Rolls out a new list of seeds. This is routine work, so it records no fault as an excuse. */
final class SeedChanges {
  /** What the new list leads to during the rollout. */
  enum Target {
    MEMBERS,
    /** Peers without the application, which know no member. */
    NEW_AGENTS,
    AGENTS_THAT_START_LATER,
    UNRESOLVED_NAME
  }

  private final Accidents accidents;
  private final Cluster cluster;

  SeedChanges(Accidents accidents) {
    this.accidents = accidents;
    this.cluster = accidents.cluster();
  }

  /** Only a process with stored members can tell that its seeds have changed. */
  void draw() {
    if (cluster.setup.production() && cluster.setup.namesReturn() && cluster.machines.size() > 1) {
      rollOut(cluster.any(List.of(Target.values())), cluster.random.nextBoolean());
    }
  }

  void rollOut(Target target, boolean labeled) {
    cluster.journal.note("the seeds change to " + target + (labeled ? ", with a label" : ""));
    String name = "seeds-" + cluster.processes.size();
    cluster.seedName = name;
    cluster.labeled = labeled;
    switch (target) {
      case MEMBERS -> {
        cluster.addDnsName(name);
        roll();
      }
      case UNRESOLVED_NAME -> {
        roll();
        cluster.addDnsName(name);
      }
      case NEW_AGENTS -> rollOutAgents(name, true);
      case AGENTS_THAT_START_LATER -> rollOutAgents(name, false);
    }
  }

  private void rollOutAgents(String name, boolean startFirst) {
    // Without a label, several agents that meet first are another cluster.
    List<SimPeer> agents =
        IntStream.range(0, cluster.labeled ? 3 : 1)
            .mapToObj(i -> cluster.hosts.create(name + "-" + i, List.of(name)))
            .toList();
    cluster.hosts.simulation().name(name, agents.stream().map(SimPeer::address).toList());
    if (startFirst) {
      start(agents);
      roll();
    } else {
      roll();
      start(agents);
    }
    if (!cluster.await(60_000, () -> agents.stream().allMatch(this::knownToAll))) {
      cluster.journal.broken(Rule.MEMBERS_KNOWN, "the new seeds stay apart");
    }
    // The other accidents know only machines.
    cluster.addDnsName(name);
    agents.forEach(agent -> agent.peer().leave(cluster.hosts.clock(agent), agent.world()));
    cluster.time.run(10_000);
    agents.forEach(cluster.hosts::crash);
    cluster.agents.clear();
  }

  private boolean knownToAll(SimPeer agent) {
    return cluster.running().stream().allMatch(each -> each.gossip.addressOf(agent.name()) != null);
  }

  private void start(List<SimPeer> agents) {
    agents.forEach(each -> cluster.agents.add(each.name()));
    agents.forEach(each -> cluster.hosts.start(each, false, cluster.platform.mode(), event -> {}));
    cluster.time.run(2_000);
  }

  /** The restart of the only seed would be an excuse. */
  private void roll() {
    accidents.roll(
        cluster.shuffled(cluster.machines).stream()
            .filter(each -> !cluster.isOnlySeed(each))
            .toList(),
        same -> {});
  }
}

package io.gossip.sim;

import java.util.List;
import java.util.function.Consumer;

/** Short-lived peers with unique names and addresses, like the pods of a crashing deployment. */
final class Churn {
  private static final int SEEDS = 3;
  private static final String PREFIX = "pod-";

  private final Simulation sim;
  private int started;

  Churn(Simulation sim) {
    this.sim = sim;
  }

  static boolean isPod(SimPeer peer) {
    return peer.name().startsWith(PREFIX);
  }

  /**
   * Schedules the pods. They join through the first peers that are running when the churn begins.
   *
   * @param ending is called just before each pod ends
   */
  void begin(Fault.Churn churn, Consumer<SimPeer> ending) {
    List<String> seeds =
        sim.peers().stream()
            .filter(SimPeer::running)
            .limit(SEEDS)
            .map(peer -> peer.address().toString())
            .toList();
    for (int i = 0; i < churn.count(); i++) {
      sim.after(
          i * churn.everyMillis(),
          () -> {
            SimPeer pod = sim.start(PREFIX + started++, seeds.toArray(String[]::new));
            sim.after(churn.lifeMillis(), () -> end(pod, churn.silent(), ending));
          });
    }
  }

  private void end(SimPeer pod, boolean silent, Consumer<SimPeer> ending) {
    if (!pod.running()) {
      return;
    }
    ending.accept(pod);
    if (silent) {
      sim.network().links().remove(pod.address());
    }
    pod.crash();
  }
}

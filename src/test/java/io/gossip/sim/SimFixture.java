package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.ProtocolConfig;

/** The common starting point of simulator tests. */
final class SimFixture {
  private SimFixture() {}

  /** Starts a cluster and asserts that all views converge within the given simulated time. */
  static Simulation converged(
      long seed, ProtocolConfig config, Conditions conditions, int peers, long withinMillis) {
    Simulation sim = new Simulation(seed, config, conditions);
    sim.startGroup(peers);
    assertTrue(sim.runUntilAgreed(withinMillis) >= 0, "the cluster did not converge, seed " + seed);
    return sim;
  }
}

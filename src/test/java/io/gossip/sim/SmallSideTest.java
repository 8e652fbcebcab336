package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.bench.Samples;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The minority of a partition detects the loss of the others, although most of its probes fail and
 * its members rarely reach each other. Its declarations cause no false failure after the partition.
 */
@LongSimulation
class SmallSideTest {
  private static final int SEEDS = 12;
  private static final long LIMIT = 300_000;

  /**
   * On average. The suspicions begin with a probe and a sweep, and end with a last notification.
   */
  private static final long PROBING_MILLIS = 4_000;

  private record Sides(int small, int all) {
    @Override
    public String toString() {
      return small + " of " + all;
    }
  }

  private static final List<Sides> SIDES =
      List.of(new Sides(2, 5), new Sides(2, 7), new Sides(3, 7), new Sides(3, 20));

  private record Noticed(long firstMillis, long meanMillis, long longestMillis) {
    void report(String system, Sides sides) {
      Samples.report(system + "-first", sides.toString(), firstMillis / 1_000.0);
      Samples.report(system + "-all", sides.toString(), meanMillis / 1_000.0);
    }

    @Override
    public String toString() {
      return "first after %.1f s, all after %.1f s, at most %.1f s"
          .formatted(firstMillis / 1_000.0, meanMillis / 1_000.0, longestMillis / 1_000.0);
    }
  }

  /**
   * The time until the minority lists the first of the others as failed, and until it lists all.
   */
  private static Noticed noticed(Sides sides, ProtocolConfig rules) {
    long first = 0;
    long sum = 0;
    long longest = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Simulation sim = new Simulation(seed, rules, Conditions.LAN);
      sim.startFormed(sides.all);
      sim.runFor(40_000);
      List<SimPeer> peers = List.copyOf(sim.peers());
      List<SimPeer> few = peers.subList(0, sides.small);
      List<SimPeer> others = peers.subList(sides.small, sides.all);
      sim.partition(few.stream().map(SimPeer::name).toList());
      long begin = sim.now();
      while (sim.now() - begin < LIMIT
          && few.stream().allMatch(peer -> peer.peer().counts().failed() == 0)) {
        sim.runFor(200);
      }
      first += sim.now() - begin;
      while (sim.now() - begin < LIMIT && !few.stream().allMatch(peer -> misses(peer, others))) {
        sim.runFor(200);
      }
      sum += sim.now() - begin;
      longest = Math.max(longest, sim.now() - begin);
    }
    return new Noticed(first / SEEDS, sum / SEEDS, longest);
  }

  private static boolean misses(SimPeer peer, List<SimPeer> others) {
    return others.stream().allMatch(other -> peer.stateOf(other.name()) == MemberState.DEAD);
  }

  @TestFactory
  Stream<DynamicTest> theMinorityDeclaresFailuresNoSoonerThanSerfAndAllAfterTheLongestSuspicion() {
    return SIDES.stream()
        .map(
            sides ->
                DynamicTest.dynamicTest(
                    sides.toString(),
                    () -> {
                      Noticed ours = noticed(sides, ProtocolConfig.lan());
                      Noticed serf = noticed(sides, ProtocolConfig.lan().memberlistRules());
                      String what = sides + ": " + ours + "; Serf " + serf;
                      System.out.println(what);
                      ours.report("gossip", sides);
                      serf.report("serf", sides);
                      long longestSuspicion = (long) (24_000 * Math.max(1, Math.log10(sides.all)));
                      assertTrue(ours.firstMillis >= serf.firstMillis, what);
                      assertTrue(ours.meanMillis < longestSuspicion + PROBING_MILLIS, what);
                      assertTrue(ours.longestMillis < 90_000, what);
                    }));
  }

  /** It has correctly declared all others failed, and returns before it has forgotten them. */
  @Test
  void aMemberThatReturnsFromIsolationCausesNoFalseFailure() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Trial trial = new Trial(seed, 7, ProtocolConfig.lan());
      trial.partition(1, 40);
      assertEquals(List.of(), trial.wrongDeaths(), "seed " + seed);
    }
  }
}

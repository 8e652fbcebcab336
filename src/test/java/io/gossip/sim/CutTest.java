package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.IndirectPing;
import io.gossip.core.protocol.Formulas;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Losing a third of the members takes little longer to detect than losing one, and costs no
 * reachable member its place. {@code -Dseeds=N} runs more seeds.
 */
@LongSimulation
class CutTest {
  private static final ProtocolConfig OURS = ProtocolConfig.lan();
  private static final ProtocolConfig SERF = OURS.memberlistRules();

  private static int seeds(int byDefault) {
    return Integer.getInteger("seeds", byDefault);
  }

  private record Result(double meanMillis, long maxMillis, double peakBytes, int changes) {
    @Override
    public String toString() {
      return "mean %.2f s, max %.2f s, peak %.1f kB/s per member, %d ownership changes"
          .formatted(meanMillis / 1_000, maxMillis / 1_000.0, peakBytes / 1_000, changes);
    }
  }

  private static Result measure(
      String name, int members, int lost, int seeds, ToLongFunction<ZoneLoss> fault) {
    long sum = 0;
    long max = 0;
    double peak = 0;
    int changes = 0;
    for (int seed = 1; seed <= seeds; seed++) {
      ZoneLoss loss = new ZoneLoss(seed, members, lost, OURS);
      long millis = fault.applyAsLong(loss);
      assertEquals(List.of(), loss.failedWithin, "seed " + seed);
      sum += millis;
      max = Math.max(max, millis);
      peak = Math.max(peak, loss.peakBytes());
      changes = Math.max(changes, loss.ownershipChanges());
    }
    Result result = new Result(sum / (double) seeds, max, peak, changes);
    System.out.printf("%d of %d %s: %s%n", lost, members, name, result);
    return result;
  }

  @ParameterizedTest
  @CsvSource({"9, 10", "30, 4", "150, 1"})
  void theMajorityDetectsAPartitionAlmostAsSoonAsOneSilentMember(int members, int seeds) {
    Result one = measure("silent", members, 1, Math.max(3, seeds(seeds)), ZoneLoss::silence);
    Result cut = measure("cut off", members, members / 3, seeds(seeds), ZoneLoss::silence);
    assertTrue(cut.meanMillis <= 1.25 * one.meanMillis, cut + " against " + one);
    assertTrue(cut.changes <= 3, cut.toString());
  }

  @ParameterizedTest
  @CsvSource({"9, 10", "30, 6", "150, 1"})
  void killedProcessesAreKnownToAllWithinTwoSeconds(int members, int seeds) {
    Result killed = measure("killed", members, members / 3, seeds(seeds), ZoneLoss::kill);
    assertTrue(killed.maxMillis <= 2_000 && killed.changes <= 3, killed.toString());
  }

  @Test
  @EnabledIfSystemProperty(named = "long", matches = "true", disabledReason = "takes minutes")
  void theTrafficPeakGrowsNoFasterThanTheCluster() {
    for (boolean killed : new boolean[] {false, true}) {
      String name = killed ? "killed" : "cut off";
      ToLongFunction<ZoneLoss> fault = killed ? ZoneLoss::kill : ZoneLoss::silence;
      Result small = measure(name, 150, 50, 1, fault);
      Result large = measure(name, 1_000, 333, 1, fault);
      assertTrue(large.peakBytes / 1_000 <= small.peakBytes / 150, large + " against " + small);
    }
  }

  /** Of all probes of a silent member, only a sweep's use relays that are not asked for a nack. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aSingleSilentMemberIsLeftToTheOrdinaryProbes(int lost) {
    int[] sweepRequests = {0};
    for (int seed = 1; seed <= seeds(3); seed++) {
      ZoneLoss loss = new ZoneLoss(seed, 20, lost, OURS);
      loss.sim.watch(
          new Observer() {
            @Override
            public void sent(long now, SimPeer peer, MemberAddress to, List<Encoded> parts) {
              if (parts.get(0).message() instanceof IndirectPing request && !request.nack()) {
                sweepRequests[0] += loss.zone.contains(peer.name()) ? 0 : 1;
              }
            }
          });
      loss.silence();
    }
    assertEquals(lost > 1, sweepRequests[0] > 0);
  }

  private record Failures(long across, long within) {}

  private static Failures failures(
      ProtocolConfig rules, int members, int lost, int seeds, Consumer<ZoneLoss> fault) {
    List<ZoneLoss> losses =
        LongStream.rangeClosed(1, seeds(seeds))
            .mapToObj(seed -> new ZoneLoss(seed, members, lost, rules))
            .toList();
    losses.forEach(fault);
    return new Failures(
        losses.stream().mapToLong(loss -> loss.failedAcross.size()).sum(),
        losses.stream().mapToLong(loss -> loss.failedWithin.size()).sum());
  }

  /** Up to the time that Serf needs at least to detect one silent member. */
  @ParameterizedTest
  @CsvSource({"9, 3000, 10", "9, 4000, 10", "9, 5000, 10", "30, 5500, 3", "30, 6900, 3"})
  void aShortPartitionCausesNoFailure(int members, long millis, int seeds) {
    Failures ours = failures(OURS, members, members / 3, seeds, loss -> loss.partitionFor(millis));
    Failures serf = failures(SERF, members, members / 3, seeds, loss -> loss.partitionFor(millis));
    System.out.printf("%d members, %d ms: %s; Serf %s%n", members, millis, ours, serf);
    assertEquals(new Failures(0, 0), ours);
  }

  @ParameterizedTest
  @CsvSource({"9, 5500, 10", "9, 6000, 10", "9, 6500, 10", "30, 7500, 3", "30, 8500, 3"})
  void aPartitionThatHealsAsSuspicionsExpireCausesNoFailureWithinASide(
      int members, long millis, int seeds) {
    Failures ours = failures(OURS, members, members / 3, seeds, loss -> loss.partitionFor(millis));
    assertTrue(ours.across > 0, "no suspicion expired");
    assertEquals(0, ours.within);
  }

  /**
   * The majority fails the members that are cut off, as Serf does with one that is cut off alone.
   */
  @ParameterizedTest
  @CsvSource({
    "9, 3, 7000",
    "9, 3, 9000",
    "9, 3, 12000",
    "9, 4, 20000",
    "7, 2, 15000",
    "30, 10, 12000"
  })
  void aSwitchFailoverCostsNoMemberOfTheMajorityItsPlace(int members, int lost, long millis) {
    for (int seed = 1; seed <= seeds(5); seed++) {
      ZoneLoss loss = new ZoneLoss(seed, members, lost, OURS);
      loss.partitionFor(millis);
      assertTrue(loss.sim.agreed(), "seed " + seed);
      loss.sim.runFor(30_000);
      assertTrue(
          loss.zone.containsAll(loss.failedAcross), "seed " + seed + ": " + loss.failedAcross);
      assertEquals(List.of(), loss.failedWithin, "seed " + seed);
    }
  }

  @Test
  void anOutageThatLeavesEveryZoneInTheMinorityCausesNoFailure() {
    Consumer<ZoneLoss> fault =
        loss -> {
          List<String> second = loss.rest.subList(0, 3);
          for (String one : second) {
            for (String other : loss.rest.subList(3, 6)) {
              loss.sim.link(one, other, Conditions.CUT);
              loss.sim.link(other, one, Conditions.CUT);
            }
          }
          loss.partitionFor(10_000);
          loss.sim.runFor(30_000);
        };
    assertEquals(new Failures(0, 0), failures(OURS, 9, 3, 10, fault));
  }

  @Test
  void aMemberThatDiesDuringAPartitionIsDeclaredFailedSoonAfterTheHeal() {
    for (int seed = 1; seed <= seeds(5); seed++) {
      ZoneLoss loss = new ZoneLoss(seed, 9, 3, OURS);
      String dead = loss.rest.get(0);
      loss.sim.partition(loss.zone);
      loss.sim.runFor(1_000);
      loss.sim.crash(dead);
      loss.sim.runFor(7_000);
      loss.sim.heal();
      loss.sim.runFor(8_000);
      for (String name : loss.zone) {
        assertEquals(MemberState.DEAD, loss.sim.peer(name).stateOf(dead), "seed " + seed);
      }
    }
  }

  /** Refused connections are not silence, so the survivors do not wait as a minority does. */
  @Test
  void theSurvivorsOfAMassKillDoNotWaitForTheLongestSuspicion() {
    Result killed = measure("killed", 40, 37, seeds(10), ZoneLoss::kill);
    long longestSuspicion = 6 * Formulas.suspicionMillis(4, 40, 1_000);
    assertTrue(
        killed.meanMillis < 20_000 && killed.maxMillis < longestSuspicion, killed.toString());
  }

  /** Resets do not lift the limit on crash confirmations, as the exit of a process does. */
  @Test
  void aZoneThatBrieflyRejectsTrafficIsNotTakenForCrashed() {
    Failures ours = failures(OURS, 30, 10, 5, loss -> loss.rejectFor(2_000));
    System.out.println("30 members, rejected for 2 s: " + ours);
    assertTrue(ours.across <= 2L * seeds(5), ours.toString());
  }

  @Test
  void zonesThatAThirdOneStillConnectsStayAlive() {
    Consumer<ZoneLoss> fault =
        loss -> {
          for (String one : loss.zone) {
            for (String other : loss.rest.subList(0, loss.zone.size())) {
              loss.sim.link(one, other, Conditions.CUT);
              loss.sim.link(other, one, Conditions.CUT);
            }
          }
          loss.sim.runFor(60_000);
        };
    assertEquals(new Failures(0, 0), failures(OURS, 15, 5, 4, fault));
  }

  @Test
  void aPeerThatIsPausedDuringAPartitionAccusesNobodyOnItsSide() {
    for (long after : new long[] {600, 1_200, 1_800, 2_400}) {
      Consumer<ZoneLoss> fault =
          loss -> {
            loss.sim.after(after, () -> loss.sim.pause(loss.rest.get(0), 3_000));
            assertTrue(loss.partition() < 30_000);
          };
      assertEquals(0, failures(OURS, 9, 3, 4, fault).within, "paused after " + after + " ms");
    }
  }

  @Test
  void onOverloadedHostsAPartitionCausesNoMoreFailuresWithinASideThanInSerf() {
    Consumer<ZoneLoss> fault =
        loss -> {
          List<String> all = loss.sim.peers().stream().map(SimPeer::name).toList();
          loss.sim.overload(all, 60_000, Overload.HEAVY, loss.sim.now());
          loss.sim.runFor(10_000);
          loss.partitionFor(20_000);
        };
    Failures ours = failures(OURS, 15, 5, 5, fault);
    Failures serf = failures(SERF, 15, 5, 5, fault);
    System.out.printf("15 overloaded members: %s; Serf %s%n", ours, serf);
    assertTrue(ours.within <= serf.within, ours + "; Serf " + serf);
  }

  @Test
  void aPartitionOfAClusterWithSerfAgentsSettlesAndHeals() {
    for (int seed = 1; seed <= seeds(3); seed++) {
      Simulation sim = new Simulation(seed, OURS, Conditions.LAN);
      sim.startGroup(10);
      for (int i = 0; i < 5; i++) {
        SimPeer agent = sim.start("serf-" + i, SERF, sim.peer("peer-0").address().toString());
        Strangers.of(sim).add(agent.address());
      }
      ZoneLoss loss = new ZoneLoss(seed, sim, 5);
      long millis = loss.partition();
      long serf = new ZoneLoss(seed, 15, 5, SERF).partition();
      assertTrue(millis < serf, "seed " + seed + ": " + millis + " ms; Serf " + serf + " ms");
      assertEquals(List.of(), loss.failedWithin, "seed " + seed);
      sim.heal();
      assertTrue(sim.runUntilAgreed(60_000) >= 0, "seed " + seed);
    }
  }
}

package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.bench.Samples;
import io.gossip.core.protocol.Departures;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Spreading;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How soon all members notice a host that stops responding, and which hosts they keep. */
@LongSimulation
class SilentHostTest {
  private static final ProtocolConfig LAN = ProtocolConfig.lan();

  /** The probe order of releases up to 0.6.0. */
  private static final ProtocolConfig SHUFFLED =
      new ProtocolConfig(
          LAN.probing(),
          LAN.suspicions(),
          LAN.gossip(),
          LAN.repair(),
          LAN.memory(),
          LAN.lifeguard(),
          new Departures(false, true, true, Spreading.AT_ONCE),
          LAN.detection(),
          LAN.operations());

  private static final long INTERVAL = 1_000;

  /** A few trips through the simulated network. */
  private static final long LATENCY = 20;

  /** Three standard errors of the difference between two means of 200 seeds. */
  private static final long CHANCE = 300;

  /** When the last of the other members first suspected the host, and declared it failed. */
  private record Detected(long suspected, long failed) {}

  private static final class Outage implements Observer {
    final Simulation sim;
    final String host;
    final long start;
    final Map<String, Long> suspected = new HashMap<>();
    final Map<String, Long> failed = new HashMap<>();
    final List<String> evicted = new ArrayList<>();

    Outage(Simulation sim, long seed) {
      this.sim = sim;
      SplittableRandom random = new SplittableRandom(seed);
      // Any moment of a round of probes, after the grace period that follows a start.
      sim.runFor(5 * INTERVAL + random.nextLong(sim.peers().size() * INTERVAL));
      host = "peer-" + random.nextInt(sim.peers().size());
      start = sim.now();
      sim.watch(this);
    }

    @Override
    public void published(long now, SimPeer peer, MemberEvent event) {
      MemberState state = event.member().state();
      if (state == MemberState.DEAD) {
        evicted.add(event.member().name());
      }
      if (event.member().name().equals(host) && state != MemberState.ALIVE) {
        suspected.putIfAbsent(peer.name(), now - start);
        if (state == MemberState.DEAD) {
          failed.putIfAbsent(peer.name(), now - start);
        }
      }
    }

    Detected forever() {
      sim.pause(host, 600_000);
      int others = sim.peers().size() - 1;
      while (failed.size() < others && sim.now() - start < 60_000) {
        sim.runFor(INTERVAL);
      }
      assertThat(failed).hasSize(others);
      return new Detected(Collections.max(suspected.values()), Collections.max(failed.values()));
    }

    boolean evictsAfterCut(long millis) {
      sim.partition(List.of(host));
      sim.runFor(millis);
      sim.heal();
      sim.runFor(10 * INTERVAL);
      return !evicted.isEmpty();
    }
  }

  private static Simulation empty(long seed, ProtocolConfig rules) {
    Simulation sim = new Simulation(new SplittableRandom(seed).nextLong(), rules, Conditions.LAN);
    sim.withoutHistory();
    return sim;
  }

  private static Simulation formed(long seed, ProtocolConfig rules, int members) {
    Simulation sim = empty(seed, rules);
    sim.startFormed(members, 3);
    return sim;
  }

  private static Detected measure(long seed, String system, ProtocolConfig rules, int members) {
    Detected detected = new Outage(formed(seed, rules, members), seed).forever();
    Samples.report(system + "-" + members, "suspected", (double) detected.suspected());
    Samples.report(system + "-" + members, "failed", (double) detected.failed());
    return detected;
  }

  /** The floor is one probe and Serf's shortest suspicion. */
  @ParameterizedTest
  @CsvSource({"7, 5000", "30, 6908"})
  void aSilentHostIsProbedWithinTwoIntervals(int members, long floor) {
    long slowestOfMemberlist = 0;
    for (long seed : Seeds.stream(100).toArray()) {
      Detected ours = measure(seed, "gossip", LAN, members);
      assertThat(ours.suspected()).as("seed %d", seed).isLessThan(3 * INTERVAL + LATENCY);
      assertThat(ours.failed())
          .as("seed %d", seed)
          .isBetween(floor - LATENCY, floor + 2 * INTERVAL + LATENCY);
      Detected theirs = measure(seed, "memberlist", LAN.memberlistRules(), members);
      slowestOfMemberlist = Math.max(slowestOfMemberlist, theirs.failed());
    }
    Samples.report("gossip-" + members, "floor", (double) floor);
    Samples.report("memberlist-" + members, "floor", (double) floor);
    if (Seeds.defaults()) {
      assertThat(slowestOfMemberlist).isGreaterThan(floor + 3 * INTERVAL);
    }
  }

  @ParameterizedTest
  @CsvSource({"7, 4800", "30, 6708"})
  void aHostThatReturnsJustBeforeTheFloorIsKept(int members, long cut) {
    assertThat(evictingSeeds("gossip", LAN, members, cut)).as("seeds that evict").isEmpty();
    List<Long> theirs = evictingSeeds("memberlist", LAN.memberlistRules(), members, cut);
    if (Seeds.defaults()) {
      assertThat(theirs).isNotEmpty();
    }
  }

  /**
   * The outage fails the indirect probe, and can lose the gossip about the suspicion. After a
   * longer one, the accuser still misses the refutation in about one of 60 seeds.
   */
  @ParameterizedTest
  @CsvSource({"1000, 0", "4000, 12"})
  void aHostBehindABrokenLinkIsKeptAfterAnOutageOfUdp(long millis, int mostEvictions) {
    assertThat(Seeds.exactly(200).filter(seed -> evictsBehindBrokenLink(seed, millis)))
        .as("seeds that evict")
        .hasSizeLessThanOrEqualTo(mostEvictions);
  }

  private static boolean evictsBehindBrokenLink(long seed, long millis) {
    Outage outage = new Outage(formed(seed, LAN, 3), seed);
    outage.sim.link("peer-0", "peer-1", Conditions.CUT);
    outage.sim.link("peer-1", "peer-0", Conditions.CUT);
    outage.sim.runFor(10 * INTERVAL);
    outage.sim.change(Conditions.LAN.withLoss(1));
    outage.sim.runFor(millis);
    outage.sim.change(Conditions.LAN);
    outage.sim.runFor(10 * INTERVAL);
    return !outage.evicted.isEmpty();
  }

  private static List<Long> evictingSeeds(
      String system, ProtocolConfig rules, int members, long cut) {
    List<Long> seeds =
        Seeds.stream(60)
            .filter(seed -> new Outage(formed(seed, rules, members), seed).evictsAfterCut(cut))
            .boxed()
            .toList();
    Samples.report(
        system + "-" + members, "evicted", 100.0 * seeds.size() / Seeds.stream(60).count());
    return seeds;
  }

  @ParameterizedTest
  @ValueSource(longs = {2_000, 600_000})
  void wrongClocksAreNoWorseThanAShuffledOrder(long spread) {
    assertNoWorseThanShuffled(
        (seed, rules) -> {
          Simulation sim = formed(seed, rules, 7);
          SplittableRandom random = new SplittableRandom(-seed);
          for (SimPeer peer : sim.peers()) {
            sim.crash(peer.name());
            sim.clockAhead(peer.name(), random.nextLong(spread));
            sim.restart(peer.name(), true);
            sim.runFor(INTERVAL);
          }
          return sim;
        });
  }

  /** The names of each kind are adjacent, as they are in practice. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMixedClusterIsNoWorseThanAShuffledOrder(boolean withSerf) {
    assertNoWorseThanShuffled(
        (seed, rules) -> {
          Simulation sim = empty(seed, rules);
          sim.startGroup(5);
          String first = sim.peer("peer-0").address().toString();
          for (int i = 5; i < 10; i++) {
            SimPeer other =
                sim.start("peer-" + i, withSerf ? LAN.memberlistRules() : SHUFFLED, first);
            if (withSerf) {
              Strangers.of(sim).add(other.address());
            }
          }
          assertThat(sim.runUntilAgreed(120_000)).as("seed %d", seed).isNotNegative();
          return sim;
        });
  }

  private static void assertNoWorseThanShuffled(
      BiFunction<Long, ProtocolConfig, Simulation> cluster) {
    long[] seeds = Seeds.exactly(200).toArray();
    long difference = 0;
    for (long seed : seeds) {
      difference += new Outage(cluster.apply(seed, LAN), seed).forever().failed();
      difference -= new Outage(cluster.apply(seed, SHUFFLED), seed).forever().failed();
    }
    assertThat(difference / seeds.length).as("mean delay, ms").isLessThan(CHANCE);
  }

  /** A failed probe also takes the next period, in which the peer would have probed a neighbor. */
  @Test
  void aLostHostDoesNotHideItsNeighbor() {
    ProtocolConfig withoutSweeps = LAN.with(LAN.detection().withWatchers(0));
    List<String> names = IntStream.range(0, 30).mapToObj(i -> "peer-" + i).sorted().toList();
    for (long seed : Seeds.stream(50).toArray()) {
      Outage outage = new Outage(formed(seed, withoutSweeps, names.size()), seed);
      int place = names.indexOf(outage.host);
      outage.sim.pause(names.get(Math.floorMod(place - 1, names.size())), 600_000);
      outage.sim.pause(outage.host, 600_000);
      outage.sim.runFor(7 * INTERVAL);
      assertThat(outage.suspected).as("seed %d", seed).hasSize(names.size() - 2);
    }
  }
}

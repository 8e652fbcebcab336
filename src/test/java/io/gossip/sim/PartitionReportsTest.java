package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberState;
import io.gossip.member.PartitionNews;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Compares the partition reports with the faults that were injected. */
@LongSimulation
class PartitionReportsTest {
  private static final long SECOND = 1_000;
  private static final int SEEDS = Integer.getInteger("partition.seeds", 12);
  private static final List<String> ALL = List.of("a", "b", "c", "d", "e", "f", "g");

  private static Stream<DynamicTest> seeds(Consumer<Simulation> scenario) {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      // Every other network loses packets, so that the sides notice unevenly.
                      Conditions conditions =
                          seed % 2 == 0 ? Conditions.LAN : Conditions.uniform(0, 20, 0.05, 0.02);
                      Simulation sim = new Simulation(seed, ProtocolConfig.lan(), conditions);
                      SimPeer first = sim.start("a");
                      ALL.subList(1, ALL.size())
                          .forEach(name -> sim.start(name, first.address().toString()));
                      assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0);
                      sim.runFor(30 * SECOND);
                      scenario.accept(sim);
                    }));
  }

  private static List<String> others(List<String> side) {
    TreeSet<String> others = new TreeSet<>(ALL);
    others.removeAll(side);
    return List.copyOf(others);
  }

  @TestFactory
  Stream<DynamicTest> bothSidesNameTheRightMembersAndTheSameOnesWhenItHeals() {
    return seeds(
        sim -> {
          List<String> small = List.of("e", "f", "g");
          sim.partition(small);
          sim.runFor(150 * SECOND);
          for (SimPeer peer : sim.peers()) {
            List<String> here = small.contains(peer.name()) ? small : others(small);
            List<PartitionNews> news = peer.talk().partitions();
            assertFalse(news.isEmpty(), peer.name() + " said nothing");
            for (PartitionNews each : news) {
              assertFalse(each.healed(), peer.name() + ": " + news);
              assertEquals(here, each.here(), peer.name() + ": " + news);
              assertEquals(others(here), each.there(), peer.name() + ": " + news);
            }
            assertEquals(1, news.size(), "what was right need not be corrected: " + news);
          }
          sim.heal();
          assertTrue(sim.runUntilAgreed(120 * SECOND) >= 0);
          sim.runFor(30 * SECOND);
          for (SimPeer peer : sim.peers()) {
            List<PartitionNews> news = peer.talk().partitions();
            assertEquals(2, news.size(), peer.name() + ": " + news);
            assertTrue(news.get(1).healed());
            assertEquals(news.get(0).here(), news.get(1).here());
            assertEquals(news.get(0).there(), news.get(1).there());
            assertEquals(news.get(0).since(), news.get(1).since());
          }
        });
  }

  @TestFactory
  Stream<DynamicTest> anIsolatedMemberReportsAllAsLostAndTheOthersOne() {
    return seeds(
        sim -> {
          sim.partition(List.of("c"));
          sim.runFor(200 * SECOND);
          for (SimPeer peer : sim.peers()) {
            List<PartitionNews> news = peer.talk().partitions();
            if (peer.name().equals("c")) {
              assertEquals(1, news.size(), news.toString());
              assertEquals(List.of("c"), news.get(0).here());
              assertEquals(others(List.of("c")), news.get(0).there());
            } else {
              assertEquals(List.of(), news, peer.name());
            }
          }
          sim.heal();
          assertTrue(sim.runUntilAgreed(120 * SECOND) >= 0);
          sim.runFor(10 * SECOND);
          List<PartitionNews> news = sim.peer("c").talk().partitions();
          assertEquals(2, news.size(), news.toString());
          assertTrue(news.get(1).healed());
        });
  }

  /** The pings were sent before the end of the outage, and time out after it. */
  @TestFactory
  Stream<DynamicTest> aBriefOutageIsNotReportedAsAPartitionAfterwards() {
    return seeds(
        sim -> {
          for (long outage = 5 * SECOND; outage <= 11 * SECOND; outage += SECOND) {
            sim.edge("a", false, Conditions.CUT);
            sim.runFor(outage);
            sim.heal();
            assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0);
            sim.runFor(30 * SECOND);
            List<PartitionNews> news = sim.peer("a").talk().partitions();
            assertEquals(List.of(), news, "after " + outage + " ms");
          }
        });
  }

  /** Their ports refuse connections, so the hosts and the network work. */
  @TestFactory
  Stream<DynamicTest> killedProcessesAreNotAPartition() {
    return seeds(
        sim -> {
          List.of("b", "d", "f").forEach(sim::crash);
          sim.runFor(120 * SECOND);
          for (String name : List.of("a", "c", "e", "g")) {
            assertEquals(List.of(), sim.peer(name).talk().partitions(), name);
          }
          List.of("b", "d", "f").forEach(name -> sim.restart(name, true));
          assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0);
          sim.runFor(10 * SECOND);
          for (SimPeer peer : sim.peers()) {
            assertEquals(List.of(), peer.talk().partitions(), peer.name());
          }
        });
  }

  private static List<String> problems(SimPeer peer) {
    return peer.peer().problems(peer.now());
  }

  private static PartitionNews last(SimPeer peer) {
    List<PartitionNews> news = peer.talk().partitions();
    return news.get(news.size() - 1);
  }

  @TestFactory
  Stream<DynamicTest> healsWhenOneMemberReturnsAndTheRestHaveCrashed() {
    return seeds(
        sim -> {
          sim.partition(List.of("f", "g"));
          sim.runFor(90 * SECOND);
          List.of("b", "c", "d", "e").forEach(sim::crash);
          sim.heal();
          SimPeer observer = sim.peer("f");
          for (int i = 0; i < 600 && observer.stateOf("a") != MemberState.ALIVE; i++) {
            sim.runFor(100);
          }
          assertFalse(problems(observer).toString().contains("from a"), "a has returned");
          sim.runFor(20 * SECOND);
          assertEquals(List.of(), problems(observer));
          assertTrue(last(observer).healed());
        });
  }

  @TestFactory
  Stream<DynamicTest> healsWhenTheWholeOtherSideHasCrashed() {
    return seeds(
        sim -> {
          List<String> small = List.of("e", "f", "g");
          sim.partition(small);
          sim.runFor(90 * SECOND);
          small.forEach(sim::crash);
          sim.heal();
          sim.runFor(40 * SECOND);
          assertEquals(List.of(), problems(sim.peer("a")));
          assertTrue(last(sim.peer("a")).healed());
        });
  }

  @TestFactory
  Stream<DynamicTest> anEarlierFailureIsOnNeitherSideAndDoesNotLengthenThePartition() {
    return seeds(
        sim -> {
          sim.edge("d", true, Conditions.CUT);
          sim.crash("d");
          sim.runFor(45 * SECOND);
          long start = sim.now();
          sim.partition(List.of("e", "f", "g"));
          sim.runFor(90 * SECOND);
          for (String name : List.of("a", "b", "c")) {
            PartitionNews news = last(sim.peer(name));
            assertEquals(List.of("e", "f", "g"), news.there(), name);
            long error = news.since() - start;
            assertTrue(error >= 0 && error < 15 * SECOND, name + " is off by " + error + " ms");
          }
        });
  }

  /** The other side splits during the partition, and the report is corrected. */
  @TestFactory
  Stream<DynamicTest> aSideThatGrowsIsReportedAgain() {
    return seeds(
        sim -> {
          sim.partition(List.of("e", "f", "g"));
          sim.runFor(150 * SECOND);
          sim.partition(List.of("d", "e", "f", "g"));
          sim.runFor(150 * SECOND);
          for (String name : List.of("a", "b", "c")) {
            List<PartitionNews> news = sim.peer(name).talk().partitions();
            PartitionNews last = news.get(news.size() - 1);
            assertFalse(last.healed(), name + ": " + news);
            assertEquals(List.of("a", "b", "c"), last.here(), name + ": " + news);
            assertEquals(List.of("d", "e", "f", "g"), last.there(), name + ": " + news);
            assertEquals(news.get(0).since(), last.since());
          }
        });
  }
}

package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.Seeds;
import io.gossip.monitoring.health.Finding;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Endpoint;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.raft.model.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters spread over zones. Each letter of a layout is a node's zone, and "-" is none. */
@LongSimulation
class ZonesTest {
  private static final int ENTRIES = 10;

  private SimulatedCluster cluster;
  private SimulatedNodes network;
  private boolean durable;

  private void create(long seed, int voters, boolean withDisks) {
    cluster =
        new SimulatedCluster(seed, SimulatedNodes.settings(1, voters, 10_000, Long.MAX_VALUE));
    network = cluster.network;
    durable = withDisks;
  }

  private Node start(char zone) {
    network.newNodePlace = new Place(zone == '-' ? "" : String.valueOf(zone), "");
    return durable ? cluster.startOn(new SimulatedDisk(network)) : cluster.start(1).get(0);
  }

  /** Starts one node after the other. The first one writes the data. */
  private void grow(String layout) {
    for (int i = 0; i < layout.length(); i++) {
      Node node = start(layout.charAt(i));
      if (network.up().size() == 1) {
        cluster.write(node, "k", ENTRIES);
      }
      network.run(1_000);
    }
  }

  private GroupView view() {
    return network.up().stream()
        .map(node -> node.consensus.status().group())
        .filter(view -> view != null)
        .max(Comparator.comparingLong(GroupView::term).thenComparingLong(GroupView::index))
        .orElseThrow();
  }

  private String zone(String id) {
    return network.up().stream()
        .filter(node -> node.self().equals(id))
        .map(node -> node.place.zone().isEmpty() ? "-" : node.place.zone())
        .findAny()
        .orElse("?");
  }

  private String zones(List<Endpoint> replicas) {
    return replicas.stream().map(each -> zone(each.node())).sorted().collect(Collectors.joining());
  }

  private String voters() {
    return zones(view().voters());
  }

  private List<Node> in(String zone) {
    return network.up().stream().filter(node -> node.place.zone().equals(zone)).toList();
  }

  /** Returns each placement of the voters that occurs in this time. */
  private List<String> watch(long millis) {
    List<String> seen = new ArrayList<>();
    network.runUntil(
        millis,
        () -> {
          note(seen);
          return false;
        });
    return seen;
  }

  private void note(List<String> seen) {
    String now = voters();
    if (seen.isEmpty() || !seen.get(seen.size() - 1).equals(now)) {
      seen.add(now);
    }
  }

  private void assertStable() {
    long index = view().index();
    network.run(5_000);
    assertEquals(index, view().index(), "the membership keeps changing");
  }

  /** Drops the packets of a zone, and checks that a node outside it writes again within 3 s. */
  private void lose(String zone) {
    List<Node> lost = in(zone);
    Node other = network.up().stream().filter(node -> !lost.contains(node)).findFirst().get();
    long start = network.now();
    network.cut(lost);
    cluster.ask(other, INCREMENT);
    assertTrue(network.now() - start < 3_000, "took " + (network.now() - start) + " ms");
    assertEquals(ENTRIES, cluster.size(other));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSeatMovesToAThirdZoneWithoutShrinkingTheGroup(boolean withDisks) {
    create(1, 3, withDisks);
    grow("aabb");
    assertEquals("aab", voters());
    start('c');
    assertEquals(List.of("aab", "aabc", "abc"), watch(3_000));
    assertStable();
    lose("a");
  }

  @Test
  void theFirstVotersAreSpread() {
    create(1, 3, true);
    "aabbc".chars().forEach(zone -> start((char) zone));
    cluster.write(network.any(), "k", 1);
    assertEquals("abc", zones(view().group().voters()));
  }

  static LongStream seeds() {
    return Seeds.stream(3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void anyStartOrderSurvivesTheLossAndReturnOfEachZone(long seed) {
    int seats = seed % 3 == 0 ? 5 : 3;
    create(seed, seats, seed % 2 == 0);
    List<String> order = new ArrayList<>(List.of("a", "a", "a", "b", "b", "b", "c", "c", "c"));
    Collections.shuffle(order, network.random);
    grow(String.join("", order));
    cluster.awaitReady(network.up());
    for (String zone : List.of("a", "b", "c")) {
      network.run(3_000);
      assertEquals(seats, voters().length());
      assertTrue(voters().matches("a{1,2}b{1,2}c{1,2}"), voters());
      lose(zone);
      network.run(network.random.nextInt(20_000));
      network.heal();
      network.run(3_000);
    }
    assertStable();
    cluster.assertIntact(ENTRIES);
  }

  @Test
  void aSeatLeavesALostZoneAndReturnsWithIt() {
    create(1, 3, true);
    grow("abcb");
    lose("a");
    network.run(20_000);
    assertEquals("bbc", voters());
    network.heal();
    assertEquals(List.of("bbc", "abbc", "abc"), watch(10_000));
    cluster.assertIntact(ENTRIES);
  }

  /** With a fourth voter, the two that respond would no longer be a majority without it. */
  @Test
  void noSeatMovesWhileAVoterIsSilent() {
    create(1, 3, true);
    grow("aab");
    Node silent = in("b").get(0);
    network.breakLinks((from, to) -> from.equals(silent) != to.equals(silent));
    network.run(2_000);
    start('c');
    assertEquals(List.of("aab"), watch(8_000));
    network.repairLinks();
    assertEquals(List.of("aab", "aabc", "abc"), watch(8_000));
  }

  @Test
  void aBetterNodeThatNeverRespondsDoesNotBlockReadiness() {
    create(1, 3, true);
    grow("aab");
    Node silent = start('c');
    network.breakLinks((from, to) -> from.equals(silent) != to.equals(silent));
    network.run(3_000);
    cluster.awaitReady(List.of(start('a')));
    cluster.awaitReady(List.of(start('b')));
    network.run(3_000);
    assertEquals("aab", voters());
    assertStable();
  }

  /** The standby is in the zone of the newest node, which is not that of the voter that leaves. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aRollingUpdateKeepsAVoterInEachZone(long seed) {
    create(seed, 3, false);
    grow("abcabc");
    List<Node> old = new ArrayList<>(network.up());
    Collections.shuffle(old, network.random);
    List<String> seen = new ArrayList<>();
    for (Node node : old) {
      cluster.awaitReady(List.of(start("abc".charAt(old.indexOf(node) % 3))));
      start(node.place.zone().charAt(0));
      cluster.await(network.leave(node, SimulatedCluster.HANDOVER_MILLIS, () -> note(seen)));
      seen.addAll(watch(500));
    }
    assertEquals(List.of(), seen.stream().filter(each -> !each.matches("a+b+c+")).toList());
    assertEquals("abc", voters());
    cluster.assertIntact(ENTRIES);
  }

  @Test
  void aVoterThatLeavesWhileTheStandbyMovesGetsASuccessorInItsZone() {
    create(1, 3, false);
    grow("abcc");
    Node leaving = in("c").get(0);
    cluster.awaitReady(List.of(start('a')));
    Node newest = start('b');
    network.run(500);
    newest.consensus.ready();
    assertTrue(network.runUntil(1_000, () -> view().learners().size() == 2));

    List<String> seen = new ArrayList<>();
    cluster.await(network.leave(leaving, SimulatedCluster.HANDOVER_MILLIS, () -> note(seen)));
    seen.addAll(watch(500));

    assertEquals(List.of(), seen.stream().filter(each -> !each.matches("a+b+c+")).toList());
    cluster.assertIntact(ENTRIES);
  }

  @Test
  void aChangedTagMovesASeat() {
    create(1, 3, true);
    grow("aabb");
    in("b").stream()
        .filter(node -> !view().voterNodes().contains(node.self()))
        .forEach(node -> node.place = new Place("c", ""));
    assertEquals(List.of("aab", "aabc", "abc"), watch(3_000));
  }

  @Test
  void theCopyOfASoleVoterMovesToAnotherZone() {
    create(1, 1, true);
    grow("aab");
    assertEquals("b", zones(view().learners()));

    // Readiness needs a copy on the newest node as well.
    cluster.awaitReady(List.of(start('a')));
    network.run(1_000);
    assertEquals("ab", zones(view().learners()));
    assertStable();
  }

  @ParameterizedTest
  @CsvSource({
    "---, 3,",
    "aaa, 3,",
    "a--, 3,",
    "abc, 3,",
    "ab-, 3,",
    "aabbc, 3,",
    "aabbc, 5,",
    "aabb, 3, 2 of 3 Raft voters have the same zone tag",
    "aaabc, 5, 3 of 5 Raft voters have the same zone tag",
    "ab, 3, All Raft voters have the same zone tag",
    "---ab, 5, 3 of 5 Raft voters have no zone tag"
  })
  void healthWarnsIfOneOfSeveralZonesHoldsTheQuorum(String layout, int voters, String expected) {
    create(1, voters, true);
    SimulatedHealth health = new SimulatedHealth(network);
    grow(layout);
    network.run(4_000);
    assertEquals(
        expected == null ? List.of() : List.of("warning zone-quorum " + expected),
        health.onAgent().findings().stream()
            .map(each -> each.severity().text() + " " + each.code() + " " + firstSentence(each))
            .toList());
  }

  private static String firstSentence(Finding finding) {
    return finding.text().split("\\.", 2)[0];
  }

  @Test
  void theWarningEndsWhenItsAdviceIsFollowed() {
    create(1, 3, true);
    SimulatedHealth health = new SimulatedHealth(network);
    grow("aab");
    network.run(4_000);
    assertFalse(health.onAgent().findings().isEmpty());
    Finding warning = health.onAgent().findings().get(0);
    assertEquals(in("a").stream().map(SimulatedHealth::name).toList(), warning.members());
    assertEquals(
        "Run nodes with data directories in three zones. The leader then spreads the voters by itself.",
        warning.advice());
    grow("c");
    network.run(2_000);
    assertEquals(List.of(), health.onAgent().findings());
  }
}

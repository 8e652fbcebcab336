package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.MemberAddress;
import io.gossip.member.Problem;
import io.gossip.peer.Peer;
import io.gossip.protocol.ProtocolConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer restarts with its stored members and with other seeds. */
class ReplacedSeedsTest {
  private static final String SEED = "prod.example:7946";

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
  private final List<Boolean> settled = new ArrayList<>();
  private List<MemberAddress> ignored = List.of();

  @BeforeEach
  void startTwoClusters() {
    String test = sim.start("test").address().toString();
    sim.start("other", test);
    sim.start("mover", test);
    sim.start("prod");
    sim.runFor(10_000);
  }

  private void seedLeadsTo(String name) {
    sim.name(SEED, List.of(sim.peer(name).address()));
  }

  private void restart(String name, Consumer<Peer> prepare) {
    SimPeer process = sim.peer(name);
    process.seeds(List.of(SEED));
    process.create();
    prepare.accept(process.peer());
    process.peer().start(process.now(), process.effects());
  }

  private void restartWithNewSeed(String name) {
    restart(
        name,
        peer ->
            peer.seedsReplaced(
                (moved, addresses) -> {
                  settled.add(moved);
                  ignored = addresses;
                }));
  }

  private void move() {
    sim.crash("mover");
    sim.runFor(2_000);
    restartWithNewSeed("mover");
  }

  private void assertCluster(String... names) {
    for (String name : names) {
      Set<String> alive = new TreeSet<>();
      sim.peer(name).peer().forEachAlive((member, incarnation) -> alive.add(member));
      assertEquals(Set.of(names), alive, "the view of " + name);
    }
  }

  private List<String> problems() {
    return sim.peer("mover").peer().currentProblems(sim.now()).stream().map(Problem::code).toList();
  }

  private void assertMoved() {
    sim.runFor(120_000);
    assertCluster("test", "other");
    assertCluster("prod", "mover");
    assertNull(sim.peer("mover").member("test"));
    assertEquals(List.of(), problems());
    assertTrue(sim.peer("mover").peer().agreement(sim.now()).agreed());
    assertEquals(List.of(true), settled);
  }

  @ParameterizedTest
  @CsvSource({"true, 2000", "false, 0", "false, 2000", "false, 60000"})
  void itJoinsOnlyTheConfiguredCluster(boolean leaves, long downMillis) {
    seedLeadsTo("prod");
    if (leaves) {
      sim.leave("mover");
      sim.runFor(5_000);
    }
    sim.crash("mover");
    sim.runFor(downMillis);
    restartWithNewSeed("mover");
    assertMoved();
  }

  @Test
  void thePreviousClusterIsStillIgnoredAfterAnotherRestart() {
    seedLeadsTo("prod");
    move();
    sim.runFor(5_000);
    sim.crash("mover");
    restart("mover", peer -> peer.ignore(ignored));
    assertMoved();
  }

  @Test
  void aClusterThatHasNotNoticedTheRestartPassesNoStateOn() {
    seedLeadsTo("prod");
    sim.crash("mover");
    restartWithNewSeed("mover");
    sim.peer("test").state().setAll(Map.of("database", "1".repeat(5_000)), 5_000, missing -> {});
    assertMoved();
    assertNull(sim.peer("mover").state().get("test", "database"));
  }

  @Test
  void itWaitsForLateDns() {
    move();
    sim.runFor(10_000);
    seedLeadsTo("prod");
    assertMoved();
  }

  @Test
  void aLateNetworkDoesNotUseUpTheWait() {
    sim.partition(List.of("mover"));
    move();
    sim.runFor(100_000);
    sim.heal();
    sim.runFor(10_000);
    seedLeadsTo("prod");
    assertMoved();
  }

  @Test
  void twoPeersMoveTogether() {
    seedLeadsTo("prod");
    sim.crash("other");
    move();
    sim.runFor(5_000);
    restartWithNewSeed("other");
    sim.runFor(120_000);
    assertCluster("test");
    assertCluster("prod", "mover", "other");
    assertEquals(List.of(), problems());
  }

  @ParameterizedTest
  @ValueSource(strings = {"other", "mover"})
  void aNewSeedInTheSameClusterCausesNoWait(String seed) {
    seedLeadsTo(seed);
    move();
    sim.runFor(2_000);
    assertCluster("test", "other", "mover");
    assertEquals(1, settled.size());
    assertEquals(List.of(), ignored);
  }

  @Test
  void storedMembersReplaceDeadSeedsWhichThenMergeNothing() {
    seedLeadsTo("prod");
    sim.crash("prod");
    move();
    sim.runFor(25_000);
    assertCluster("test", "other", "mover");

    sim.restart("prod", false);
    sim.runFor(120_000);
    assertCluster("prod");
    assertEquals(List.of("previous-cluster"), problems());
    assertEquals(List.of(), settled);

    move();
    assertMoved();
  }

  @Test
  void theWarningEndsWhenASeedTurnsOutToBeAMember() {
    move();
    sim.runFor(25_000);
    assertTrue(problems().contains("previous-cluster"));
    seedLeadsTo("other");
    sim.runFor(60_000);
    assertEquals(List.of(), problems());
    assertEquals(List.of(false), settled);
  }

  @Test
  void aClusterFormsAgainIfAllItsMembersGetDeadSeeds() {
    List<String> all = List.of("test", "other", "mover");
    all.forEach(sim::crash);
    all.forEach(this::restartWithNewSeed);
    sim.runFor(40_000);
    assertCluster("test", "other", "mover");
  }
}

package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.member.internal.Problem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer restarts with its stored members and with other seeds. */
@LongSimulation
class ReplacedSeedsTest {
  private static final String SEED = "prod.example:7946";

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);

  @BeforeEach
  void startTwoClusters() {
    String test = sim.start("test").address().toString();
    sim.start("other", test);
    sim.start("mover", test);
    sim.start("prod-2", sim.start("prod").address().toString());
    sim.peer("test").state().set("flag", "true");
    sim.runFor(10_000);
  }

  private void seedLeadsTo(String... names) {
    sim.name(SEED, Stream.of(names).map(name -> sim.peer(name).address()).toList());
  }

  private void restartWithNewSeed(String name) {
    sim.peer(name).seeds(List.of(SEED));
    sim.restart(name, true);
  }

  private void stop(String name) {
    sim.leave(name);
    sim.runFor(5_000);
    sim.crash(name);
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
    assertMoved(List.of("left-behind"));
  }

  private void assertMoved(List<String> expectedProblems) {
    sim.runFor(120_000);
    assertCluster("test", "other");
    assertCluster("prod", "prod-2", "mover");
    assertNull(sim.peer("mover").member("test"));
    assertNull(sim.peer("mover").state().seen().get("test/flag"));
    assertNull(sim.peer("prod").state().get("test", "flag"));
    assertEquals(expectedProblems, problems());
    assertTrue(sim.peer("mover").peer().agreement(sim.now()).agreed());
  }

  private void assertStayed(long withinMillis, String... names) {
    sim.runFor(withinMillis);
    assertCluster(names);
    assertEquals("true", sim.peer("mover").state().get("test", "flag"));
    assertEquals(List.of(), problems());
  }

  private void followTheAdvice() {
    SimPeer mover = sim.peer("mover");
    String advice = mover.peer().currentProblems(sim.now()).get(0).advice();
    String address = advice.replaceAll(".*'gossip join (\\S+)'.*", "$1");
    mover.peer().join(mover.now(), MemberAddress.parse(address), mover.effects());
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
    sim.restart("mover", true);
    assertMoved(List.of());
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

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "5000, false", "5000, true"})
  void twoPeersMoveTogether(long gapMillis, boolean theyAreSeeds) {
    if (theyAreSeeds) {
      seedLeadsTo("mover", "other", "prod");
    } else {
      seedLeadsTo("prod");
    }
    sim.crash("other");
    move();
    sim.pause("prod", 500);
    sim.runFor(gapMillis);
    restartWithNewSeed("other");
    sim.runFor(120_000);
    assertCluster("test");
    assertCluster("prod", "prod-2", "mover", "other");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClusterWithTheSameMemberNamesIsAnotherCluster(boolean late) {
    SimPeer twin = sim.startTwin("test");
    sim.startTwin("other", twin.address().toString());
    twin.state().set("flag", "false");
    sim.runFor(1_000);
    sim.crash("test");
    sim.restart("test", true);
    sim.peer("test").state().set("flag", "1"); // This version is newer than the namesake's.
    sim.runFor(20_000);
    if (late) {
      move();
      sim.runFor(25_000);
    }
    sim.name(SEED, List.of(twin.address()));
    sim.runFor(60_000);
    assertNull(twin.member("mover"));

    move();
    sim.runFor(120_000);
    assertCluster("test", "other");
    assertEquals(twin.address(), sim.peer("mover").member("test").address());
    assertEquals("false", sim.peer("mover").state().seen().get("test/flag"));
    assertEquals(List.of(), sim.conflicts());
    assertEquals(List.of("left-behind"), problems());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void membersAtNewAddressesAreNotAnotherCluster(boolean oldHostsAreSilent) {
    sim.start("third", sim.peer("test").address().toString());
    sim.runFor(5_000);
    List.of("test", "mover", "other", "third").forEach(this::stop);
    List<String> relocated = List.of("other", "third");
    if (oldHostsAreSilent) {
      sim.partition(relocated);
    }
    relocated.forEach(name -> sim.peer(name).address(sim.freshAddress()));
    seedLeadsTo("other", "third");
    relocated.forEach(this::restartWithNewSeed);
    sim.runFor(5_000);
    restartWithNewSeed("mover");
    assertStayed(oldHostsAreSilent ? 4_000 : 1_000, "other", "third", "mover");
  }

  @Test
  void theNewClusterMayFindThePeerFirst() {
    move();
    SimPeer prod = sim.peer("prod");
    prod.peer().join(prod.now(), sim.peer("mover").address(), prod.effects());
    sim.runFor(20_000);
    seedLeadsTo("prod");
    assertMoved();
  }

  @Test
  void aPreviousClusterThatWasStoppedDuringTheMoveStaysApart() {
    seedLeadsTo("prod");
    List.of("test", "other").forEach(this::stop);
    move();
    sim.runFor(10_000);
    assertEquals(List.of(), problems());
    List.of("test", "other").forEach(name -> sim.restart(name, true));
    assertMoved();
  }

  @Test
  void theAdviceReunitesTheMembersThatWereLeftBehind() {
    seedLeadsTo("prod");
    move();
    assertMoved();
    followTheAdvice();
    assertStayed(10_000, "test", "other", "mover", "prod", "prod-2");
    sim.crash("mover");
    sim.restart("mover", true);
    assertStayed(60_000, "test", "other", "mover", "prod", "prod-2");
  }

  @Test
  void theWarningEndsWithThePreviousCluster() {
    seedLeadsTo("prod");
    move();
    assertMoved();
    List.of("test", "other").forEach(sim::crash);
    sim.runFor(21_000);
    assertEquals(List.of(), problems());
  }

  @ParameterizedTest
  @ValueSource(strings = {"other", "mover"})
  void aNewSeedInTheSameClusterCausesNoWait(String seed) {
    seedLeadsTo(seed);
    move();
    assertStayed(2_000, "test", "other", "mover");
  }

  @Test
  void aStoredFailureIsPublishedWhenThePeerStays() {
    sim.crash("test");
    sim.runFor(60_000);
    seedLeadsTo("other");
    move();
    sim.runFor(5_000);

    List<MemberEvent> events = sim.peer("mover").events();
    String run = events.get(events.size() - 1).run();
    assertEquals(
        List.of(MemberState.DEAD),
        events.stream()
            .filter(event -> event.run().equals(run) && event.member().name().equals("test"))
            .map(event -> event.member().state())
            .toList());
  }

  @Test
  void aLoneSeedIsNotAnotherCluster() {
    sim.start("new");
    seedLeadsTo("new");
    stop("mover");
    restartWithNewSeed("mover");
    assertStayed(2_000, "test", "other", "mover", "new");
  }

  @Test
  void aLoneSeedIsJoinedHoweverLateItStarts() {
    sim.start("new");
    sim.crash("new");
    seedLeadsTo("new");
    stop("mover");
    restartWithNewSeed("mover");
    sim.runFor(1_000);
    assertCluster("test", "other", "mover");
    sim.runFor(600_000);
    sim.restart("new", false);
    assertStayed(5_000, "test", "other", "mover", "new");
  }

  @Test
  void allMembersGetNewAddressesWhichAreTheNewSeeds() {
    List<String> names = List.of("mover", "other", "test");
    List<MemberAddress> addresses = Stream.generate(sim::freshAddress).limit(3).toList();
    sim.name(SEED, addresses);
    for (String name : names) {
      stop(name);
      sim.peer(name).address(addresses.get(names.indexOf(name)));
      restartWithNewSeed(name);
      sim.runFor(2_000);
      assertCluster("test", "other", "mover");
    }
    assertEquals(List.of(), problems());
  }

  @Test
  void oneCommonSeedKeepsTheStateOfADepartedMember() {
    List.of("test", "other", "mover").forEach(this::stop);
    seedLeadsTo("prod");
    sim.peer("mover").seeds(List.of(sim.peer("test").address().toString(), SEED));
    sim.restart("mover", true);
    assertStayed(60_000, "mover", "prod", "prod-2");
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 10_000, 100_000})
  void aResponseUnderTheLabelKeepsTheClusterTogether(long silentMillis) {
    seedLeadsTo("prod");
    stop("mover");
    sim.peer("mover").labeled(true);
    sim.partition(List.of("test", "other"));
    restartWithNewSeed("mover");
    if (silentMillis > 0) {
      sim.runFor(silentMillis);
    }
    sim.heal();
    assertStayed(silentMillis == 0 ? 2_000 : 20_000, "test", "other", "mover", "prod", "prod-2");
  }

  @Test
  void aPeerWithALabelDoesNotWaitForSeedsThatDoNotExistYet() {
    sim.start("prod-3");
    seedLeadsTo("prod", "prod-2", "prod-3");
    sim.partition(List.of("prod", "prod-2", "prod-3"));
    sim.peer("mover").labeled(true);
    move();
    sim.runFor(500);
    assertCluster("test", "other", "mover");
    assertEquals("", sim.peer("mover").peer().seeking());
  }

  @Test
  void aPeerHasMovedIfNoStoredMemberRespondsUnderItsLabel() {
    seedLeadsTo("prod");
    sim.peer("mover").labeled(true);
    sim.partition(List.of("test", "other"));
    move();
    assertMoved(List.of());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPeerThatHasJoinedNeitherClusterIsSeeking(boolean seedRefuses) {
    if (seedRefuses) {
      seedLeadsTo("prod");
      sim.crash("prod");
    }
    sim.partition(List.of("test", "other"));
    move();
    sim.runFor(20_000);
    assertTrue(sim.peer("mover").peer().seeking().contains(SEED));
    sim.heal();
    sim.runFor(9_500);
    assertCluster("test", "other", "mover");
    assertEquals("", sim.peer("mover").peer().seeking());
  }

  @Test
  void theFirstMemberOfAStoppedClusterDoesNotWait() {
    seedLeadsTo("mover", "other");
    List.of("test", "other").forEach(sim::crash);
    sim.crash("mover");
    restartWithNewSeed("mover");
    sim.runFor(500);
    assertEquals("", sim.peer("mover").peer().seeking());
  }

  @Test
  void aPeerThatIsStillAloneMovesHoweverLateTheSeedAnswers() {
    seedLeadsTo("prod");
    sim.crash("prod");
    sim.partition(List.of("test", "other"));
    move();
    sim.runFor(100_000);
    sim.partition(List.of("mover"), 5_000); // The seed rejoins its own cluster first.
    sim.restart("prod", true);
    sim.runFor(10_000);
    sim.heal();
    assertMoved();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherClusterThatAnswersAfterTheReturnIsLeftToTheOperator(boolean merge) {
    move();
    sim.runFor(25_000);
    seedLeadsTo("prod");
    sim.runFor(120_000);
    assertCluster("test", "other", "mover");
    assertCluster("prod", "prod-2");
    assertEquals(List.of("previous-cluster"), problems());

    if (merge) {
      followTheAdvice();
      assertStayed(10_000, "test", "other", "mover", "prod", "prod-2");
    } else {
      move();
      assertMoved();
    }
  }

  @Test
  void theWarningEndsWhenASeedTurnsOutToBeAMember() {
    move();
    sim.runFor(25_000);
    assertTrue(problems().contains("previous-cluster"));
    seedLeadsTo("other");
    assertStayed(60_000, "test", "other", "mover");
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

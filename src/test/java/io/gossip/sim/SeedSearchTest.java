package io.gossip.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a peer that has started knows whether it has a cluster, and how soon it finds a seed. */
class SeedSearchTest {
  private static final String NAME = "seed.example:7946";

  private final Simulation sim = new Simulation(1, ProtocolConfig.lan(), Conditions.LAN);
  private final MemberAddress seed = sim.start("seed").address();

  private String seekingAfter(long millis) {
    sim.runFor(millis);
    return sim.peer("new").peer().seeking();
  }

  @Test
  void aPeerWithoutSeedsDoesNotSearch() {
    assertEquals("", sim.start("new").peer().seeking());
  }

  @Test
  void seedsThatRefuseOrAreThePeerItselfEndTheSearchForGood() {
    sim.crash("seed");
    sim.name(NAME, List.of(seed, sim.start("new", NAME).address()));
    assertEquals("", seekingAfter(50));
    sim.name(NAME, List.of());
    assertEquals("", seekingAfter(5_000));
  }

  @Test
  void oneUnresolvedSeedKeepsTheSearchOpen() {
    sim.crash("seed");
    sim.start("new", seed.toString(), NAME);
    assertEquals(
        "this peer is trying to join through seed " + NAME + " (name not resolved)",
        seekingAfter(25_000));
  }

  @Test
  void aJoinEndsTheSearchAlthoughAnotherSeedIsUnresolved() {
    sim.start("new", seed.toString(), NAME);
    assertEquals("", seekingAfter(100));
  }

  private void startTwoBehindACut(int silentSeeds) {
    List<MemberAddress> all = new ArrayList<>(List.of(seed));
    for (int i = 1; i < silentSeeds; i++) {
      all.add(sim.start("old-" + i, seed.toString()).address());
    }
    sim.peer("seed").state().set("flag", "true");
    sim.runFor(5_000);
    all.add(sim.start("new", NAME).address());
    all.add(sim.start("also-new", NAME).address());
    sim.name(NAME, all);
    sim.partition(List.of("new", "also-new"));
  }

  @Test
  void silentSeedsThatOutnumberTheMembersKeepTheSearchOpenForThirtySeconds() {
    startTwoBehindACut(2);
    assertTrue(seekingAfter(29_900).contains("no response"));
    assertTrue(sim.peer("new").peer().knows("also-new"));
    assertEquals("", seekingAfter(3_200));
  }

  @Test
  void twoNewMembersSeekUntilTheyHaveTheStateOfTheirCluster() {
    startTwoBehindACut(3);
    sim.runFor(20_000);
    sim.heal();
    long limit = sim.now() + 2_000;
    while (!seekingAfter(1).isEmpty()) {
      assertTrue(sim.now() < limit);
    }
    assertEquals("true", sim.peer("new").state().get("seed", "flag"));
  }

  @Test
  void aSeedThatStillListsThePreviousRunIsJoined() {
    List<String> names = List.of("new", "also-new");
    names.forEach(name -> sim.start(name, NAME));
    sim.name(NAME, sim.peers().stream().map(SimPeer::address).toList());
    sim.runFor(10_000);
    sim.pause("seed", 200); // The other two meet first.
    names.forEach(sim::crash);
    names.forEach(name -> sim.restart(name, false));
    sim.runFor(250);
    names.forEach(name -> assertTrue(sim.peer(name).peer().knows("seed"), name));
  }

  @Test
  void seedsWhoseHostsAreGoneDoNotDelayARestart() {
    sim.start("new", seed.toString(), NAME, "gone.example:7946", "lost.example:7946");
    sim.runFor(40_000);
    sim.leave("new");
    sim.runFor(2_000);
    sim.crash("new");
    sim.restart("new", true);
    assertEquals("", seekingAfter(100));
  }

  @Test
  void staleSeedsDoNotDelayAMemberThatMeetsOneWhoseWaitIsOver() {
    String[] seeds = {seed.toString(), NAME, "gone.example:7946", "lost.example:7946"};
    sim.start("new", seeds);
    assertEquals("", seekingAfter(100));
  }

  @Test
  void aMemberThatIsWaitingPassesTheEndOfItsWaitOn() {
    startTwoBehindACut(3);
    sim.runFor(20_000);
    SimPeer late = sim.start("late", NAME);
    sim.partition(List.of("late"));
    sim.runFor(9_000);
    assertTrue(late.peer().seeking().contains("no response"));
    sim.runFor(5_000);
    assertEquals("", late.peer().seeking());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewcomerWaitsBesideAMinorityButNotAfterCrashes(boolean crashes) {
    List<String> others = List.of("old-1", "old-2");
    others.forEach(name -> sim.start(name, seed.toString()));
    sim.runFor(40_000);
    if (crashes) {
      others.forEach(sim::crash);
      sim.runFor(5_000);
    }
    sim.partition(others);
    sim.runFor(12_000);
    sim.name(NAME, sim.peers().stream().map(SimPeer::address).toList());
    sim.start("new", NAME);
    assertEquals(crashes, seekingAfter(3_000).isEmpty());
    assertEquals(crashes, seekingAfter(12_000).isEmpty());
  }

  @Test
  void twoMembersThatRestartBehindACutWaitForTheirOtherStoredMembers() {
    startTwoBehindACut(2);
    sim.heal();
    sim.runFor(10_000);
    List<String> names = List.of("new", "also-new");
    names.forEach(sim::crash);
    sim.partition(names);
    names.forEach(name -> sim.restart(name, true));
    assertTrue(seekingAfter(20_000).contains("no response"));
    assertTrue(sim.peer("new").peer().knows("also-new"));
  }

  @Test
  void oneDeadSeedOfThreeDelaysNobody() {
    startTwoBehindACut(1);
    assertEquals("", seekingAfter(100));
  }

  @ParameterizedTest
  @ValueSource(longs = {2_500, 12_000, 28_000, 400_000})
  void aHangingAttemptDoesNotDelayTheJoin(long outageMillis) {
    sim.start("new", seed.toString());
    sim.partition(List.of("new"));
    assertEquals(
        "this peer is trying to join through seed " + seed + " (no response)",
        seekingAfter(outageMillis));
    sim.heal();
    assertEquals("", seekingAfter(1_100));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSeedThatReturnsAtAnotherAddressIsFoundInAboutOneSecond(boolean leaves) {
    sim.name(NAME, List.of(seed));
    sim.start("member", NAME);
    sim.runFor(400_000);
    if (leaves) {
      sim.leave("seed");
      sim.runFor(2_000);
    }
    sim.crash("seed");
    sim.name(NAME, List.of());
    sim.runFor(100_000);
    SimPeer restarted = sim.start("new");
    sim.name(NAME, List.of(restarted.address()));
    sim.runFor(1_600);
    assertTrue(restarted.peer().knows("member"));
  }
}

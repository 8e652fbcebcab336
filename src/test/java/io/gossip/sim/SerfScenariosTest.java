package io.gossip.sim;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.LEAVING;
import static io.gossip.member.MemberState.LEFT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Signature;
import io.gossip.core.message.UserMessage;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.QueryFilter;
import io.gossip.core.message.serf.QueryResponse;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.serf.KeyOperation;
import io.gossip.core.serf.KeyOutcome;
import io.gossip.core.serf.Question;
import io.gossip.core.wire.SerfCodec;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Serf's rules in whole groups of real peers. */
@LongSimulation
class SerfScenariosTest {
  private static final long SECOND = 1_000;
  private static final Conditions LOSSY = Conditions.uniform(0, 20, 0.05, 0.02);

  private static Simulation group(long seed, int peers, Conditions conditions) {
    return SimFixture.converged(seed, ProtocolConfig.lan(), conditions, peers, 60 * SECOND);
  }

  private static void event(Simulation sim, String from, String name, String payload) {
    SimPeer peer = sim.peer(from);
    peer.input(
        () ->
            peer.peer()
                .serf()
                .event(sim.now(), name, Bytes.ofText(payload), false, _ -> {}, peer.effects()));
  }

  private static long ask(Simulation sim, String from, List<QueryFilter> filters) {
    SimPeer peer = sim.peer(from);
    Question question = new Question("who", Bytes.EMPTY, filters, true, 0, 0);
    return peer.peer().serf().ask(sim.now(), question, peer.effects());
  }

  @TestFactory
  Stream<DynamicTest> anEventReachesEverybodyExactlyOnceDespiteLoss() {
    return LongStream.rangeClosed(1, 10)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      Simulation sim = group(seed, 20, LOSSY);
                      event(sim, "peer-4", "deploy", "v2");
                      event(sim, "peer-9", "deploy", "v3");
                      sim.runFor(40 * SECOND);
                      for (SimPeer peer : sim.peers()) {
                        List<String> payloads =
                            peer.heard().stream().map(e -> e.payload().text()).sorted().toList();
                        assertEquals(List.of("v2", "v3"), payloads, peer.name());
                      }
                    }));
  }

  @TestFactory
  Stream<DynamicTest> aNewcomerIsToldOfNoOldEventAndOfEachNewOneOnce() {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      Simulation sim = group(seed, 5, LOSSY);
                      for (int i = 0; i < 5; i++) {
                        event(sim, "peer-" + i, "deploy", "old " + i);
                      }
                      sim.runFor(5 * SECOND);
                      String seedOfAll = sim.peer("peer-0").address().toString();
                      // Two that come at once may meet each other before they meet the group.
                      SimPeer first = sim.start("late-1", seedOfAll);
                      SimPeer second = sim.start("late-2", first.address().toString(), seedOfAll);
                      assertTrue(sim.runUntilAgreed(60 * SECOND) >= 0);
                      event(sim, "peer-1", "deploy", "new");
                      sim.runFor(120 * SECOND);
                      assertEquals(List.of("new"), payloads(first));
                      assertEquals(List.of("new"), payloads(second));
                    }));
  }

  @Test
  void aSilentSeedDelaysTheFirstEventByAboutTwoSeconds() {
    Simulation sim = group(1, 2, Conditions.LAN);
    String silent = sim.start("silent").address().toString();
    SimPeer late = sim.start("late", silent, sim.peer("peer-0").address().toString());
    sim.partition(List.of("silent"));
    sim.runFor(100);
    event(sim, "peer-1", "deploy", "new");
    sim.runFor(2_100);
    assertEquals(List.of("new"), payloads(late));
  }

  /** Or a new key would be used as soon as the one who asks has it. */
  @Test
  void aChangeOfKeysThatIsAskedForDuringTheJoinWaitsForAllOthers() {
    Simulation sim = group(3, 4, Conditions.LAN);
    SimPeer late = sim.start("late", sim.peer("peer-0").address().toString());
    List<KeyOutcome> outcomes = new ArrayList<>();
    late.peer()
        .serf()
        .keys(sim.now(), KeyOperation.LIST, Bytes.EMPTY, outcomes::add, late.effects());
    sim.runFor(20 * SECOND);
    assertEquals(1, outcomes.size());
    assertEquals(5, outcomes.get(0).members());
    assertEquals(5, outcomes.get(0).errors().size(), "all have answered that they have no keys");
  }

  @Test
  void whatSomeKnowOfAMemberIsAskedOfThoseAlone() {
    Simulation sim = group(3, 10, Conditions.LAN);
    SimPeer peer = sim.peer("peer-1");
    List<MemberAddress> some = List.of(sim.peer("peer-4").address(), sim.peer("peer-7").address());
    long asked = peer.peer().serf().askWhy(sim.now(), "peer-2", some, 2_000, peer.effects());
    sim.runFor(5 * SECOND);
    assertEquals(Set.of("peer-4", "peer-7"), peer.answers(asked).keySet());
  }

  /** The answer is longer than the question: it would be a way to flood somebody else. */
  @Test
  void onlyMembersAreToldWhatIsKnownOfAnother() {
    Simulation sim = group(3, 3, Conditions.LAN);
    List<MemberAddress> answered = new ArrayList<>();
    SerfCodec codec = new SerfCodec();
    sim.watch(
        new Observer() {
          @Override
          public void sent(long now, SimPeer peer, MemberAddress to, List<Encoded> parts) {
            for (Encoded part : parts) {
              if (part.message() instanceof UserMessage user
                  && codec.decode(user.payload()).orElse(null) instanceof QueryResponse) {
                answered.add(to);
              }
            }
          }
        });
    MemberAddress member = sim.peer("peer-2").address();
    sim.inject("peer-1", askingWhy(1, MemberAddress.parse("10.9.9.9:7946")));
    sim.inject("peer-1", askingWhy(2, member));
    sim.runFor(SECOND);
    assertEquals(List.of(member), answered);
  }

  private static Bytes askingWhy(long id, MemberAddress source) {
    Query query =
        new Query(
            9,
            id,
            source,
            "peer-2",
            List.of(),
            Query.NO_BROADCAST,
            0,
            2_000_000_000L,
            "_serf_gossip_why",
            Bytes.ofText("peer-0"),
            Signature.NONE);
    return new SerfCodec().encode(query);
  }

  private static List<String> payloads(SimPeer peer) {
    return peer.heard().stream().map(event -> event.payload().text()).sorted().toList();
  }

  @TestFactory
  Stream<DynamicTest> whatIsSentBeforeTheFirstJoinReachesEverybodyOnce() {
    return LongStream.rangeClosed(1, 10)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      Simulation sim = group(seed, 5, Conditions.LAN);
                      for (int i = 0; i < 20; i++) {
                        event(sim, "peer-1", "deploy", "old " + i);
                      }
                      sim.runFor(30 * SECOND);
                      SimPeer late = sim.start("late", sim.peer("peer-0").address().toString());
                      event(sim, "late", "hello", "all");
                      long asked = ask(sim, "late", List.of());
                      sim.runFor(30 * SECOND);
                      assertEquals(List.of("all"), payloads(late));
                      assertEquals(6, late.answers(asked).size());
                      for (SimPeer peer : sim.peers()) {
                        long heard = payloads(peer).stream().filter("all"::equals).count();
                        assertEquals(1, heard, peer.name());
                      }
                    }));
  }

  @Test
  void aPeerWithoutSeedsIsItsOwnGroupAndAsksAtOnce() {
    Simulation sim = new Simulation(2, ProtocolConfig.lan(), Conditions.LAN);
    SimPeer alone = sim.start("alone");
    long asked = ask(sim, "alone", List.of());
    assertEquals(1, alone.answers(asked).size());
  }

  @TestFactory
  Stream<DynamicTest> eventsOfBothSidesOfAPartitionReachEverybodyAfterIt() {
    return LongStream.rangeClosed(1, 20)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      Simulation sim = group(seed, 7, Conditions.LAN);
                      List<String> few = List.of("peer-4", "peer-5", "peer-6");
                      sim.runFor(90 * SECOND);
                      sim.partition(few);
                      // Short enough that some sides notice nothing, or long enough that all do.
                      sim.runFor((seed % 4) * 15 * SECOND + 2 * SECOND);
                      event(sim, "peer-1", "deploy", "here");
                      event(sim, "peer-5", "deploy", "there");
                      sim.runFor(5 * SECOND);
                      sim.heal();
                      sim.runFor(60 * SECOND);
                      for (SimPeer peer : sim.peers()) {
                        assertEquals(List.of("here", "there"), payloads(peer), peer.name());
                      }
                    }));
  }

  @Test
  void aQueryIsAnsweredByAllThatPassItsFilters() {
    Simulation sim = group(5, 12, Conditions.LAN);
    long everybody = ask(sim, "peer-2", List.of());
    long some =
        ask(sim, "peer-2", List.of(new QueryFilter.Nodes(List.of("peer-3", "peer-7", "nobody"))));
    sim.runFor(10 * SECOND);
    assertEquals(12, sim.peer("peer-2").answers(everybody).size());
    assertEquals(Map.of("peer-3", "peer-3", "peer-7", "peer-7"), sim.peer("peer-2").answers(some));
  }

  @Test
  void aKeyOperationEndsWithTheLastAnswer() {
    Simulation sim = group(6, 5, Conditions.LAN);
    SimPeer operator = sim.peer("peer-1");
    List<KeyOutcome> ended = new ArrayList<>();
    operator
        .peer()
        .serf()
        .keys(sim.now(), KeyOperation.LIST, Bytes.EMPTY, ended::add, operator.effects());
    sim.runFor(SECOND);
    assertEquals(1, ended.size());
    assertEquals(5, ended.get(0).errors().size(), "nobody encrypts here, and each says so");
    sim.runFor(10 * SECOND);
    assertEquals(1, ended.size(), "the end of the query is no second end");
  }

  @Test
  void aMemberIsLeavingBeforeItHasLeft() {
    Simulation sim = group(7, 8, Conditions.LAN);
    sim.leave("peer-5");
    sim.runFor(350);
    assertEquals(LEAVING, sim.peer("peer-1").stateOf("peer-5"));
    sim.runFor(650);
    for (SimPeer peer : sim.peers()) {
      if (!peer.name().equals("peer-5")) {
        assertEquals(LEFT, peer.stateOf("peer-5"), peer.name());
      }
    }
  }

  @Test
  void aFailedMemberThatIsForcedToLeaveIsLeftEverywhereAndCanComeBack() {
    Simulation sim = group(9, 8, Conditions.LAN);
    sim.crash("peer-5");
    sim.runFor(40 * SECOND);
    SimPeer operator = sim.peer("peer-2");
    operator.peer().serf().forceLeave(sim.now(), "peer-5", false, operator.effects());
    sim.runFor(3 * SECOND);
    for (SimPeer peer : sim.peers()) {
      if (peer.running()) {
        assertEquals(LEFT, peer.stateOf("peer-5"), peer.name());
        assertTrue(
            peer.events().stream().anyMatch(e -> e.type() == MemberEventType.LEAVE), peer.name());
      }
    }
    sim.restart("peer-5", true);
    assertTrue(sim.runUntilAgreed(30 * SECOND) >= 0);
    assertEquals(ALIVE, sim.peer("peer-1").stateOf("peer-5"));
  }

  @Test
  void aPrunedMemberIsForgottenEverywhere() {
    Simulation sim = group(11, 8, Conditions.LAN);
    sim.crash("peer-5");
    sim.runFor(40 * SECOND);
    SimPeer operator = sim.peer("peer-2");
    operator.peer().serf().forceLeave(sim.now(), "peer-5", true, operator.effects());
    sim.runFor(3 * SECOND);
    for (SimPeer peer : sim.peers()) {
      if (peer.running()) {
        assertEquals(null, peer.stateOf("peer-5"), peer.name());
      }
    }
  }

  @Test
  void aLiveMemberObjectsToBeingForcedOut() {
    Simulation sim = group(13, 8, Conditions.LAN);
    SimPeer operator = sim.peer("peer-2");
    operator.peer().serf().forceLeave(sim.now(), "peer-5", false, operator.effects());
    sim.runFor(10 * SECOND);
    assertTrue(sim.agreed());
    for (SimPeer peer : sim.peers()) {
      assertEquals(ALIVE, peer.stateOf("peer-5"), peer.name());
    }
  }

  @TestFactory
  Stream<DynamicTest> ofTwoPeersWithOneNameTheSecondLosesTheVote() {
    return LongStream.rangeClosed(1, 5)
        .mapToObj(
            seed ->
                DynamicTest.dynamicTest(
                    "seed " + seed,
                    () -> {
                      Simulation sim = group(seed, 6, Conditions.LAN);
                      SimPeer twin =
                          sim.startTwin("peer-2", sim.peer("peer-0").address().toString());
                      sim.runFor(65 * SECOND);
                      assertTrue(twin.hasLostItsName());
                      assertFalse(sim.peer("peer-2").hasLostItsName());
                    }));
  }

  @Test
  void aPeerThatMovedIsNotVotedOut() {
    Simulation sim = group(17, 6, Conditions.LAN);
    sim.crash("peer-2");
    sim.restartElsewhere("peer-2", true);
    assertTrue(sim.runUntilAgreed(30 * SECOND) >= 0);
    assertFalse(sim.peer("peer-2").hasLostItsName());
  }

  @Test
  void membersKnowHowFarApartTheyAre() {
    Simulation sim = new Simulation(19, ProtocolConfig.lan(), Conditions.uniform(10, 10, 0, 0));
    sim.startGroup(6);
    sim.runFor(180 * SECOND);
    double rtt = sim.peer("peer-1").peer().serf().rttSeconds("peer-3", "peer-4").orElse(-1);
    assertEquals(0.020, rtt, 0.006);
  }

  /** The others pass over a query that is more than 512 queries old. */
  @Test
  void whoJoinsAfterManyQueriesIsAnsweredByAll() {
    Simulation sim = group(3, 5, Conditions.LAN);
    for (int i = 0; i < 600; i++) {
      ask(sim, "peer-0", List.of());
      sim.runFor(100);
    }
    sim.runFor(120 * SECOND); // until no query is gossiped any more
    sim.start("late", sim.peer("peer-0").address().toString());
    sim.runFor(30 * SECOND);
    long asked = ask(sim, "late", List.of());
    sim.runFor(10 * SECOND);
    assertEquals(6, sim.peer("late").answers(asked).size());
  }
}

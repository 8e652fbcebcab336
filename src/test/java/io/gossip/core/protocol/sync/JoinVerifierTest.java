package io.gossip.core.protocol.sync;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.OWN;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.core.protocol.MemberLists.memberList;
import static io.gossip.core.protocol.MemberLists.peerNode;
import static io.gossip.member.MemberState.ALIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.PushPull;
import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.NotListed;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which responses count as a refusal of this peer, and when a seed is asked again. */
class JoinVerifierTest {
  private static final long JOINED = 1_000_000;
  private static final PushPull OMITTED = memberList(peerNode("other", address(99)));
  private static final PushPull LISTED = memberList(peerNode("self", OWN));
  private static final PushPull ELSEWHERE = memberList(peerNode("self", address(98)));
  private static final MemberAddress NO_SEED = address(50);

  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final JoinVerifier verifier = peer.rules.pushPulls().joinVerifier();

  @BeforeEach
  void resolveSeeds() {
    peer.add("serf", FIRST, ALIVE, 1, Bytes.EMPTY);
    peer.ours("peer", 2);
    verifier.resolved("seeds", List.of(FIRST, SECOND, address(3)));
  }

  private void join(MemberAddress seed, PushPull response) {
    verifier.joined(JOINED, response, seed, !seed.equals(SECOND), out);
  }

  private void respond(MemberAddress from, PushPull response, long... millisAfterJoin) {
    for (long millis : millisAfterJoin) {
      verifier.told(JOINED + millis, response, from, out);
    }
  }

  private boolean refusedAfter(long millis) {
    verifier.settle(JOINED + millis);
    return peer.core.self().refused();
  }

  private List<Long> pauses() {
    return out.wakeups.stream().map(RecordedEffects.Delay::millis).toList();
  }

  private void assertReported(long sinceJoin, String... names) {
    assertEquals(
        Optional.of(new NotListed(JOINED + sinceJoin, List.of(names))), verifier.notListed());
  }

  @Test
  void aForeignSeedIsAwaitedUntilItListsThisPeer() {
    join(FIRST, OMITTED);
    assertEquals(List.of("serf"), verifier.awaited());
    assertFalse(refusedAfter(0), "the response to a join predates it");
    respond(FIRST, OMITTED, 10);
    assertTrue(refusedAfter(10));
    respond(SECOND, LISTED, 20);
    assertTrue(refusedAfter(20), "only the seed can clear its refusal");
    respond(FIRST, LISTED, 30);
    assertFalse(refusedAfter(30));
    assertEquals(List.of(), verifier.awaited());
    assertFalse(verifier.needsForeignSeed());
  }

  @Test
  void aForeignSeedIsNeededAfterJoiningOnlyPeers() {
    assertFalse(verifier.needsForeignSeed());
    join(SECOND, OMITTED);
    respond(SECOND, OMITTED, 10);
    assertTrue(verifier.needsForeignSeed());
    respond(SECOND, LISTED, 20);
    assertTrue(verifier.needsForeignSeed());
    join(FIRST, OMITTED);
    assertFalse(verifier.needsForeignSeed());
    join(FIRST, LISTED);
    assertFalse(verifier.needsForeignSeed());
    assertEquals(List.of(), verifier.awaited());
  }

  @Test
  void noCheckFollowsAJoinOfAPeerANonSeedOrAnEmptyCluster() {
    join(SECOND, OMITTED);
    join(NO_SEED, OMITTED);
    join(FIRST, memberList());
    assertEquals(List.of(), pauses());
    assertEquals(List.of(), verifier.awaited());
  }

  @Test
  void onceAForeignSeedListsThisPeerAnotherMustOmitItTwice() {
    join(address(3), LISTED);
    join(FIRST, OMITTED);
    respond(FIRST, OMITTED, 10);
    assertEquals(List.of(), verifier.awaited());
    assertFalse(refusedAfter(10));
    respond(FIRST, OMITTED, 20);
    assertEquals(List.of("serf"), verifier.awaited());
  }

  @Test
  void aPeerSeedIsAwaitedAfterTwoOmissionsUnlessItListsAnOldAddress() {
    join(SECOND, OMITTED);
    respond(SECOND, OMITTED, 10);
    assertEquals(List.of(), verifier.awaited());
    respond(SECOND, OMITTED, 20);
    assertEquals(List.of("peer"), verifier.awaited());
    respond(SECOND, ELSEWHERE, 30);
    assertEquals(List.of(), verifier.awaited());
  }

  @ParameterizedTest
  @CsvSource({"4999, true", "5000, false"})
  void readinessWaitsOnlyForSeedsOfTheFirstFiveSeconds(long millis, boolean awaited) {
    join(SECOND, OMITTED);
    respond(FIRST, OMITTED, millis);
    assertEquals(awaited ? List.of("serf") : List.of(), verifier.awaited());
  }

  @Test
  void checksBackOffAndOneFallsOnTheTenthSecond() {
    join(FIRST, OMITTED);
    long millis = 0;
    for (int i = 0; i < 13; i++) {
      millis += pauses().get(i);
      assertEquals(1, verifier.due(JOINED + millis, out).size());
      respond(FIRST, OMITTED, millis);
    }
    assertEquals(
        List.of(
            0L, 50L, 50L, 100L, 200L, 400L, 800L, 1_600L, 3_200L, 3_600L, 10_000L, 20_000L, 30_000L,
            30_000L),
        pauses());
  }

  @ParameterizedTest
  @CsvSource({"999, false, false", "1000, false, true", "1000, true, false"})
  void theStateIsResentAfterASecondUnlessTheNameIsInUse(
      long millis, boolean inUse, boolean resend) {
    join(FIRST, OMITTED);
    assertEquals(List.of(new JoinVerifier.Check(FIRST, false)), verifier.due(JOINED, out));
    respond(FIRST, inUse ? ELSEWHERE : OMITTED, 0);
    assertEquals(
        List.of(new JoinVerifier.Check(FIRST, resend)), verifier.due(JOINED + millis, out));
  }

  @Test
  void aSeedHasOneTimerWhichIsSetAgainIfItFiresEarly() {
    join(SECOND, OMITTED);
    respond(FIRST, OMITTED, 0, 0, 10);
    assertEquals(List.of(), verifier.due(JOINED + 48, out));
    assertEquals(1, verifier.due(JOINED + 50, out).size());
    assertEquals(List.of(), verifier.due(JOINED + 51, out));
    assertEquals(List.of(50L, 2L), pauses());
  }

  @Test
  void aSilentSeedIsNoLongerAwaited() {
    join(FIRST, OMITTED);
    verifier.failed(JOINED, NO_SEED, out);
    assertEquals(List.of("serf"), verifier.awaited());
    verifier.failed(JOINED, FIRST, out);
    assertEquals(List.of(), verifier.awaited());
  }

  @Test
  void silenceDoesNotClearALastingRefusal() {
    join(FIRST, OMITTED);
    respond(FIRST, OMITTED, 0, 10_000);
    assertEquals(1, verifier.due(JOINED + 20_000, out).size());
    out.clear();
    verifier.failed(JOINED + 21_000, FIRST, out);
    assertReported(0, "serf");
    assertEquals(List.of(21_000L), pauses());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 50})
  void aRefusalTakesTenSecondsAndExpiresAfterTwoMinutes(int member) {
    join(SECOND, OMITTED);
    respond(address(member), OMITTED, 5_000, 14_999);
    assertFalse(refusedAfter(14_999));
    respond(address(member), OMITTED, 15_000);
    assertTrue(refusedAfter(135_000));
    assertFalse(refusedAfter(135_001));
    assertEquals(Optional.empty(), verifier.notListed());
    respond(address(51), OMITTED, 140_000, 150_000);
    assertReported(140_000, "10.0.0.51:7946");
  }

  @Test
  void omissionsByOtherMembersCountFromTheFifthSecondUntilAnyListsThisPeer() {
    join(SECOND, OMITTED);
    respond(NO_SEED, OMITTED, 4_999, 5_000, 15_000);
    assertReported(5_000, "10.0.0.50:7946");
    respond(SECOND, LISTED, 16_000);
    assertEquals(Optional.empty(), verifier.notListed());
    respond(address(51), OMITTED, 20_000, 30_000);
    assertReported(20_000, "10.0.0.51:7946");
  }

  @Test
  void onlyAListingFromTheFifthSecondOnConfirmsTheJoin() {
    join(SECOND, OMITTED);
    respond(NO_SEED, LISTED, 4_999);
    assertFalse(verifier.unsure(JOINED + 4_999));
    assertTrue(verifier.unsure(JOINED + 5_000));
    respond(NO_SEED, LISTED, 5_000);
    assertFalse(verifier.unsure(JOINED + 5_000));
  }

  @Test
  void theLatestEightOmittingMembersAreReported() {
    join(SECOND, OMITTED);
    for (int i = 1; i <= 9; i++) {
      respond(peer.ours("m" + i, 10 + i).address(), OMITTED, i * 5_000L);
    }
    assertReported(5_000, "m2", "m3", "m4", "m5", "m6", "m7", "m8", "m9");
  }

  @Test
  void atMostEightSeedsAreAwaited() {
    List<MemberAddress> seeds = IntStream.range(10, 19).mapToObj(i -> address(i)).toList();
    verifier.resolved("many", seeds);
    seeds.forEach(seed -> join(seed, OMITTED));
    assertEquals(8, verifier.awaited().size());
  }

  @Test
  void anAddressIsForgottenWhenItsSeedResolvesElsewhereButNotWhenTheLookupFails() {
    join(FIRST, OMITTED);
    join(address(3), OMITTED);
    verifier.resolved("seeds", List.of());
    assertEquals(List.of("serf", "10.0.0.3:7946"), verifier.awaited());
    verifier.resolved("seeds", List.of(FIRST));
    assertEquals(List.of("serf"), verifier.awaited());
  }

  @Test
  void aClockStepKeepsTheAgeOfTheJoin() {
    join(SECOND, OMITTED);
    verifier.clockSet(600_000);
    assertFalse(verifier.unsure(JOINED + 604_999));
    assertTrue(verifier.unsure(JOINED + 605_000));
  }

  @Test
  void aClockStepKeepsTheAgeOfARefusal() {
    join(SECOND, OMITTED);
    respond(FIRST, OMITTED, 5_000, 15_000);
    verifier.clockSet(600_000);
    assertReported(605_000, "serf");
    assertTrue(refusedAfter(735_000));
  }

  @Test
  void aRestartForgetsEarlierResponses() {
    join(FIRST, OMITTED);
    respond(FIRST, OMITTED, 5_000, 15_000);
    verifier.restart();
    assertEquals(Optional.empty(), verifier.notListed());
    join(SECOND, OMITTED);
    respond(NO_SEED, OMITTED, 20_000, 30_000);
    assertReported(20_000, "10.0.0.50:7946");
  }
}

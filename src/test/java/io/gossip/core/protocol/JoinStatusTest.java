package io.gossip.core.protocol;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.OWN;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.core.protocol.MemberLists.foreignNode;
import static io.gossip.core.protocol.MemberLists.memberList;
import static io.gossip.core.protocol.MemberLists.peerNode;
import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.member.Bytes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a peer reports about the progress of its join. */
class JoinStatusTest {
  private static final PushPull OMITTED = memberList(foreignNode("serf", FIRST, NodeState.ALIVE));

  private final SwimDriver driver = new SwimDriver();
  private final Swim swim = driver.swim;
  private final RecordedEffects out = driver.out;

  private void joinSeed() {
    driver.start();
    swim.resolved(driver.now, "seed", List.of(FIRST), out);
    driver.respond(OMITTED); // The name is free.
    driver.respond(OMITTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"listed", "error", "timeout"})
  void aForeignSeedIsAwaitedUntilItsCheckEnds(String outcome) {
    joinSeed();
    driver.fire(Wakeup.ListingDue.class);
    assertEquals(PushPull.about("self"), driver.lastStream().request());
    assertEquals(List.of("serf"), swim.awaitedSeeds());
    switch (outcome) {
      case "listed" -> driver.respond(memberList(peerNode("self", OWN)));
      case "error" -> driver.respond(new ErrorReply("busy"));
      default ->
          swim.streamFailed(
              driver.now, driver.lastStream().token(), StreamFailure.TIMEOUT, "", out);
    }
    assertEquals(List.of(), swim.awaitedSeeds());
  }

  @Test
  void aRefusingSeedIsSentTheFullStateAndReportedUntilTheRefusalExpires() {
    long joined = driver.now;
    joinSeed();
    for (int i = 0; i < 10; i++) {
      assertEquals(Optional.empty(), swim.notListed());
      driver.fire(Wakeup.ListingDue.class);
      driver.respond(OMITTED);
    }
    assertEquals(2, ((PushPull) driver.lastStream().request()).nodes().size());
    assertEquals(Optional.of(new NotListed(joined, List.of("serf"))), swim.notListed());
    swim.settle(driver.now + 120_001, out);
    assertEquals(Optional.empty(), swim.notListed());
  }

  @Test
  void aForeignSeedThatIsKnownOnlyThroughAPeerIsJoinedDirectly() {
    driver.start();
    swim.join(SECOND, out);
    driver.respond(
        memberList(
            peerNode("peer", SECOND),
            foreignNode("serf", FIRST, NodeState.ALIVE),
            foreignNode("other", address(3), NodeState.ALIVE)));
    out.clear();
    swim.resolved(driver.now, "seed", List.of(SECOND, FIRST, address(3)), out);
    assertEquals(List.of(FIRST), out.streams.stream().map(RecordedEffects.Stream::to).toList());
  }

  @Test
  void aRejoinStartsOver() {
    joinSeed();
    assertTrue(swim.settled());
    assertFalse(swim.door().seeking());
    swim.leave(driver.now, out);
    swim.rejoin(driver.now, out);
    assertFalse(swim.settled());
    assertTrue(swim.door().seeking());
    assertEquals(List.of(), swim.awaitedSeeds());
  }

  @Test
  void anInboundJoinSettlesThePeer() {
    driver.start();
    assertFalse(swim.settled());
    swim.streamReceived(
        driver.now, 1, FIRST, new PushPull(true, OMITTED.nodes(), Bytes.EMPTY), out);
    assertTrue(swim.settled());
  }

  @Test
  void aPeerThatIsItsOnlySeedSeeksNoCluster() {
    driver.start();
    swim.resolved(driver.now, "seed", List.of(OWN), out);
    assertTrue(swim.settled());
    assertFalse(swim.door().seeking());
    swim.resolved(driver.now, "seed", List.of(), out);
    assertFalse(swim.settled());
    assertTrue(swim.door().seeking());
  }

  @Test
  void aStoredMemberIsPingedAndEventuallyListedAsFailed() {
    swim.remember(
        new MemberRecord("lost", SECOND, Bytes.EMPTY, Fixture.PLAIN, 3, ALIVE, 0, Double.NaN, 0));
    driver.start();
    driver.fire(Wakeup.RejoinDue.class);
    assertEquals(SECOND, driver.lastStream().to());
    assertEquals(List.of("lost"), swim.unseen());
    for (int i = 0; i < 25; i++) {
      driver.fire(Wakeup.ProbeDue.class);
    }
    assertEquals(DEAD, swim.door().state("lost"));
  }
}

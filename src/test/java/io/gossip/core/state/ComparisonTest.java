package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.core.message.StateDigest;
import io.gossip.core.message.StateDigest.Known;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What two peers exchange when they compare their shared state. */
class ComparisonTest {
  private static final StateDigest NOTHING = new StateDigest(List.of());

  private final Group group = new Group();
  private final States a = group.start("a");
  private final States b = group.start("b");

  private static List<String> owners(StateDelta delta) {
    return delta.owners().stream().map(OfOwner::owner).toList();
  }

  @Test
  void aPeerThatIsBehindRequestsTheMissingState() {
    assertTrue(a.isEmpty());
    assertFalse(a.behind(group.now, b.digest(group.now)));
    OfOwner change = group.set("b", "k", "1");
    assertTrue(a.behind(group.now, b.digest(group.now)));
    assertFalse(b.behind(group.now, a.digest(group.now)));
    StateDelta answer = a.answer(group.now, b.digest(group.now));
    assertEquals(List.of(new Known("b", StateVersion.ZERO)), answer.wanted());
    assertEquals(List.of(), answer.owners());
    assertTrue(a.received(group.now, change));
    assertFalse(a.behind(group.now, b.digest(group.now)));
    assertFalse(a.isEmpty());
    assertEquals(change.to(), a.known("b"));
    assertEquals(StateVersion.ZERO, a.known("nobody"));
    assertEquals(List.of(new Known("b", change.to())), List.copyOf(a.owners()));
  }

  @Test
  void knownStateIsNotSentAgain() {
    group.set("a", "k", "1");
    group.repair("b", "a");
    assertEquals(List.of(), b.answer(group.now, a.digest(group.now)).owners());
    assertEquals(List.of(), b.give(group.now, a.digest(group.now).owners()).owners());
    assertEquals(List.of("a"), owners(b.answer(group.now, NOTHING)));
    assertEquals(
        List.of("a"), owners(b.give(group.now, List.of(new Known("a", StateVersion.ZERO)))));
    assertEquals(
        List.of(), owners(b.give(group.now, List.of(new Known("nobody", StateVersion.ZERO)))));
  }

  @Test
  void equalStatesHaveEqualHashesAndOthersDoNot() {
    long nothing = a.hash(group.now);
    group.set("a", "k", "1");
    long one = a.hash(group.now);
    assertNotEquals(nothing, one);
    group.set("b", "k", "1");
    assertNotEquals(one, b.hash(group.now), "the same version of another owner");
    group.set("a", "k", "1");
    assertNotEquals(one, a.hash(group.now), "written again");
    group.repair("a", "b");
    assertEquals(a.hash(group.now), b.hash(group.now));
  }

  /** After half of the retention time, so that no peer is sent what others have just forgotten. */
  @Test
  void aLongDepartedOwnerIsNoLongerSent() {
    group.set("b", "k", "1");
    group.repair("a", "b");
    group.present.remove("b");
    a.absent(group.now, "b");
    group.now += Group.CONFIG.keepAbsentMillis() / 2;
    assertEquals(List.of("b"), owners(a.answer(group.now, NOTHING)));
    StateDelta told = a.answer(group.now, NOTHING);
    assertEquals(Group.CONFIG.keepAbsentMillis() / 2, told.owners().get(0).absentMillis());
    assertEquals(1, a.digest(group.now).owners().size());
    group.now++;
    assertEquals(List.of(), owners(a.answer(group.now, NOTHING)));
    assertEquals(List.of(), owners(a.give(group.now, List.of(new Known("b", StateVersion.ZERO)))));
    assertEquals(List.of(), a.digest(group.now).owners());
    assertEquals(0, a.hash(group.now));
    assertFalse(a.behind(group.now, b.digest(group.now)), "and not asked for either");
    group.present.add("b");
    a.present("b");
    assertEquals(List.of("b"), owners(a.answer(group.now, NOTHING)), "until it is back");
  }

  @Test
  void aDepartedOwnerIsForgottenExactlyWhenItsTimeIsOver() {
    group.set("b", "k", "1");
    group.repair("a", "b");
    group.present.remove("b");
    a.absent(group.now, "b");
    group.peers.remove("b");
    group.pass(Group.CONFIG.keepAbsentMillis());
    assertEquals(Map.of("b/k", "1"), group.shown("a"));
    a.absent(group.now, "b"); // a repeated report does not restart the absence
    group.pass(1);
    assertEquals(Map.of(), group.shown("a"));
    assertEquals(new States.Totals(1, 0, 0), a.totals());
  }

  @Test
  void anOversizedResponseIsCutAndMarkedAsPartial() {
    String half = "x".repeat(32_768 - 100);
    for (String owner : List.of("a", "b", "c")) {
      if (!group.peers.containsKey(owner)) {
        group.start(owner);
      }
      group.set(owner, "k", half);
    }
    group.repair("a", "b");
    StateDelta two = a.answer(group.now, NOTHING);
    assertEquals(List.of("a", "b"), owners(two));
    assertFalse(two.more());
    group.repair("a", "c");
    StateDelta three = a.answer(group.now, NOTHING);
    assertEquals(List.of("a", "b"), owners(three));
    assertTrue(three.more());
  }

  @Test
  void anExpiringKeyIsSentWithItsRemainingTime() {
    a.set(group.now, "k", Bytes.ofText("1"), 5_000, "");
    group.now += 4_999;
    assertEquals(1, items(0).ttlMillis());
    assertFalse(items(0).deleted());
    group.now += 1;
    assertTrue(items(0).deleted(), "what is over is told to be gone");
    assertEquals(Group.CONFIG.tombstoneMillis(), items(0).ttlMillis());
  }

  private StateDelta.Item items(int index) {
    return a.answer(group.now, NOTHING).owners().get(0).items().get(index);
  }

  /** Tombstones are kept, but never more than a message can carry. */
  @Test
  void theOldestTombstonesAreDroppedAtTheLimit() {
    for (int i = 0; i < 1_200; i++) {
      group.set("a", "k" + i, "1");
      a.delete(group.now, "k" + i);
    }
    OfOwner told = a.answer(group.now, NOTHING).owners().get(0);
    assertEquals(1_000, told.items().size());
    assertTrue(told.items().stream().anyMatch(item -> item.key().equals("k1199")));
    assertTrue(told.items().stream().noneMatch(item -> item.key().equals("k199")));
    assertEquals(new StateVersion(told.to().generation(), 400), told.floor());
  }

  /** They are one change with one version, so no peer shows a part of it. */
  @Test
  void keysThatAreWrittenTogetherArriveTogether() {
    OfOwner change =
        a.setAll(group.now, Map.of("x", Bytes.ofText("1"), "y", Bytes.ofText("2")), 0, "");
    assertEquals(2, change.items().size());
    assertEquals(change.to(), change.items().get(0).version());
    assertEquals(change.to(), change.items().get(1).version());
    assertTrue(b.received(group.now, change));
    assertEquals(Map.of("a/x", "1", "a/y", "2"), group.shown("b"));
    assertEquals(group.shown("b"), group.seen.get("b"));
    assertEquals(List.of(), a.since(group.now, change.to()).items());
    assertEquals(2, a.since(group.now, StateVersion.ZERO).items().size());
  }

  /** Each update names the previous version, so a peer notices a gap. */
  @Test
  void anUpdateBeyondAGapIsShownAndTheGapIsStillRequested() {
    group.set("a", "x", "1");
    OfOwner second = group.set("a", "y", "2");
    assertTrue(b.received(group.now, second));
    assertEquals(Map.of("a/y", "2"), group.shown("b"));
    assertTrue(b.behind(group.now, a.digest(group.now)));
    group.repair("b", "a");
    assertEquals(Map.of("a/x", "1", "a/y", "2"), group.shown("b"));
  }

  @Test
  void aStoredKeyWithoutATtlIsListedUntilItsOwnerIsForgotten() {
    group.set("b", "k", "1");
    group.repair("a", "b");
    List<StateEntry> disk = a.list(group.now);
    group.present.remove("b");
    States again = group.start("a", disk);
    assertEquals(List.of(new Known("b", StateVersion.ZERO)), List.copyOf(again.owners()));
    assertEquals(List.of(), again.digest(group.now).owners(), "nobody is told what is stale");
    group.peers.remove("b");
    group.pass(Group.CONFIG.keepAbsentMillis() + 1);
    assertEquals(Map.of(), group.shown("a"));
  }
}

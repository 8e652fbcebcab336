package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.member.internal.LimitExceeded;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each limit is exact, for a peer's own state and for that of others. */
class StateLimitsTest {
  private static final int KEY = 2;

  private final Group group = new Group();
  private final States a = group.start("a");

  private static Bytes value(int bytes) {
    return Bytes.wrap(new byte[bytes]);
  }

  private void set(String key, Bytes value) {
    a.set(group.now, key, value, 0, "");
  }

  private void refused(String key, Bytes value, int size, int limit) {
    LimitExceeded refusal = assertThrows(LimitExceeded.class, () -> set(key, value));
    assertEquals(size, refusal.size());
    assertEquals(limit, refusal.limit());
  }

  @Test
  void theLocalStateIsLimitedTo64Kibibytes() {
    set("k1", value(40_000 - KEY));
    refused("k2", value(25_537 - KEY), 65_537, 65_536);
    set("k2", value(25_536 - KEY));
    set("k1", value(40_000 - KEY)); // replaces the same key
    refused("k1", value(40_001 - KEY), 65_537, 65_536);
    a.delete(group.now, "k1");
    set("k3", value(40_000 - KEY));
    assertEquals(new States.Totals(1, 2, 65_536), a.totals());
  }

  @Test
  void theClusterManagerHasItsOwnQuota() {
    set("k1", value(65_536 - KEY));
    String key = StateEntry.CLUSTER + "0";
    refused(key, value(65_537), 65_537, 65_536);
    int each = 65_536 - key.length();
    for (int i = 0; i < 20; i++) {
      String next = StateEntry.CLUSTER + (char) ('a' + i);
      set(next, value(each));
    }
    refused(key, value(1), 1_310_720 + key.length() + 1, 1_310_720);
    a.delete(group.now, StateEntry.CLUSTER + "a");
    set(key, value(each));
    assertThrows(LimitExceeded.class, () -> set("k2", value(1)), "the application has no more");
  }

  @Test
  void theClusterManagerMayHave1024Keys() {
    for (int i = 0; i < 1_024; i++) {
      set(StateEntry.CLUSTER + i, value(1));
    }
    refused(StateEntry.CLUSTER + "more", value(1), 1_025, 1_024);
    set(StateEntry.CLUSTER + 7, value(2));
    set("k1", value(1));
  }

  @Test
  void aKeyHasOneTo255Bytes() {
    set("k".repeat(255), value(1));
    for (String key : List.of("", "k".repeat(256), "ü".repeat(128))) {
      assertThrows(IllegalArgumentException.class, () -> set(key, value(1)), key);
    }
    assertThrows(IllegalArgumentException.class, () -> set("k", Bytes.EMPTY));
    assertThrows(IllegalArgumentException.class, () -> a.setAll(group.now, Map.of(), 0, ""));
  }

  @ParameterizedTest
  @CsvSource({"ops,true", "a.b:c-d_1,true", "'a b',false", "ä,false"})
  void aChannelNameMustBeALabel(String channel, boolean valid) {
    if (valid) {
      assertEquals(channel, a.set(1, "k", value(1), 0, channel).items().get(0).channel());
    } else {
      assertThrows(
          IllegalArgumentException.class, () -> a.set(1, "k", value(1), 0, channel), channel);
    }
    assertThrows(IllegalArgumentException.class, () -> a.set(1, "k", value(1), 0, "x".repeat(65)));
  }

  private static OfOwner told(
      String owner, int generation, int keys, int bytesEach, String prefix) {
    List<Item> items = new ArrayList<>();
    for (int i = 0; i < keys; i++) {
      String key = prefix + (char) (' ' + i / 90) + (char) (' ' + i % 90);
      items.add(
          new Item(
              key, value(bytesEach - key.length()), new StateVersion(generation, i + 1), 0, ""));
    }
    StateVersion to = new StateVersion(generation, keys);
    return new OfOwner(owner, StateVersion.ZERO, StateVersion.ZERO, to, 0, items);
  }

  private void assertFits(boolean fits, OfOwner change) {
    assertEquals(fits ? null : Unfit.TOO_MUCH, a.unfit(group.now, change));
  }

  /** Twice the quota, because old and new keys may briefly coexist. */
  @Test
  void anotherOwnerMayHaveTwiceItsQuotaWhileItChanges() {
    group.present.add("b");
    assertFits(true, told("b", 5, 4_000, 3, ""));
    assertFits(false, told("b", 5, 4_001, 3, ""));
    assertFits(true, told("b", 5, 2, 65_536, ""));
    assertFits(false, told("b", 5, 2, 65_537, ""));
    assertFits(true, told("b", 5, 2_048, 1_024, StateEntry.CLUSTER));
    assertFits(false, told("b", 5, 2_049, 20, StateEntry.CLUSTER));
    assertFits(false, told("b", 5, 2_048, 1_025, StateEntry.CLUSTER));
    assertTrue(a.received(group.now, told("b", 5, 1, 65_536, "x")));
    assertFits(true, beside(told("b", 6, 1, 65_536, "y")));
    assertFits(false, beside(told("b", 6, 1, 65_537, "y")));
    assertTrue(a.received(group.now, told("b", 7, 1_000, 1_024, StateEntry.CLUSTER)));
    assertFits(true, beside(told("b", 8, 1_048, 1_024, StateEntry.CLUSTER + "y")));
    assertFits(false, beside(told("b", 8, 1_049, 1_024, StateEntry.CLUSTER + "y")));
  }

  /** A gossiped update, which removes only the keys that it names. */
  private OfOwner beside(OfOwner all) {
    StateVersion from = a.known(all.owner());
    return new OfOwner(all.owner(), StateVersion.ZERO, from, all.to(), 0, all.items());
  }

  @Test
  void theTotalStateIsLimitedByTheOption() {
    StateConfig config = new StateConfig(true, 0, 1_000, 1_000, 65_536, 200_000);
    States small = new States("a", config, name -> true, Signing.NONE, entry -> {});
    small.start(group.now, List.of());
    assertTrue(small.received(group.now, told("b", 5, 1, 100_000, "")));
    assertEquals(Unfit.TOO_MUCH, small.unfit(group.now, told("c", 5, 1, 100_001, "")));
    assertNull(small.unfit(group.now, told("c", 5, 1, 100_000, "")));
    assertNull(small.unfit(group.now, told("c", 5, 200_000 / 64 - 1, 3, "")));
    assertEquals(Unfit.TOO_MUCH, small.unfit(group.now, told("c", 5, 200_000 / 64, 3, "")), "keys");
  }

  @Test
  void aChangeThatEndsBeforeItBeginsIsMalformed() {
    StateVersion one = new StateVersion(5, 1);
    StateVersion two = new StateVersion(5, 2);
    assertEquals(
        Unfit.MALFORMED,
        a.unfit(group.now, new OfOwner("b", StateVersion.ZERO, two, one, 0, List.of())));
    assertNull(a.unfit(group.now, new OfOwner("b", StateVersion.ZERO, two, two, 0, List.of())));
  }

  /** Ten years ahead of the local clock. The floor and each key are checked too. */
  @Test
  void aVersionMayBeAheadByAsMuchAsAWrongClock() {
    long now = 1_800_000_000_000L;
    StateVersion furthest = new StateVersion(now + 10 * 366 * 24 * 3_600_000L, 1);
    StateVersion beyond = new StateVersion(furthest.generation() + 1, 1);
    Item item = new Item("k", value(1), furthest, 0, "");
    Item far = new Item("k", value(1), beyond, 0, "");
    StateVersion zero = StateVersion.ZERO;
    assertNull(a.unfit(now, new OfOwner("b", furthest, zero, furthest, 0, List.of(item))));
    for (OfOwner forged :
        List.of(
            new OfOwner("b", zero, zero, beyond, 0, List.of()),
            new OfOwner("b", beyond, zero, furthest, 0, List.of()),
            new OfOwner("b", zero, zero, furthest, 0, List.of(far)),
            new OfOwner("a", zero, zero, beyond, 0, List.of()))) {
      assertEquals(Unfit.AHEAD, a.unfit(now, forged));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0,1,1,65536,65536,",
    "100,1,1,2097152,65536,",
    "99,1,1,65536,65536,stateRepairInterval",
    "-1,1,1,65536,65536,stateRepairInterval",
    "0,0,1,65536,65536,stateKeepAbsent",
    "0,1,0,65536,65536,stateTombstones",
    "0,1,1,65535,65536,stateDeltaBytes",
    "0,1,1,2097153,65536,stateDeltaBytes",
    "0,1,1,65536,65535,stateMaxBytes",
  })
  void anOptionOutOfRangeIsNamed(
      long repair, long keep, long tombstones, int delta, long max, String wrong) {
    if (wrong == null) {
      assertEquals(max, new StateConfig(true, repair, keep, tombstones, delta, max).maxBytes());
      return;
    }
    String message =
        assertThrows(
                IllegalArgumentException.class,
                () -> new StateConfig(true, repair, keep, tombstones, delta, max))
            .getMessage();
    assertTrue(message.startsWith(wrong + " must "), message);
  }

  /** The updates with new keys arrived, and those with deletes did not. */
  @Test
  void anOwnerThatHasReplacedAllItsKeysIsAcceptedDespiteMissedDeletes() {
    States b = group.start("b");
    for (String each : List.of("x", "y", "z")) {
      for (int i = 0; i < 45; i++) {
        OfOwner change = b.set(group.now, each + i, value(1_000), 0, "");
        if (!each.equals("z")) {
          assertTrue(a.received(group.now, change));
        }
      }
      for (int i = 0; i < 45 && !each.equals("z"); i++) {
        b.delete(group.now, each + i);
      }
    }
    OfOwner all = b.since(group.now, a.known("b"));
    assertNull(a.unfit(group.now, all));
    assertTrue(a.received(group.now, all));
    assertEquals(b.totals().keys(), a.totals().keys());
  }

  /** Each job has its own key for a while, and some packets are lost. */
  @Test
  void liveKeysAreAcceptedHoweverManyShortLivedOnesWereMissed() {
    States b = group.start("b");
    Deque<String> jobs = new ArrayDeque<>();
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      for (int i = 0; i < 100; i++) {
        String job = "job-" + seed + "-" + i;
        List<OfOwner> changes = new ArrayList<>();
        while (b.totals().bytes() > 45_000) {
          changes.add(b.delete(group.now, jobs.remove()));
        }
        changes.add(b.set(group.now, job, value(1 + random.nextInt(20_000)), 0, ""));
        jobs.add(job);
        for (OfOwner change : changes) {
          if (random.nextInt(100) < 60) {
            a.received(group.now, change);
          }
        }
      }
      group.repair("a", "b");
      assertEquals(group.shown("b").keySet(), group.shown("a").keySet(), "seed " + seed);
    }
  }

  /** Jobs that each have a short-lived key. */
  @Test
  void theNamesOfDeletedKeysTakeNoRoom() {
    States b = group.start("b");
    b.set(group.now, "live", value(50_000), 0, "");
    for (int i = 0; i < 900; i++) {
      String key = "job-" + i + "-".repeat(100);
      b.set(group.now, key, value(1), 0, "");
      b.delete(group.now, key);
    }
    OfOwner all = b.since(group.now, StateVersion.ZERO);
    assertEquals(901, all.items().size());
    assertNull(a.unfit(group.now, all));
    assertTrue(a.received(group.now, all));
  }

  @Test
  void aFullTableAcceptsChangesThatNeedNoMoreRoom() {
    StateConfig config = new StateConfig(true, 0, 1_000, 1_000, 65_536, 100_000);
    States full = new States("a", config, name -> true, Signing.NONE, entry -> {});
    full.start(group.now, List.of());
    assertTrue(full.received(group.now, told("b", 5, 1, 60_000, "")));
    assertTrue(full.received(group.now, told("c", 5, 1, 40_000, "")));
    assertTrue(full.received(group.now, told("b", 6, 1, 60_000, "")));
    assertEquals(Unfit.TOO_MUCH, full.unfit(group.now, told("b", 7, 1, 60_001, "")));
    assertEquals(Unfit.TOO_MUCH, full.unfit(group.now, told("d", 5, 1, 10, "")));
  }

  /** The same owner is sent first each time, and is rejected. */
  @Test
  void ownersWithoutRoomDoNotBlockTheUpdatesOfOthers() {
    StateConfig config = new StateConfig(true, 0, 1_000, 1_000, 65_536, 70_000);
    States full = new States("f", config, name -> true, Signing.NONE, entry -> {});
    full.start(group.now, List.of());
    assertTrue(full.received(group.now, told("z", 5, 1, 60_000, "")));
    for (String owner : List.of("x", "y")) {
      assertTrue(a.received(group.now, told(owner, 5, 2, 30_000, "")));
    }
    OfOwner news = told("z", 6, 1, 60_000, "");
    assertTrue(a.received(group.now, news));
    a.answer(group.now, full.digest(group.now))
        .owners()
        .forEach(change -> full.received(group.now, change));
    assertEquals(news.to(), full.known("z"));
  }

  @Test
  void aPeerMayBelongToAsManyChannelsAsFit() {
    String names = "\"c\"" + ",\"c\"".repeat(16_000);
    set(Channels.KEY, Bytes.ofText("[" + names + "]"));
    assertEquals(Set.of("c"), a.channels());
    assertSame(a.channels(), a.channels(), "read once, not for each key that is shown");
  }
}

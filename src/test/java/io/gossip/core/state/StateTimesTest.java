package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Deleted and expiring keys and departed owners, across restarts and clock changes. */
class StateTimesTest {
  private final Group group = new Group();
  private final States a = group.start("a");
  private final States b = group.start("b");

  private void set(String owner, String key, String value, long ttlMillis, String channel) {
    States from = group.peers.get(owner);
    OfOwner change = from.set(group.now, key, Bytes.ofText(value), ttlMillis, channel);
    group.peers.values().stream()
        .filter(each -> each != from)
        .forEach(each -> assertTrue(each.received(group.now, change)));
  }

  @Test
  void aDeleteRemovesTheKeyOnEveryPeer() {
    set("a", "k", "1", 0, "");
    assertEquals(Map.of("a/k", "1"), group.seen.get("b"));
    OfOwner gone = a.delete(group.now, "k");
    assertTrue(b.received(group.now, gone));
    assertEquals(Map.of(), group.seen.get("b"));
    assertNull(b.get(group.now, "a", "k"));
    assertNull(a.delete(group.now, "k"), "there is none any more");
    assertEquals(group.now + Group.CONFIG.tombstoneMillis(), a.nextDeadline().orElseThrow());
  }

  @Test
  void aPeerThatLeavesAChannelLosesItsKeys() {
    for (long ttlMillis : new long[] {0, 5_000}) {
      set("b", Channels.KEY, "[\"ops\"]", ttlMillis, "");
      set("a", "k", "1", 0, "ops");
      assertEquals("1", group.seen.get("b").get("a/k"));
      if (ttlMillis == 0) {
        b.delete(group.now, Channels.KEY);
      } else {
        group.pass(ttlMillis);
      }
      assertFalse(group.seen.get("b").containsKey("a/k"), "ttl " + ttlMillis);
    }
  }

  @Test
  void storedKeysOfOtherOwnersExpireToo() {
    set("b", "brief", "1", 5_000, "");
    List<StateEntry> disk = a.list(group.now);
    group.start("a", disk);
    assertEquals(Map.of("b/brief", "1"), group.seen.get("a"));
    group.peers.remove("b");
    group.pass(4_999);
    assertEquals(Map.of("b/brief", "1"), group.seen.get("a"));
    group.pass(1);
    assertEquals(Map.of(), group.seen.get("a"));
    States late = group.start("a", disk);
    assertEquals(List.of(), late.list(group.now), "and is not read again when it is over");
  }

  @Test
  void settingTheClockForwardKeepsTheRemainingTimes() {
    long day = 86_400_000;
    set("b", "brief", "1", 5_000, "");
    group.present.remove("b");
    a.absent(group.now, "b");
    group.peers.remove("b");
    group.now += day;
    a.clockSet(day);
    assertEquals(group.now + 5_000, a.nextDeadline().orElseThrow());
    group.pass(Group.CONFIG.keepAbsentMillis());
    assertEquals(2, a.totals().owners());
    group.pass(1);
    assertEquals(1, a.totals().owners());
  }

  /** Half of the retention time, so that all peers forget it at about the same time. */
  @Test
  void theStateOfALongDepartedOwnerIsNotAcceptedAgain() {
    long half = Group.CONFIG.keepAbsentMillis() / 2;
    StateVersion to = new StateVersion(5, 1);
    StateVersion zero = StateVersion.ZERO;
    assertFalse(a.received(group.now, new OfOwner("x", zero, zero, to, half + 1, List.of())));
    assertTrue(a.received(group.now, new OfOwner("x", zero, zero, to, half, List.of())));
    group.peers.remove("b");
    group.pass(half);
    assertEquals(2, a.totals().owners());
    group.pass(1);
    assertEquals(1, a.totals().owners(), "it had been gone for half of the time when we heard");
  }

  @Test
  void aNewWriteMarksItsOwnerAsPresent() {
    set("b", "k", "1", 0, "");
    a.absent(group.now, "b"); // the membership was wrong for a moment
    group.now += 1_000;
    set("b", "k", "2", 0, "");
    group.pass(Group.CONFIG.keepAbsentMillis() + 1);
    assertEquals(Map.of("b/k", "2"), group.shown("a"));
  }

  /** If peers never compare their state, no other timer wakes them. */
  @Test
  void theStateOfADepartedOwnerHasADeadlineToo() {
    set("b", "k", "1", 0, "");
    assertTrue(a.nextDeadline().isEmpty());
    group.present.remove("b");
    a.absent(group.now, "b");
    group.peers.remove("b");
    while (a.nextDeadline().isPresent()) {
      group.now = a.nextDeadline().getAsLong();
      a.pass(group.now);
    }
    assertEquals(Map.of(), group.seen.get("a"));
    assertEquals(1, a.totals().owners());
  }

  @Test
  void anEndlesslyFlappingMemberHasFewDeadlines() {
    set("b", "k", "1", 0, "");
    for (int i = 0; i < 5_000; i++) {
      a.absent(group.now + i, "b");
      a.present("b");
    }
    assertTrue(a.deadlines() <= 2 * 1_024, a.deadlines() + " deadlines");
  }

  @Test
  void aRemovedKeyReportsTheTimeOfItsRemoval() {
    List<StateEntry> heard = new ArrayList<>();
    States c = new States("c", Group.CONFIG, group.present::contains, Signing.NONE, heard::add);
    c.start(group.now, List.of());
    OfOwner brief = a.set(group.now, "brief", Bytes.ofText("1"), 5_000, "");
    OfOwner last = a.set(group.now, "last", Bytes.ofText("2"), 0, "");
    OfOwner dropped = b.set(group.now, "dropped", Bytes.ofText("3"), 0, "");
    List.of(brief, last, dropped).forEach(change -> c.received(group.now, change));
    heard.clear();
    group.now += 5_000;
    c.pass(group.now);
    assertEquals(List.of("brief " + group.now), moments(heard));
    group.now += 1_000;
    b.delete(group.now, "dropped");
    group.now += Group.CONFIG.tombstoneMillis();
    b.pass(group.now);
    c.received(group.now, b.since(group.now, StateVersion.ZERO));
    assertEquals(List.of("dropped " + group.now), moments(heard));
    group.present.remove("a");
    c.absent(group.now, "a");
    group.now += Group.CONFIG.keepAbsentMillis() + 1;
    c.pass(group.now);
    assertEquals(List.of("last " + group.now), moments(heard));
  }

  private static List<String> moments(List<StateEntry> heard) {
    List<String> moments = heard.stream().map(each -> each.key() + " " + each.since()).toList();
    heard.clear();
    return moments;
  }
}

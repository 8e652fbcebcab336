package io.gossip.core.protocol.table;

import static io.gossip.member.MemberState.ALIVE;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEFT;
import static io.gossip.member.MemberState.SUSPECT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.membership.Reaper;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The member table, and the steps in which departed members are forgotten. */
class GoneMembersTest {
  private static final long DAY = 24 * 3_600_000L;

  private final Fixture fixture = new Fixture(ProtocolConfig.lan());
  private final Members members = fixture.core.members();

  private Entry add(String name, int number, MemberState state) {
    MemberAddress address = MemberAddress.parse("10.0.0." + number + ":7946");
    return fixture.add(name, address, state, 1, Bytes.EMPTY);
  }

  private void reap(long at) {
    fixture.now = at;
    new Reaper(fixture.core).due(at, fixture.out);
  }

  /** Half a minute in the probe order, a day in the member list, and another day in memory. */
  @Test
  void aDeadMemberIsForgottenInThreeSteps() {
    final long died = fixture.now;
    add("n", 1, DEAD);
    Reaper reaper = new Reaper(fixture.core);
    reaper.dropGone(died + 30_000);
    assertEquals(2, members.known());
    reaper.dropGone(died + 30_001);
    assertEquals(1, members.known());
    reap(died + DAY);
    assertEquals(1, members.count(DEAD));
    reap(died + DAY + 1);
    assertEquals(0, members.count(DEAD));
    assertEquals(MemberEventType.REAP, fixture.out.changes.get(0).type());
    assertNotNull(members.get("n"));
    reap(died + 2 * DAY);
    assertNotNull(members.get("n"));
    reap(died + 2 * DAY + 1);
    assertNull(members.get("n"));
    assertEquals(1, fixture.out.changes.size(), "users are told once");
    assertEquals(1, members.size());
  }

  @Test
  void aPresentMemberIsNeverRemoved() {
    add("alive", 1, ALIVE);
    add("suspect", 2, SUSPECT);
    new Reaper(fixture.core).dropGone(fixture.now + 9 * DAY);
    reap(fixture.now + 9 * DAY);
    assertEquals(3, members.known());
    assertEquals(List.of(), fixture.out.changes);
  }

  @Test
  void theLongestDepartedMemberMakesRoomForANewcomer() {
    Reaper reaper = new Reaper(fixture.core);
    assertFalse(reaper.makeRoom(fixture.now, fixture.out), "nobody is gone");
    add("first", 1, LEFT);
    reaper.dropGone(fixture.now + 30_001);
    fixture.now += 5_000;
    add("second", 2, DEAD);
    reaper.dropGone(fixture.now + 30_001);
    assertTrue(reaper.makeRoom(fixture.now, fixture.out));
    assertNull(members.get("first"));
    assertNotNull(members.get("second"));
    assertEquals(
        "removed because the member table is full (maxMembers)",
        fixture.out.changes.get(0).reason());
  }

  @Test
  void countsIncludeOnlyVisibleMembers() {
    final Entry alive = add("alive", 1, ALIVE);
    add("suspect", 2, SUSPECT);
    Entry dead = add("dead", 3, DEAD);
    assertEquals(List.of(2, 1, 1, 0), counts());
    assertEquals(3, members.present());
    members.leaving(alive, true);
    assertEquals(1, members.count(MemberState.LEAVING));
    assertEquals(3, members.present());
    members.become(alive, LEFT, fixture.now);
    assertEquals(List.of(1, 1, 1, 1), counts());
    members.show(dead, false);
    assertEquals(List.of(1, 1, 0, 1), counts());
    assertEquals(3, members.shown().count());
    assertEquals(4, members.all().count());
  }

  private List<Integer> counts() {
    return List.of(
        members.count(ALIVE), members.count(SUSPECT), members.count(DEAD), members.count(LEFT));
  }

  /** With any Serf or memberlist member, updates are also gossiped in the standard way. */
  @Test
  void tracksThroughEveryChangeWhetherAllMembersArePeers() {
    members.announced(fixture.core.self().entry(), true);
    assertFalse(members.strangers());
    Entry other = add("other", 1, ALIVE);
    assertTrue(members.strangers());
    members.saidOurs(other);
    assertFalse(members.strangers());
    members.announced(other, true);
    members.announced(other, false);
    assertTrue(members.strangers(), "its own word counts more than that of others");
    members.become(other, DEAD, fixture.now);
    new Reaper(fixture.core).dropGone(fixture.now + 30_001);
    assertFalse(members.strangers());
    members.enter(other);
    assertTrue(members.strangers());
  }

  @Test
  void membersArePickedAtRandomWithoutRepetition() {
    for (int i = 1; i <= 20; i++) {
      add("n" + i, i, i <= 10 ? ALIVE : DEAD);
    }
    List<Entry> picked = members.pick(5, entry -> entry.is(DEAD));
    assertEquals(5, picked.stream().distinct().count());
    assertTrue(picked.stream().allMatch(entry -> entry.is(DEAD)));
    assertEquals(List.of(), members.pick(5, entry -> false));
    assertEquals(List.of(), members.pick(0, entry -> true));
  }

  /** A flapping member gets more time, but at most four times as much. */
  @Test
  void aFlappingMemberGetsMoreTimeUntilItsPenaltyDecays() {
    Remarks remarks = new Remarks();
    assertTrue(remarks.empty());
    assertEquals(1, remarks.stretch(0));
    for (int i = 0; i < 3; i++) {
      remarks.returned(0, 1_000);
    }
    assertFalse(remarks.empty());
    assertEquals(1, remarks.stretch(0), "outages do not count");
    assertEquals(1.5, remarks.penalty(1_000), 0.001);
    for (int i = 0; i < 6; i++) {
      remarks.refuted(0, 1_000);
    }
    assertEquals(3, remarks.stretch(0));
    assertEquals(1.5, remarks.stretch(1_000), 0.001);
    for (int i = 0; i < 50; i++) {
      remarks.refuted(0, 1_000);
    }
    assertEquals(4, remarks.stretch(0));
    assertEquals(16, remarks.penalty(0));
  }

  /** When many members disappear at once, a network fault is more likely than crashes. */
  @Test
  void aMovedMemberIsFoundOnlyAtItsNewAddress() {
    Entry member = add("n", 1, ALIVE);
    MemberAddress old = member.address();
    Identity said = new Identity("n", Fixture.SECOND, member.meta(), member.versions());
    members.claimed(member, 2, said);
    assertNull(members.at(old));
    assertEquals(member, members.at(Fixture.SECOND));
    members.become(member, DEAD, fixture.now);
    members.dropIf(entry -> entry == member);
    members.forget(member);
    Entry next = fixture.add("m", Fixture.SECOND, ALIVE, 1, Bytes.EMPTY);
    assertEquals(next, members.at(Fixture.SECOND));
    assertEquals(2, members.shown().count());
  }
}

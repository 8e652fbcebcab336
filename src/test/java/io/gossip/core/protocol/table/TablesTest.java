package io.gossip.core.protocol.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement;
import io.gossip.core.message.Encoded;
import io.gossip.core.message.Nack;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.Lane;
import io.gossip.core.protocol.Refusal;
import io.gossip.core.protocol.membership.Plausibility;
import io.gossip.core.protocol.queue.Lanes;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The contents of a peer's tables, and which claims they accept. */
class TablesTest {
  private static MemberAddress address(int number) {
    return MemberAddress.parse("10.1." + number / 250 + "." + (1 + number % 250) + ":7946");
  }

  private static Entry row(int number) {
    Entry entry = new Entry(new Identity("n" + number, address(number), Bytes.EMPTY, Bytes.EMPTY));
    entry.state(MemberState.ALIVE);
    return entry;
  }

  /** After many insertions and removals, exactly the remaining rows are found. */
  @Test
  void rowsAreFoundByNameAndByAddressThroughAllChanges() {
    Random random = new Random(5);
    NameTable names = new NameTable(random.nextLong());
    AddressTable addresses = new AddressTable();
    Map<Integer, Entry> expected = new HashMap<>();
    for (int step = 0; step < 6_000; step++) {
      int number = random.nextInt(step < 3_000 ? 400 : 40);
      Entry known = expected.remove(number);
      if (known == null) {
        Entry entry = row(number);
        expected.put(number, entry);
        names.add(entry);
        addresses.add(entry);
      } else {
        names.remove(known.name());
        addresses.remove(known);
      }
      assertEquals(expected.size(), names.size());
      int any = random.nextInt(400);
      assertSame(expected.get(any), names.get("n" + any));
      assertSame(expected.get(any), addresses.present(address(any)));
    }
    names.remove("nobody");
    assertEquals(expected.size(), names.size());
  }

  private static Encoded message(int number, int bytes) {
    return new Encoded(new Nack(number), new byte[bytes]);
  }

  @Test
  void lanesAreDrainedInOrderAndSomeOnlyForPeers() {
    Lanes lanes = new Lanes();
    assertTrue(lanes.isEmpty());
    int number = 0;
    for (Lane lane : Lane.values()) {
      lanes.add(lane, message(number++, 10));
    }
    assertEquals(Lane.values().length, lanes.size());
    List<Encoded> all = lanes.take(2, 1_000, 5, true);
    assertEquals(Lane.values().length, all.size());
    for (int i = 0; i < all.size(); i++) {
      assertEquals(new Nack(i), all.get(i).message());
    }
    int forAll = List.of(Lane.values()).indexOf(Lane.NOTICE);
    assertEquals(forAll, lanes.take(2, 1_000, 5, false).size());
    assertEquals(2, lanes.take(2, 24, 5, true).size(), "two of 12 bytes fit");
    lanes.clear();
    assertFalse(lanes.isEmpty(Lane.STATE), "that travels in no wave");
    assertEquals(1, lanes.size());
  }

  @Test
  void aLeaveIntentIsQueuedUnderItsMember() {
    Lanes lanes = new Lanes();
    lanes.addLeave("a", message(1, 1));
    lanes.addLeave("a", message(2, 1));
    assertEquals(1, lanes.size());
    assertTrue(lanes.leaveWaits("a"));
    assertFalse(lanes.leaveWaits("b"));
  }

  @Test
  void aFullLaneDropsItsMostOftenSentMessage() {
    Lanes lanes = new Lanes();
    for (int i = 0; i < Lanes.MAX_DEPTH; i++) {
      lanes.add(Lane.EVENT, message(i, 1));
    }
    assertEquals(Lanes.MAX_DEPTH, lanes.size());
    lanes.take(0, 1, 5, true);
    lanes.add(Lane.EVENT, message(9_999, 1));
    assertEquals(Lanes.MAX_DEPTH, lanes.size());
  }

  private static Refusal of(String name, int metaBytes, String versions, long incarnation) {
    Alive claim =
        new Alive(
            incarnation,
            name,
            address(1),
            Bytes.wrap(new byte[metaBytes]),
            Bytes.ofHex(versions),
            Announcement.NONE);
    return Plausibility.of(claim, null);
  }

  @Test
  void implausibleClaimsAreNamed() {
    assertNull(of("n".repeat(255), 512, "010502000000", 1));
    assertEquals(Refusal.MALFORMED, of("n".repeat(256), 0, "010502000000", 1));
    assertEquals(Refusal.MALFORMED, of("ü".repeat(128), 0, "010502000000", 1));
    assertNull(of("ü".repeat(127), 0, "010502000000", 1));
    assertEquals(Refusal.MALFORMED, of("", 0, "010502000000", 1));
    assertEquals(Refusal.MALFORMED, of("n", 513, "010502000000", 1));
    assertEquals(Refusal.VERSION, of("n", 0, "000502000000", 1));
    assertEquals(Refusal.VERSION, of("n", 0, "010002000000", 1));
    assertEquals(Refusal.VERSION, of("n", 0, "050402000000", 1));
    assertNull(of("n", 0, "050502000000", 1));
    assertNull(of("n", 0, "0000", 1), "too short to mean anything");
    long last = 0xffff_ffffL - (1 << 20);
    assertNull(of("n", 0, "", last));
    assertEquals(Refusal.INCARNATION_JUMP, of("n", 0, "", last + 1));
  }

  /** One claim may raise a member's incarnation by a sixteenth of the remaining range. */
  @Test
  void anIncarnationMayRiseOnlyInStepsThatCanBeRefuted() {
    long step = (0xffff_ffffL - 7) / 16;
    assertFalse(Plausibility.jumps(7 + step, 7));
    assertTrue(Plausibility.jumps(8 + step, 7));
    assertFalse(Plausibility.jumps(3, 7));
  }
}

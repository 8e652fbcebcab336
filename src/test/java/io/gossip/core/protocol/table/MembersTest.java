package io.gossip.core.protocol.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.Identity;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembersTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final Members members = peer.core.members();
  private final List<Entry> added =
      IntStream.rangeClosed(1, 40).mapToObj(i -> peer.ours("n" + i, i)).toList();

  @Test
  void theProbeOrderIsRandom() {
    List<Entry> before = List.copyOf(members.ring());
    assertNotEquals(added, before.subList(1, 41));
    members.shuffle();
    assertNotEquals(before, members.ring());
    assertEquals(Set.copyOf(before), Set.copyOf(members.ring()));
  }

  @Test
  void lookupsSurviveGrowingAndShrinking() {
    members.expect(200);
    List<Entry> failed = added.subList(2, 40);
    failed.forEach(entry -> members.become(entry, MemberState.DEAD, peer.now));
    members.dropIf(failed::contains);
    failed.forEach(members::forget);
    assertEquals(0, members.count(MemberState.DEAD));
    for (Entry entry : added) {
      Entry expected = failed.contains(entry) ? null : entry;
      assertSame(expected, members.get(entry.name()));
      assertSame(expected, members.at(entry.address()));
    }
  }

  @Test
  void aRestoredMemberIsFoundByAddressWhenItReturns() {
    members.become(added.get(0), MemberState.DEAD, peer.now);
    Members restored = new Members(new Random(1), 10);
    restored.createGone(added.get(0).record(peer.now));
    assertNull(restored.at(Fixture.FIRST));
    restored.become(restored.get("n1"), MemberState.ALIVE, peer.now);
    assertEquals("n1", restored.at(Fixture.FIRST).name());
  }

  @Test
  void theChangeCounterGrowsWhenAMemberFailsOrIsDropped() {
    long initial = members.changes();
    members.become(added.get(0), MemberState.DEAD, peer.now);
    long afterFailure = members.changes();
    assertTrue(afterFailure > initial);
    members.dropIf(entry -> !entry.present());
    assertTrue(members.changes() > afterFailure);
  }

  @ParameterizedTest
  @CsvSource({
    "2, false, false, false",
    "3, true, false, false",
    "4, true, true, false",
    "5, true, true, true"
  })
  void capabilitiesFollowTheHighestProtocolVersion(
      int version, boolean tcp, boolean nacks, boolean checksum) {
    Entry entry =
        new Entry(
            new Identity(
                "a", Fixture.FIRST, Bytes.EMPTY, Bytes.ofHex("010" + version + "02000000")));
    assertEquals(tcp, entry.answersTcpPings());
    assertEquals(nacks, entry.sendsNacks());
    assertEquals(checksum, entry.takesChecksum());
  }
}

package io.gossip.core.protocol.sync;

import static io.gossip.core.protocol.Fixture.FIRST;
import static io.gossip.core.protocol.Fixture.SECOND;
import static io.gossip.core.protocol.MemberLists.address;
import static io.gossip.member.MemberState.DEAD;
import static io.gossip.member.MemberState.LEFT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Fixture;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.RecordedEffects;
import io.gossip.core.protocol.Wakeup;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When a peer that has joined contacts its seeds again. */
class SeedRetriesTest {
  private final Fixture peer = new Fixture(ProtocolConfig.lan());
  private final RecordedEffects out = peer.out;
  private final Rejoiner rejoiner = peer.rules.rejoiner();

  private boolean dials(MemberAddress seed) {
    out.streams.clear();
    rejoiner.resolved("seed", List.of(seed), out);
    return !out.streams.isEmpty();
  }

  /** Runs rounds without advancing the clock, and returns the pause after each. */
  private List<Long> rounds(int count) {
    List<Long> pauses = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Wakeup due = out.wakeups.get(out.wakeups.size() - 1).wakeup();
      out.clear();
      peer.rules.woken(peer.now, due, out);
      pauses.add(out.wakeups.get(0).millis());
    }
    return pauses;
  }

  @Test
  void anAliasIsCheckedAgainAfterThirtySeconds() {
    rejoiner.alreadyIn(FIRST);
    peer.core.now(29_999);
    rejoiner.noticeLosses(out);
    assertFalse(dials(FIRST));
    peer.core.now(30_000);
    assertTrue(dials(FIRST));
  }

  @Test
  void anAliasIsCheckedAgainAfterAMove() {
    rejoiner.alreadyIn(FIRST);
    rejoiner.moved(out);
    assertTrue(dials(FIRST));
  }

  @Test
  void theAddressOfAMemberThatLeftIsNotAnAlias() {
    rejoiner.alreadyIn(FIRST);
    peer.add("left", FIRST, LEFT, 1, Bytes.EMPTY);
    assertTrue(dials(FIRST));
  }

  @Test
  void aSeedThatLeftIsPingedAlthoughItOnceLookedLikeAnAlias() {
    rejoiner.alreadyIn(FIRST);
    assertFalse(dials(FIRST));
    rejoiner.pingSeeds(out);
    assertEquals(0, out.streams.size());
    peer.add("left", FIRST, LEFT, 1, Bytes.EMPTY);
    rejoiner.pingSeeds(out);
    assertEquals(1, out.streams.size());
  }

  @Test
  void onlyTheLatest256AliasesAreKept() {
    for (int i = 1; i <= 257; i++) {
      rejoiner.alreadyIn(address(i));
    }
    assertTrue(dials(FIRST));
    assertFalse(dials(SECOND));
  }

  @Test
  void aSeedDoesNotWaitForAPingToItsAddress() {
    peer.rules.reconnector().pingOverTcp(Map.of("lost", FIRST), out);
    assertTrue(dials(FIRST));
  }

  @Test
  void pausesStayAroundOneSecondForFiveMinutesAfterASeedLeaves() {
    Entry seed = peer.ours("seed", 1);
    assertFalse(dials(FIRST));
    rejoiner.start(out);
    peer.core.members().become(seed, LEFT, 0);
    rejoiner.noticeLosses(out);
    peer.core.now(299_999);
    rejoiner.noticeLosses(out);
    List<Long> pauses = rounds(100).subList(4, 100);
    assertEquals(550, Collections.min(pauses).doubleValue(), 50.0);
    assertEquals(1_450, Collections.max(pauses).doubleValue(), 50.0);
    peer.core.now(300_000);
    assertEquals(44_000, Collections.max(rounds(100)).doubleValue(), 1_000.0);
  }

  @Test
  void theLeaveOfAnotherMemberKeepsTheBackoff() {
    peer.ours("seed", 1);
    assertFalse(dials(FIRST));
    rejoiner.start(out);
    rounds(5);
    out.clear();
    peer.add("left", SECOND, LEFT, 1, Bytes.EMPTY);
    rejoiner.noticeLosses(out);
    assertEquals(List.of(), out.wakeups);
  }

  @Test
  void aRoundThatIsDueSoonIsNotPostponed() {
    rejoiner.start(out);
    out.clear();
    peer.add("failed", SECOND, DEAD, 1, Bytes.EMPTY);
    rejoiner.noticeLosses(out);
    rejoiner.waiting(SECOND, "the name is in use", out);
    assertEquals(List.of(), out.wakeups);
  }
}

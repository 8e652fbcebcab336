package io.gossip.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.core.message.StateDelta;
import io.gossip.core.message.StateDelta.Item;
import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The state of departed members makes room for that of live members. */
class EvictionTest {
  private static final long KEEP_MILLIS = 3_600_000;

  private final Set<String> present = new HashSet<>();
  private final List<String> gone = new ArrayList<>();
  private long now = 1_000_000;
  private final States full = states("full", 100_000);

  private States states(String name, long maxBytes) {
    StateConfig config = new StateConfig(true, 0, KEEP_MILLIS, 1_000, 65_536, maxBytes);
    States states =
        new States(
            name,
            config,
            present::contains,
            Signing.NONE,
            entry -> {
              if (entry.gone()) {
                gone.add(entry.peer());
              }
            });
    states.start(now, List.of());
    return states;
  }

  private static OfOwner state(String owner, int keys, int bytesEach, long absentMillis) {
    StateVersion version = new StateVersion(5, 1);
    List<Item> items =
        IntStream.range(0, keys)
            .mapToObj(i -> new Item("k" + i, Bytes.wrap(new byte[bytesEach]), version, 0, ""))
            .toList();
    return new OfOwner(owner, StateVersion.ZERO, StateVersion.ZERO, version, absentMillis, items);
  }

  private void joins(String owner, int keys, int bytesEach) {
    present.add(owner);
    full.present(owner);
    OfOwner change = state(owner, keys, bytesEach, 0);
    if (!full.received(now, change)) {
      full.refused(change);
    }
  }

  private void departs(String owner) {
    now += 1_000;
    present.remove(owner);
    full.absent(now, owner);
  }

  private List<String> owners() {
    return full.list(now).stream().map(StateEntry::peer).distinct().toList();
  }

  @Test
  void theLongestAbsentOwnerIsEvictedFirstAndNoMoreThanNeeded() {
    List.of("a", "b", "c").forEach(owner -> joins(owner, 1, 30_000));
    List.of("c", "b", "a").forEach(this::departs);
    full.present("c");
    present.add("c");
    joins("new", 1, 30_000);
    assertEquals(List.of("a", "c", "new"), owners());
    assertEquals(List.of("b"), gone);
    assertEquals(new States.Totals(4, 3, 90_006), full.totals());
    assertEquals(List.of(), full.withoutRoom());
  }

  @Test
  void theLimitOnKeysEvictsToo() {
    joins("old", 1_000, 1);
    departs("old");
    joins("new", 1_000, 1);
    assertEquals(List.of("new"), owners());
  }

  @Test
  void anOwnWriteEvictsToo() {
    joins("old", 1, 60_000);
    departs("old");
    full.set(now, "k", Bytes.wrap(new byte[60_000]), 0, "");
    assertEquals(List.of("full"), owners());
  }

  @Test
  void anAbsentOwnerDisplacesOnlyThoseThatDepartedEarlier() {
    full.received(now, state("middle", 1, 60_000, 2_000));
    assertEquals(Unfit.TOO_MUCH, full.unfit(now, state("earlier", 1, 60_000, 3_000)));
    full.received(now, state("later", 1, 60_000, 1_000));
    assertEquals(List.of("later"), owners());
  }

  @Test
  void liveStateThatDoesNotFitIsReportedAndEvictsNothing() {
    joins("live", 1, 60_000);
    joins("old", 1, 10_000);
    departs("old");
    joins("new", 1, 60_000);
    assertEquals(List.of("live", "old"), owners());
    assertEquals(List.of("new"), full.withoutRoom());
    departs("live");
    assertEquals(List.of("new"), full.withoutRoom(), "its state has not arrived yet");
    joins("new", 1, 60_000);
    assertEquals(List.of(), full.withoutRoom());
  }

  @Test
  void anOwnerThatDepartsOrExceedsItsOwnQuotaIsNotReported() {
    joins("live", 1, 60_000);
    joins("new", 1, 60_000);
    joins("greedy", 3, 60_000);
    departs("new");
    assertEquals(List.of(), full.withoutRoom());
  }

  @Test
  void evictedOwnersDoNotCrowdALiveOneOutOfAnAnswer() {
    States large = states("large", 1 << 24);
    for (String owner : List.of("a", "b", "c")) {
      large.received(now, state(owner, 2, 30_000, 1_000));
    }
    present.add("new");
    large.received(now, state("new", 1, 10_000, 0));
    StateDelta answer = large.answer(now, full.digest(now));
    assertEquals("new", answer.owners().get(0).owner());
  }

  @Test
  void theHashFollowsAbsentOwnersAsTheyChangeAndAge() {
    long empty = full.hash(now);
    joins("a", 1, 10);
    long withA = full.hash(now);
    departs("a");
    assertEquals(withA, full.hash(now));
    assertEquals(withA, full.hash(now + KEEP_MILLIS / 2));
    assertNotEquals(empty, withA);
    assertEquals(empty, full.hash(now + KEEP_MILLIS / 2 + 1));
    full.pass(now + KEEP_MILLIS + 1);
    assertNull(full.get(now, "a", "k0"));
  }
}

package io.gossip.storage.store;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.history.HistoryNote;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the in-memory store keeps at the limits of its history. */
class RetentionTest {
  private final MemoryStore store = new MemoryStore(Optional.empty(), List.of(), 2);

  private static MemberEvent join(String run, long seq, long at, String name) {
    Member member = plain(name, MemberState.ALIVE, 1);
    MemberCounts counts = new MemberCounts(1, 0, 0, 0, 0);
    return new MemberEvent(run, seq, at, MemberEventType.JOIN, member, counts, "", Evidence.NONE);
  }

  private static Batch events(MemberEvent... events) {
    return new Batch(Optional.empty(), List.of(), List.of(events));
  }

  private static HistoryNote note(long at) {
    return new HistoryNote(at, HistoryNote.USER_EVENT, List.of("deploy"), "");
  }

  @Test
  void theBaselineComparesSequenceNumbersOnlyWithinARun() {
    Baseline baseline = new Baseline();
    baseline.add(join("first", 5, 10, "a"));
    baseline.add(join("first", 4, 90, "a"));
    assertEquals(List.of(join("first", 5, 10, "a")), List.copyOf(baseline.events()));
    assertEquals(10, baseline.end());

    baseline.add(join("second", 1, 20, "a"));
    assertEquals(List.of(join("second", 1, 20, "a")), List.copyOf(baseline.events()));
  }

  @Test
  void anEvictedEventAppliesFromItsOwnTime() throws Exception {
    MemberEvent evicted = join("r", 1, 10, "a");
    await(store.write(events(evicted, join("r", 2, 20, "b"), join("r", 3, 30, "c"))));
    assertEquals(List.of(), await(store.lastOfEach(9)));
    assertEquals(List.of(evicted), await(store.lastOfEach(10)));
  }

  @Test
  void anEvictedEventFromAFastClockAppliesJustBeforeTheHistory() throws Exception {
    MemberEvent evicted = join("r", 1, 90, "a");
    await(store.write(events(evicted, join("r", 2, 20, "b"), join("r", 3, 30, "c"))));
    assertEquals(List.of(), await(store.lastOfEach(18)));
    assertEquals(List.of(evicted), await(store.lastOfEach(19)));
  }

  @Test
  void aMemberWithRetainedEventsStaysInTheBaseline() throws Exception {
    MemberEvent a = join("r", 1, 10, "a");
    MemberEvent b = join("r", 2, 20, "b");
    await(store.write(events(a, b, join("r", 3, 30, "a"))));
    await(store.prune(30, 2));
    assertEquals(List.of(a, b), await(store.lastOfEach(25)));

    await(store.prune(0, 0));
    assertEquals(List.of(), await(store.lastOfEach(99)));
  }

  @Test
  void aDisabledHistoryHasNoBaseline() throws Exception {
    MemoryStore disabled = new MemoryStore(Optional.empty(), List.of(), 0);
    await(disabled.write(events(join("r", 1, 10, "a"))));
    assertEquals(List.of(), await(disabled.lastOfEach(99)));
  }

  @Test
  void notesAreLimitedWithoutPruning() throws Exception {
    List<HistoryNote> notes = List.of(note(1), note(2), note(3));
    await(
        store.write(
            new Batch(Optional.empty(), List.of(), List.of(), List.of(), List.of(), notes)));
    assertEquals(List.of(note(2), note(3)), await(store.notes(0, 9, 9)));
    await(store.prune(3, 2));
    assertEquals(List.of(note(3)), await(store.notes(0, 9, 9)));
  }
}

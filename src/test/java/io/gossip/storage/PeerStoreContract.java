package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.full;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.SampleMembers;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.member.Bytes;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every kind of store must do; a new kind is a new subclass. */
abstract class PeerStoreContract {
  final Vertx vertx = Vertx.vertx();
  PeerStore store;

  abstract PeerStore openStore() throws Exception;

  @BeforeEach
  void open() throws Exception {
    store = openStore();
  }

  @AfterEach
  void close() throws Exception {
    await(store.close(1));
    await(vertx.close());
  }

  @Test
  void anEmptyStoreKnowsNothing() throws Exception {
    assertEquals(Optional.empty(), await(store.identity()));
    assertEquals(List.of(), await(store.peers()));
    assertEquals(List.of(), await(store.history(10)));
    await(store.prune(1, 1));
  }

  @Test
  void theIdentityComesBackAndIsOnlyRaised() throws Exception {
    await(store.write(Batch.of(new Identity("a", 1001, ""))));
    await(store.write(Batch.of(new Identity("a", 500, ""))));
    assertEquals(Optional.of(new Identity("a", 1001, "")), await(store.identity()));
    await(store.write(Batch.of(new Identity("a", 4_294_967_295L, ""))));
    assertEquals(Optional.of(new Identity("a", 4_294_967_295L, "")), await(store.identity()));
  }

  @Test
  void peersComeBackAsLastKnownAndByName() throws Exception {
    write(row(plain("b", MemberState.ALIVE, 1)), row(remembered("c")));
    write(row(plain("a", MemberState.LEFT, 2)), row(plain("b", MemberState.DEAD, 3)));
    assertEquals(
        List.of(plain("a", MemberState.LEFT, 2), plain("b", MemberState.DEAD, 3), remembered("c")),
        await(store.peers()));
  }

  @Test
  void failuresAreFoundWithTheirSuspicionAndTheirEnd() throws Exception {
    Member alive = plain("b", MemberState.ALIVE, 1);
    Member failed = plain("b", MemberState.DEAD, 1);
    List<MemberEvent> events =
        List.of(
            event("r", 1, MemberEventType.JOIN, SampleMembers.self("a", 1)),
            event("r", 2, MemberEventType.JOIN, alive),
            event("r", 3, MemberEventType.SUSPECT, plain("b", MemberState.SUSPECT, 1)),
            event("r", 4, MemberEventType.JOIN, plain("c", MemberState.ALIVE, 1)),
            event("r", 5, MemberEventType.FAILED, failed),
            event("r", 6, MemberEventType.UPDATE, failed),
            event("r", 7, MemberEventType.ALIVE, alive),
            event("r", 8, MemberEventType.UPDATE, alive),
            event("r", 9, MemberEventType.FAILED, failed),
            event("r", 10, MemberEventType.REAP, failed));
    write(events);
    long zero = events.get(0).at() - 1;
    long end = Long.MAX_VALUE;
    assertEquals(List.of(1L, 3L, 5L, 7L, 9L, 10L), numbers(store.failures(0, end, 9)));
    assertEquals(List.of(9L, 10L), numbers(store.failures(0, end, 1)));
    assertEquals(List.of(5L), numbers(store.failures(zero + 3, zero + 6, 9)));
    assertEquals(List.of(3L, 5L, 7L, 9L), numbers(store.failures("b", zero + 9, 9)));
    assertEquals(List.of(), numbers(store.failures("c", end, 9)));
  }

  private static List<Long> numbers(Future<List<MemberEvent>> events) throws Exception {
    return await(events).stream().map(MemberEvent::seq).toList();
  }

  @Test
  void theStartOfTheHistoryIsKnownOnceEventsAreDeleted() throws Exception {
    assertEquals(HistoryStart.COMPLETE, await(store.start()));
    List<MemberEvent> events = writeStableReapedAndBusy();
    assertEquals(HistoryStart.COMPLETE, await(store.start()));
    await(store.prune(0, 4));
    assertEquals(new HistoryStart(events.get(5).at()), await(store.start()));
  }

  @Test
  void notesCanBeReadWithoutUserEvents() throws Exception {
    HistoryNote partition = new HistoryNote(1, HistoryNote.PARTITION, List.of("b"), "");
    List<HistoryNote> notes =
        List.of(partition, new HistoryNote(2, HistoryNote.USER_EVENT, List.of("chat"), ""));
    await(
        store.write(
            new Batch(Optional.empty(), List.of(), List.of(), List.of(), List.of(), notes)));
    assertEquals(List.of(partition), await(store.notesWithoutUserEvents(0, 9, 1)));
  }

  @Test
  void aForgottenPeerIsGone() throws Exception {
    write(row(plain("a", MemberState.ALIVE, 1)), row(plain("b", MemberState.ALIVE, 1)));
    write(new PeerRow(plain("a", MemberState.LEFT, 1), 2, 2, true));
    assertEquals(List.of(plain("b", MemberState.ALIVE, 1)), await(store.peers()));
  }

  @Test
  void ofThoseThatAreGoneSomeAreRememberedAndAllThatAreThere() throws Exception {
    List<PeerRow> rows = new ArrayList<>();
    rows.add(new PeerRow(since(1, plain("there", MemberState.ALIVE, 1)), 1, 1, false));
    for (int i = 1; i <= PeerStore.MAX_PEERS + 1; i++) {
      rows.add(new PeerRow(since(i, plain("gone-" + i, MemberState.DEAD, 1)), i, i, false));
    }
    write(rows.toArray(PeerRow[]::new));
    await(store.prune(0, 10));
    assertEquals(PeerStore.MAX_PEERS + 1, await(store.peers()).size());
    assertEquals(Optional.empty(), await(store.peer("gone-1")), "seen longest ago");
    assertTrue(await(store.peer("there")).isPresent());
  }

  @Test
  void eventsComeBackWholeAndInOrder() throws Exception {
    List<MemberEvent> events = new ArrayList<>();
    long seq = 0;
    for (MemberEventType type : MemberEventType.values()) {
      events.add(
          event(
              "r",
              ++seq,
              type,
              type == MemberEventType.REAP ? remembered("f") : plain("a", MemberState.ALIVE, seq)));
    }
    write(events);
    assertEquals(events, await(store.history(100)));
    assertEquals(events.subList(5, 7), await(store.history(2)));
  }

  @Test
  void theHistoryOfOneMemberEndsWhereItIsAskedTo() throws Exception {
    List<MemberEvent> events = new ArrayList<>();
    for (int seq = 1; seq <= 9; seq++) {
      Member member = plain(seq % 3 == 0 ? "other" : "a", MemberState.ALIVE, seq);
      events.add(event("r", seq, MemberEventType.UPDATE, member));
    }
    write(events);
    long until = 1_700_000_000_005L;
    assertEquals(
        List.of(events.get(1), events.get(3), events.get(4)), await(store.history("a", until, 3)));
    assertEquals(List.of(), await(store.history("nobody", until, 3)));
    assertEquals(List.of(), await(store.history("a", 1_700_000_000_000L, 3)));
  }

  @Test
  void theLastEventOfEachNameUpToThenIsFound() throws Exception {
    List<MemberEvent> events = new ArrayList<>();
    for (int seq = 1; seq <= 6; seq++) {
      Member member = plain(seq % 2 == 0 ? "even" : "odd", MemberState.ALIVE, seq);
      events.add(event("r", seq, MemberEventType.UPDATE, member));
    }
    write(events);
    assertEquals(
        List.of(events.get(2), events.get(3)), await(store.lastOfEach(1_700_000_000_004L)));
    assertEquals(List.of(events.get(0)), await(store.lastOfEach(1_700_000_000_001L)));
    assertEquals(List.of(), await(store.lastOfEach(0)));
  }

  /** What was heard last counts, whatever the clock said. */
  @Test
  void theLastEventIsThatWhichWasHeardLast() throws Exception {
    MemberEvent early = event("r", 9, MemberEventType.FAILED, plain("a", MemberState.DEAD, 1));
    MemberEvent late = event("s", 1, MemberEventType.ALIVE, plain("a", MemberState.ALIVE, 2));
    write(List.of(early, late));
    assertEquals(List.of(late), await(store.lastOfEach(Long.MAX_VALUE)));
  }

  @Test
  void oneOfThePeersIsFoundByItsName() throws Exception {
    write(row(plain("a", MemberState.ALIVE, 1)), row(plain("b", MemberState.ALIVE, 1)));
    assertEquals(Optional.of(plain("b", MemberState.ALIVE, 1)), await(store.peer("b")));
    assertEquals(Optional.empty(), await(store.peer("c")));
  }

  @Test
  void theEventsOfASpanOfTimeAreFoundTheNewestIfThereAreMore() throws Exception {
    List<MemberEvent> events = joins(9); // at = 1_700_000_000_000 + seq
    write(events);
    long start = 1_700_000_000_000L;
    assertEquals(events.subList(2, 6), await(store.between(start + 2, start + 6, 100)));
    assertEquals(events.subList(4, 6), await(store.between(start + 2, start + 6, 2)));
    assertEquals(events, await(store.between(0, Long.MAX_VALUE, 9)));
    assertEquals(List.of(), await(store.between(start + 9, Long.MAX_VALUE, 9)));
  }

  @Test
  void evidenceComesBackWhole() throws Exception {
    Evidence evidence =
        new Evidence(
            "a",
            Optional.of(MemberAddress.parse("10.0.0.1:7946")),
            Optional.of(new Evidence.Accusation("a", List.of("b", "c"), 5, 4_000)),
            List.of(
                new Evidence.Attempt(7, Evidence.Way.INDIRECT, "b", Evidence.Outcome.NACK, 480.25)),
            OptionalDouble.of(0.42),
            3);
    MemberEvent plain = event("r", 1, MemberEventType.FAILED, plain("n", MemberState.DEAD, 1));
    MemberEvent event =
        new MemberEvent(
            "r", 1, 2, plain.type(), plain.member(), plain.counts(), "because", evidence);
    write(List.of(event));
    assertEquals(List.of(event), await(store.history(1)));
  }

  @Test
  void eventsBeyondAgeOrNumberAreForgotten() throws Exception {
    List<MemberEvent> events = joins(10); // at = 1_700_000_000_000 + seq
    write(events);
    await(store.prune(1_700_000_000_004L, 100));
    assertEquals(events.subList(3, 10), await(store.history(100)));
    await(store.prune(0, 2));
    assertEquals(events.subList(8, 10), await(store.history(100)));
    await(store.prune(0, 0));
    assertEquals(List.of(), await(store.history(100)));
  }

  /** Two members join, one of them is reaped, and a third keeps changing its tags. */
  private List<MemberEvent> writeStableReapedAndBusy() throws Exception {
    List<MemberEvent> events = new ArrayList<>();
    events.add(event("r", 1, MemberEventType.JOIN, plain("stable", MemberState.ALIVE, 1)));
    events.add(event("r", 2, MemberEventType.JOIN, plain("pod", MemberState.ALIVE, 1)));
    events.add(event("r", 3, MemberEventType.UPDATE, plain("stable", MemberState.ALIVE, 2)));
    events.add(event("r", 4, MemberEventType.REAP, plain("pod", MemberState.LEFT, 1)));
    for (int seq = 5; seq <= 10; seq++) {
      events.add(event("r", seq, MemberEventType.UPDATE, plain("busy", MemberState.ALIVE, seq)));
    }
    await(
        store.write(
            new Batch(Optional.empty(), events.stream().map(PeerRow::of).toList(), events)));
    return events;
  }

  private List<Member> listAt(long at) throws Exception {
    return Film.members(await(store.lastOfEach(at)));
  }

  @Test
  void pruningChangesNoMomentThatTheHistoryStillCovers() throws Exception {
    List<MemberEvent> events = writeStableReapedAndBusy();
    Map<Long, List<Member>> before = new TreeMap<>();
    for (MemberEvent event : events) {
      before.put(event.at(), listAt(event.at()));
    }
    for (int deleted = 1; deleted <= events.size(); deleted++) {
      long start = events.get(deleted - 1).at();
      boolean byAge = deleted % 2 == 0;
      await(byAge ? store.prune(start + 1, 100) : store.prune(0, events.size() - deleted));
      assertEquals(events.subList(deleted, events.size()), await(store.history(100)));
      for (Map.Entry<Long, List<Member>> moment : before.entrySet()) {
        List<Member> expected = moment.getKey() < start ? List.of() : moment.getValue();
        assertEquals(
            expected, listAt(moment.getKey()), deleted + " deleted, at " + moment.getKey());
      }
    }
    await(store.prune(0, 0));
    assertEquals(List.of(), await(store.lastOfEach(Long.MAX_VALUE)), "no history is retained");
  }

  @Test
  void aRecordingFromBeforeTheHistoryBeginsWithTheStableMembers() throws Exception {
    List<MemberEvent> events = writeStableReapedAndBusy();
    await(store.prune(0, 2));
    StoredFilm stored = new StoredFilm(store, "me", events.get(9).at() + 1_000);
    FilmRequest all = new FilmRequest(0, Long.MAX_VALUE);
    Film film = Film.ofJson(await(stored.read(all)).call());
    assertEquals(List.of(events.get(2).member(), events.get(7).member()), film.members());
    assertEquals(events.subList(8, 10), film.events());
    assertEquals(8, film.seq());
    await(store.prune(Long.MAX_VALUE, 2));
    film = Film.ofJson(await(stored.read(all)).call());
    assertEquals(List.of(events.get(2).member(), events.get(9).member()), film.members());
    assertEquals(events.get(9).at(), film.from());
  }

  @Test
  void namesThatNeverReturnLeaveNothingBehindInTheHistory() throws Exception {
    List<MemberEvent> events = new ArrayList<>();
    for (int pod = 0; pod < 200; pod++) {
      events.add(
          event("r", 2 * pod + 1, MemberEventType.JOIN, plain("p" + pod, MemberState.ALIVE, 1)));
      events.add(
          event("r", 2 * pod + 2, MemberEventType.REAP, plain("p" + pod, MemberState.DEAD, 1)));
    }
    await(
        store.write(
            new Batch(Optional.empty(), events.stream().map(PeerRow::of).toList(), events)));
    await(store.prune(0, 2));
    assertEquals(
        List.of(events.get(397), events.get(399)), await(store.lastOfEach(Long.MAX_VALUE)));
  }

  @Test
  void afterAPruneNewEventsStillComeLast() throws Exception {
    write(joins(3));
    await(store.prune(0, 0));
    MemberEvent next = event("s", 1, MemberEventType.JOIN, plain("z", MemberState.ALIVE, 1));
    write(List.of(next));
    assertEquals(List.of(next), await(store.history(1)));
  }

  @Test
  void whoDidWhatComesBackInOrderAndIsForgottenLikeEvents() throws Exception {
    List<AuditEntry> entries =
        List.of(
            new AuditEntry(5, "ada", "192.0.2.7", "127.0.0.1", "force-leave", "b", "done", 200),
            new AuditEntry(6, "", "192.0.2.8", "", "login", "", "failed", 400),
            new AuditEntry(7, "local", "::1", "", "leave", "", "unknown", 0));
    await(store.keep(entries.subList(0, 1)));
    await(store.keep(entries.subList(1, 3)));
    assertEquals(entries, await(store.audit(0, 100, 10)));
    assertEquals(entries.subList(1, 2), await(store.audit(5, 6, 10)));
    assertEquals(entries.subList(2, 3), await(store.audit(0, 100, 1)));
    await(store.prune(6, 100));
    assertEquals(entries.subList(1, 3), await(store.audit(0, 100, 10)));
    await(store.prune(0, 1));
    assertEquals(entries.subList(2, 3), await(store.audit(0, 100, 10)));
  }

  @Test
  void whoSawAnotherGroupComesBackWithItsLastEndAndIsForgottenWhenThatIsOld() throws Exception {
    Disagreement early = new Disagreement("b", 10, 20);
    Disagreement late = new Disagreement("a", 30, 40);
    Disagreement later = new Disagreement("b", 30, 90);
    disagree(early, late, new Disagreement("b", 30, 50));
    disagree(later);
    assertEquals(List.of(early, late, later), await(store.disagreements(0, 100, 10)));
    assertEquals(List.of(late, later), await(store.disagreements(20, 30, 10)));
    assertEquals(List.of(early), await(store.disagreements(19, 29, 10)));
    assertEquals(List.of(later), await(store.disagreements(0, 100, 1)));
    await(store.prune(40, 100));
    assertEquals(List.of(late, later), await(store.disagreements(0, 100, 10)));
    await(store.prune(0, 1));
    assertEquals(List.of(later), await(store.disagreements(0, 100, 10)));
  }

  @Test
  void notesAreStoredOnceAndPrunedByAgeAndNumber() throws Exception {
    HistoryNote deploy = new HistoryNote(10, HistoryNote.USER_EVENT, List.of("deploy"), "v2 ü");
    HistoryNote split = new HistoryNote(20, HistoryNote.PARTITION, List.of("a,b", "c"), "");
    HistoryNote ended = new HistoryNote(30, HistoryNote.PARTITION_ENDED, List.of("c"), "");
    for (List<HistoryNote> notes : List.of(List.of(deploy, split), List.of(split, ended))) {
      await(
          store.write(
              new Batch(Optional.empty(), List.of(), List.of(), List.of(), List.of(), notes)));
    }
    assertEquals(List.of(deploy, split, ended), await(store.notes(0, 100, 10)));
    assertEquals(List.of(split), await(store.notes(10, 20, 10)));
    assertEquals(List.of(ended), await(store.notes(0, 100, 1)));
    await(store.prune(20, 100));
    assertEquals(List.of(split, ended), await(store.notes(0, 100, 10)));
    await(store.prune(0, 1));
    assertEquals(List.of(ended), await(store.notes(0, 100, 10)));
  }

  private void disagree(Disagreement... all) throws Exception {
    await(store.write(new Batch(Optional.empty(), List.of(), List.of(), List.of(), List.of(all))));
  }

  @Test
  void aStrangerWhoTriesWithoutEndDrivesOutNothingThatWasDone() throws Exception {
    AuditEntry done = new AuditEntry(1, "ada", "::1", "", "leave", "", "done", 200);
    await(store.keep(List.of(done)));
    for (int round = 0; round < 3; round++) {
      AuditEntry refused = new AuditEntry(2 + round, "", "::2", "", "login", "", "refused", 401);
      await(store.keep(Collections.nCopies(PeerStore.MAX_REFUSED - 1, refused)));
    }
    List<AuditEntry> kept = await(store.audit(0, 100, 10_000));
    assertEquals(PeerStore.MAX_REFUSED + 1, kept.size());
    assertEquals(done, kept.get(0));
    assertEquals(4, kept.get(kept.size() - 1).at());
    await(store.prune(0, PeerStore.MAX_REFUSED));
    assertEquals(done, await(store.audit(0, 100, 10_000)).get(0), "the number holds for the rest");
    await(store.prune(0, 0));
    assertEquals(List.of(), await(store.audit(0, 100, 10)));
  }

  private static Member since(long since, Member member) {
    return new Member(
        member.name(),
        member.address(),
        member.state(),
        member.incarnation(),
        member.tags(),
        since,
        false,
        member.dialect(),
        member.details());
  }

  static List<MemberEvent> joins(int number) {
    List<MemberEvent> events = new ArrayList<>();
    for (int seq = 1; seq <= number; seq++) {
      Member member = plain("m" + seq, MemberState.ALIVE, seq);
      events.add(event("r", seq, MemberEventType.JOIN, member));
    }
    return events;
  }

  static PeerRow row(Member member) {
    return new PeerRow(member, 1, 1, false);
  }

  /** All that is kept of a member of which everything is known: no round trip, no suspicion. */
  static Member remembered(String name) {
    Member full = full(name);
    return new Member(
        name,
        full.address(),
        full.state(),
        full.incarnation(),
        full.tags(),
        full.since(),
        false,
        full.dialect(),
        new MemberDetails(
            full.details().awayUntil(),
            MemberDetails.NONE.rttMillis(),
            MemberDetails.NONE.suspicion(),
            full.details().version()));
  }

  void write(PeerRow... rows) throws Exception {
    await(store.write(new Batch(Optional.empty(), List.of(rows), List.of())));
  }

  void write(List<MemberEvent> events) throws Exception {
    await(store.write(new Batch(Optional.empty(), List.of(), events)));
  }

  @Test
  void stateComesBackAsLastWrittenAndByOwnerAndKey() throws Exception {
    StateEntry load = entry("b", "load", "0.5", 2, OptionalLong.of(9_000));
    StateEntry role = entry("a", "role", "\"web\"", 1, OptionalLong.empty());
    writeState(entry("b", "load", "0.4", 1, OptionalLong.empty()), role);
    writeState(load, entry("a", "gone", "1", 3, OptionalLong.empty()));
    writeState(entry("a", "gone", "", 4, OptionalLong.empty()));
    assertEquals(List.of(role, load), await(store.state()));
    await(store.prune(9_001, 10));
    assertEquals(List.of(role), await(store.state()), "what has expired is forgotten");
  }

  private void writeState(StateEntry... entries) throws Exception {
    await(store.write(new Batch(Optional.empty(), List.of(), List.of(), List.of(entries))));
  }

  static StateEntry entry(
      String peer, String key, String value, long counter, OptionalLong expiresAt) {
    StateVersion version = new StateVersion(1_764_236_327_000L, counter);
    return new StateEntry(peer, key, Bytes.ofText(value), version, 7, expiresAt, "ops", false);
  }
}

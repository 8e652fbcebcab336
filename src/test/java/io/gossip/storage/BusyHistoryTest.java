package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.plain;
import static io.gossip.member.MemberEventType.ALIVE;
import static io.gossip.member.MemberEventType.FAILED;
import static io.gossip.member.MemberEventType.JOIN;
import static io.gossip.member.MemberEventType.SUSPECT;
import static io.gossip.member.MemberEventType.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.bus.SampleMembers;
import io.gossip.bus.Why;
import io.gossip.bus.WhyRequest;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.monitoring.health.History;
import io.gossip.monitoring.health.Sentence;
import io.gossip.monitoring.health.history.BeforeFilm;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.monitoring.health.history.HistoryStart;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** What the history and {@code why} tell when other events outnumber the failures. */
@Slow
class BusyHistoryTest {
  private static final long NOW = 2_000_000_000_000L;

  private final PeerStore store = new MemoryStore(Optional.empty(), List.of(), 100_000);
  private long seq;

  private MemberEvent happen(int times, MemberEventType type, String name) {
    MemberState state =
        type == FAILED
            ? MemberState.DEAD
            : type == SUSPECT ? MemberState.SUSPECT : MemberState.ALIVE;
    List<MemberEvent> events = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      seq++;
      events.add(SampleMembers.event("r", seq, type, plain(name, state, seq)));
    }
    store.write(new Batch(Optional.empty(), List.of(), events));
    return events.get(0);
  }

  private MemberEvent crashAndReturn() {
    happen(1, SUSPECT, "b");
    MemberEvent failure = happen(1, FAILED, "b");
    happen(1, ALIVE, "b");
    return failure;
  }

  private JsonObject period(long from, long until) throws Exception {
    return await(new StoredPeriod(store, "a", NOW).read(new FilmRequest(from, until))).call();
  }

  private History history(long from) throws Exception {
    JsonObject json = period(from, Long.MAX_VALUE);
    return History.of(Film.ofJson(json), BeforeFilm.in(json), HistoryNote.in(json), List.of());
  }

  private static List<String> summary(History history) {
    return history.summary().stream().map(Sentence::toString).toList();
  }

  private Why why(OptionalLong at) throws Exception {
    return await(new StoredWhy(store, "a", new WhyRequest("b", at)).read());
  }

  @Test
  void updatesHideNoFailure() throws Exception {
    happen(1, JOIN, "b");
    happen(6_000, UPDATE, "b");
    MemberEvent first = crashAndReturn();
    happen(6_000, UPDATE, "b");
    happen(1, FAILED, "c");
    happen(6_000, UPDATE, "b");
    happen(1, ALIVE, "c");

    History history = history(0);
    assertThat(summary(history).get(0)).isEqualTo("2 incidents were recorded in this period.");
    assertThat(summary(history).get(1)).contains("only failures and findings are listed");
    assertThat(history.incidents()).allMatch(incident -> incident.millis().isPresent());
    assertThat(history.from()).isLessThanOrEqualTo(first.at());

    Why why = why(OptionalLong.empty());
    assertThat(why.events().subList(0, 4))
        .extracting(MemberEvent::type)
        .containsExactly(SUSPECT, FAILED, ALIVE, UPDATE);
    assertThat(why.sentences()).hasSize(why.events().size() + 1);
    assertThat(why.sentences().get(0)).endsWith("only failures are shown.");
  }

  @Test
  void aRecordingAloneClaimsNothingAboutWhatItOmits() throws Exception {
    crashAndReturn();
    happen(6_000, UPDATE, "b");
    Film film = Film.ofJson(period(0, Long.MAX_VALUE));
    assertThat(summary(History.of(film, List.of(), List.of())))
        .containsExactly(
            "No changes were recorded in the known part of this period.",
            "Events before " + HistoryStart.moment(film.from()) + " are omitted.");
  }

  @Test
  void userEventsHideNoPartition() throws Exception {
    long at = happen(1, JOIN, "b").at();
    List<HistoryNote> notes = new ArrayList<>();
    notes.add(new HistoryNote(at + 1, HistoryNote.PARTITION, List.of("b"), ""));
    for (int i = 0; i < 2 * HistoryNote.MAX_LISTED; i++) {
      notes.add(new HistoryNote(at + 2 + i, HistoryNote.USER_EVENT, List.of("chat"), "hi"));
    }
    store.write(new Batch(Optional.empty(), List.of(), List.of(), List.of(), List.of(), notes));
    assertThat(history(0).steps())
        .anyMatch(step -> step.sentence().toString().startsWith("A network partition"));
  }

  @Test
  void bothSayWhereTheyBeginOnceEventsAreDeleted() throws Exception {
    MemberEvent failure = crashAndReturn();
    long deletedUntil = happen(1, UPDATE, "b").at();
    happen(10, UPDATE, "b");
    await(store.prune(0, 10));
    String begins = "history begins at " + HistoryStart.moment(deletedUntil);

    assertThat(summary(history(0)))
        .containsExactly(
            "No changes were recorded in the known part of this period.",
            "The " + begins + "; earlier events are no longer kept.");
    assertThat(summary(history(deletedUntil)))
        .containsExactly("No changes were recorded in this period.");
    assertThat(why(OptionalLong.empty()).sentences().get(0)).contains(begins);
    assertThatThrownBy(() -> why(OptionalLong.of(failure.at()))).hasMessageContaining(begins);
    assertThatThrownBy(() -> period(0, failure.at())).hasMessageContaining(begins);
  }

  @Test
  void bothSayThatTheyOmitFailuresBeyondTheirLimits() throws Exception {
    for (int i = 0; i <= Film.MAX_EVENTS; i++) {
      crashAndReturn();
    }
    happen(6_000, UPDATE, "b");
    assertThat(summary(history(0))).anyMatch(text -> text.startsWith("Events before"));
    assertThat(why(OptionalLong.empty()).sentences().get(0)).contains("use --at");
  }
}

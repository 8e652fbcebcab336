package io.gossip.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.member.Member;
import io.gossip.member.MemberEvent;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.MemoryStore;
import io.vertx.core.eventbus.ReplyException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which part of the history a recording contains. Event n is n ms after the start. */
class StoredFilmTest {
  private static final long START = 1_700_000_000_000L;
  private static final long NOW = START + 20_000;

  private final MemoryStore store = new MemoryStore(Optional.empty(), List.of(), 10_000);

  private void happened(int events) {
    store.write(new Batch(Optional.empty(), List.of(), PeerStoreContract.joins(events)));
  }

  private Film read(long from, long until) throws Exception {
    FilmRequest asked = new FilmRequest(from, until);
    return Film.ofJson(new StoredFilm(store, "me", NOW).read(asked).result().call());
  }

  private static List<Long> numbers(Film film) {
    return film.events().stream().map(MemberEvent::seq).toList();
  }

  @Test
  void startsWithTheMembersAtThatTime() throws Exception {
    happened(9);
    Film film = read(START + 3, START + 6);
    assertEquals(List.of("m1", "m2", "m3"), film.members().stream().map(Member::name).toList());
    assertEquals(List.of(4L, 5L, 6L), numbers(film));
    assertEquals(3, film.seq());
    assertEquals(START + 3, film.from());
    assertEquals(START + 6, film.until());
    assertFalse(film.truncated());
  }

  @Test
  void isEmptyBeforeTheFirstEvent() throws Exception {
    happened(2);
    Film film = read(0, Long.MAX_VALUE);
    assertEquals(List.of(), film.members());
    assertEquals(START + 1, film.from());
    assertEquals(NOW, film.until(), "no film ends later than now");
    assertEquals(0, film.seq());
    assertEquals(List.of(1L, 2L), numbers(film));
  }

  @Test
  void anOversizedPeriodReturnsItsNewestPartAndIsMarked() throws Exception {
    happened(Film.MAX_EVENTS + 7);
    Film film = read(START + 1, Long.MAX_VALUE);
    assertTrue(film.truncated());
    assertEquals(Film.MAX_EVENTS, film.events().size());
    assertEquals(START + 7, film.from());
    assertEquals(7, film.members().size());
    assertEquals(8, numbers(film).get(0));
  }

  @Test
  void reportsThatThereIsNoHistory() {
    ReplyException nothing = assertThrows(ReplyException.class, () -> read(0, START));
    assertEquals(FailureCode.NOT_FOUND.code(), nothing.failureCode());
  }
}

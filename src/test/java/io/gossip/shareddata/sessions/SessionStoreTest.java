package io.gossip.shareddata.sessions;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.gossip.member.Bytes;
import io.gossip.shareddata.sessions.SlowData.Write;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.ClusterSerializable;
import io.vertx.ext.web.Session;
import io.vertx.ext.web.sstore.SessionStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Two members on the same maps, which the tests call in the way that SessionHandler does. */
class SessionStoreTest {
  private static final Vertx VERTX = Vertx.vertx();
  private static final long TIMEOUT = 1_800_000;

  private final SlowData data = new SlowData(VERTX);
  private final SessionStore here = SharedSessionStore.create(VERTX, data);
  private final SessionStore there = SharedSessionStore.create(VERTX, data);

  @AfterAll
  static void close() throws TimeoutException {
    await(VERTX.close());
  }

  private record Response(String cookie, Future<Void> saved) {}

  private static Response respond(SessionStore store, Session session) {
    boolean regenerated = session.isRegenerated();
    session.setAccessed();
    String cookie = session.value();
    Future<Void> deleted = regenerated ? store.delete(session.oldId()) : Future.succeededFuture();
    return new Response(cookie, deleted.compose(_ -> store.put(session)));
  }

  private static String save(SessionStore store, Session session) throws TimeoutException {
    Response response = respond(store, session);
    await(response.saved);
    return response.cookie;
  }

  private String create(Map<String, Object> values) throws TimeoutException {
    Session session = here.createSession(TIMEOUT);
    values.forEach(session::put);
    return save(here, session);
  }

  private Map<String, Object> read(String cookie) throws TimeoutException {
    return await(there.get(cookie)).data();
  }

  @Test
  void theNextRequestWaitsForANewIdWhateverTheClocks() throws Exception {
    Session reused = await(here.get(create(Map.of("cart", 1))));
    reused.destroy();
    List<Session> logins =
        List.of(
            here.createSession(TIMEOUT), reused, await(here.get(create(Map.of()))).regenerateId());

    for (Session login : logins) {
      Promise<Void> release = data.delayWrites();
      String cookie = respond(here, login.put("user", "ada")).cookie;
      data.clock.addAndGet(40_000);
      Future<Session> next = there.get(cookie);
      await(VERTX.timer(20));
      assertThat(next.isComplete()).isFalse();
      release.complete();
      assertThat(await(next).data()).containsOnly(entry("user", "ada"));
    }
  }

  @Test
  void aChangeKeepsTheCookieAndItsMemberWaitsForIt() throws Exception {
    String cookie = create(Map.of());
    Session session = await(there.get(cookie)).put("cart", 1);
    assertThat(session.isRegenerated()).isFalse();

    Promise<Void> release = data.delayWrites();
    assertThat(respond(there, session).cookie).isEqualTo(cookie);
    Future<Session> next = there.get(cookie);
    release.complete();

    assertThat(await(next).data()).containsOnly(entry("cart", 1));
  }

  @Test
  void aRequestDoesNotWaitForAWriteThatCannotCome() throws Exception {
    String loggedOut = create(Map.of("user", "ada"));
    await(here.delete(loggedOut));
    data.delayWrites().fail("refused");
    String refused = respond(here, here.createSession(TIMEOUT)).cookie;

    for (String cookie :
        List.of(loggedOut, refused, "a-1-" + data.now(), "a-1-" + "9".repeat(30))) {
      data.reads.set(0);
      assertThat(await(there.get(cookie))).isNull();
      assertThat(data.reads).as("reads of two maps").hasValueLessThanOrEqualTo(4);
    }
  }

  @Test
  void aRefusedLoginLeadsBackToTheOldSession() throws Exception {
    String cookie = create(Map.of("cart", 1));
    Session login = await(here.get(cookie)).regenerateId().put("user", "ada");
    assertThat(cookie).startsWith(login.oldId());
    data.delayWrites().fail("refused");

    Response refused = respond(here, login);
    assertThatThrownBy(() -> await(refused.saved)).hasMessageContaining("refused");
    Session next = await(there.get(refused.cookie));

    assertThat(next.data()).containsOnly(entry("cart", 1));
    assertThat(next.isRegenerated()).isTrue();
    assertThat(save(there, next)).isEqualTo(cookie);
    assertThat(read(cookie)).containsOnly(entry("cart", 1));
  }

  @Test
  void theOldIdHasNoValuesAndKeepsNoneButGetsNoNewCookie() throws Exception {
    String old = save(here, here.createSession(60_000).put("cart", 1));
    String current = save(here, await(here.get(old)).regenerateId().put("user", "ada"));

    Session late = await(there.get(old));
    assertThat(late.data()).isEmpty();
    assertThat(late.isRegenerated()).isFalse();
    assertThat(late.timeout()).isEqualTo(60_000);
    assertThat(save(there, late)).isEqualTo(old);
    assertThatThrownBy(() -> save(there, late.put("cart", 2)))
        .hasMessageContaining("regenerated its ID");
    assertThat(await(there.get(late.id()))).isNull();
    assertThat(read(save(there, await(there.get(old)).regenerateId()))).isEmpty();
    assertThat(read(current)).containsOnly(entry("cart", 1), entry("user", "ada"));
  }

  @Test
  void concurrentChangesOfDifferentKeysAreMerged() throws Exception {
    String cookie = create(Map.of("cart", JsonObject.of("tea", 1), "flash", "hello"));
    Session first = await(here.get(cookie));
    Session second = await(there.get(cookie));

    first.<JsonObject>get("cart").put("tea", 2);
    second.put("theme", "dark").remove("flash");
    save(here, first);
    save(there, second);
    save(there, second.put("theme", "light"));

    assertThat(read(cookie))
        .containsOnly(entry("cart", JsonObject.of("tea", 2)), entry("theme", "light"));
  }

  @Test
  void theSecondChangeOfAKeyFailsEvenWithAnEqualValueButKeepsItsOtherKeys() throws Exception {
    String cookie = create(Map.of("count", 1, "user", "ada"));
    Session first = await(here.get(cookie));
    Session second = await(there.get(cookie));

    save(here, first.put("count", 2));
    second.put("count", 2).remove("user");

    assertThatThrownBy(() -> save(there, second))
        .hasMessageContaining("keys [count]: a concurrent request has changed them first");
    assertThat(read(cookie)).containsOnly(entry("count", 2));
  }

  @Test
  void aLogoutHoldsAgainstEveryRunningRequest() throws Exception {
    String cookie = create(Map.of("user", "ada"));
    Session reading = await(there.get(cookie));
    Session changing = await(there.get(cookie));
    Session regenerating = await(here.get(cookie));
    data.clock.addAndGet(TIMEOUT / 2);

    await(here.delete(reading.id()));

    save(there, reading);
    assertThatThrownBy(() -> save(there, changing.put("cart", 1)))
        .hasMessageContaining("another request has destroyed it");
    assertThat(read(save(here, regenerating.regenerateId().put("cart", 1))))
        .containsOnly(entry("cart", 1));
    assertThat(await(there.get(cookie))).isNull();
  }

  @Test
  void aSessionThatIsUsedAfterItsDestructionInheritsNothing() throws Exception {
    String cookie = create(Map.of("cart", 1));
    Session logout = await(here.get(cookie));
    save(there, await(there.get(cookie)).put("user", "ada"));

    logout.destroy();

    assertThat(read(save(here, logout.put("flash", "bye")))).containsOnly(entry("flash", "bye"));
    assertThat(await(there.get(cookie))).isNull();
  }

  @Test
  void aDestructionHoldsIfTheNextSessionCannotBeStored() throws Exception {
    String cookie = create(Map.of("user", "ada"));
    Session logout = await(here.get(cookie));
    logout.destroy();
    logout.data().put("socket", new Object());

    Response refused = respond(here, logout);

    assertThat(await(there.get(refused.cookie))).isNull();
    assertThat(await(there.get(cookie))).isNull();
  }

  @Test
  void bothLoginsOfADoubleClickKeepTheCart() throws Exception {
    String cookie = create(Map.of("cart", 1));
    Session first = await(here.get(cookie));
    Session second = await(there.get(cookie));
    save(there, await(there.get(cookie)).put("theme", "dark"));
    int sessions = await(there.size());

    assertThat(read(save(here, first.regenerateId().put("user", "ada"))))
        .containsOnly(entry("cart", 1), entry("theme", "dark"), entry("user", "ada"));
    assertThat(read(save(there, second.regenerateId().put("user", "ada"))))
        .containsOnly(entry("cart", 1), entry("user", "ada"));
    assertThat(await(there.size())).isEqualTo(sessions + 1);
  }

  @Test
  void twoSavesOfOneRequestDoNotConflict() throws Exception {
    Session session = await(here.get(create(Map.of())));
    Promise<Void> release = data.delayWrites();
    Future<Void> first = here.put(session.put("step", 1));
    Future<Void> second = here.put(session.put("step", 2));

    release.complete();

    await(Future.all(first, second));
    assertThat(read(session.id())).containsOnly(entry("step", 2));
  }

  @Test
  void aSaveThatWaitsDoesNotBringBackItsDestroyedSession() throws Exception {
    Session session = await(here.get(create(Map.of("user", "ada"))));
    Promise<Void> release = data.delayWrites();
    here.put(session.put("step", 1));
    Future<Void> waiting = here.put(session.put("step", 2));
    session.destroy();
    Future<Void> logout = here.delete(session.id());

    release.complete();

    await(Future.all(waiting, logout));
    assertThat(await(there.get(session.id()))).isNull();
  }

  @Test
  void unchangedSessionsAreSeldomWrittenAndExpireAtMostATenthLate() throws Exception {
    // The serialized form of this map has its capacity, which reading it changes.
    Map<String, Integer> prices = new HashMap<>(1_024);
    prices.put("tea", 3);
    String cookie = create(Map.of("prices", prices, "bytes", new byte[] {1}));
    long expiry = data.now() + (Long) data.writes.removeFirst().arguments().getLast();
    Random random = new Random(1);
    int renewals = 0;

    for (int request = 0; request < 1_000; request++) {
      long now = data.clock.addAndGet(random.nextInt(10_000));
      Session session = await(there.get(cookie));
      assertThat(session.isRegenerated()).isFalse();
      assertThat(save(there, session)).isEqualTo(cookie);
      if (!data.writes.isEmpty()) {
        expiry = now + (Long) data.writes.getLast().arguments().getLast();
        data.writes.clear();
        renewals++;
      }
      assertThat(expiry - now).isBetween(TIMEOUT + TIMEOUT / 20, TIMEOUT + TIMEOUT / 10);
    }
    assertThat(renewals).isBetween(45, 60);
  }

  /** It lacks the constructor that reading it needs. */
  private record Unreadable(int number) implements ClusterSerializable {
    @Override
    public void writeToBuffer(Buffer buffer) {
      buffer.appendInt(number);
    }

    @Override
    public int readFromBuffer(int position, Buffer buffer) {
      return position + Integer.BYTES;
    }
  }

  @Test
  void aValueThatCannotBeStoredIsRefusedAtOnceAndNamesItsKey() {
    Session session = here.createSession(TIMEOUT);
    for (Object value :
        List.of(
            new Object(),
            Thread.State.NEW,
            List.of(Thread.State.NEW),
            JsonObject.of("socket", new Object()),
            new Unreadable(1),
            "x".repeat(1_000),
            Buffer.buffer(new byte[1_000]))) {
      for (ThrowingCallable put :
          List.<ThrowingCallable>of(
              () -> session.put("role", value),
              () -> session.putIfAbsent("role", value),
              () -> session.computeIfAbsent("role", _ -> value))) {
        assertThatThrownBy(put)
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageStartingWith("Cannot store the session's key role: ");
      }
    }
    assertThat(session.isEmpty()).isTrue();
  }

  @Test
  void aValueThatIsSpoiledAfterItsPutFailsTheSave() {
    List<Object> sockets = new ArrayList<>();
    Session session = here.createSession(TIMEOUT).put("sockets", sockets);
    sockets.add(new Object());

    assertThatThrownBy(() -> save(here, session))
        .hasMessageContaining("Cannot store the session's key sockets");
  }

  @Test
  void theStoredFormatIsFixedAndHasNoId() throws Exception {
    String cookie = create(Map.of("b", Buffer.buffer("x")));
    Write write = data.writes.getFirst();
    byte[] entry = (byte[]) write.arguments().get(1);

    assertThat((String) write.arguments().getFirst()).doesNotContain(cookie.substring(0, 8));
    assertThat(HexFormat.of().formatHex(entry))
        .isEqualTo(
            "01" // format
                + "00000001" // version
                + "000001a3185c5000" // issuedAt
                + "00000000001b7740" // timeout
                + "000001a3185c5000" // writtenAt
                + "0000000162" // key
                + "0000000f0000000001000000000a0000000178");
    assertThat(read(cookie)).containsOnly(entry("b", Buffer.buffer("x")));
    assertThat(SessionValues.encode("k", "x", null)).isEqualTo(Bytes.ofHex("0178"));
    entry[0] = 2;
    assertThatThrownBy(() -> read(cookie)).hasMessageContaining("a session of format 2");
  }
}

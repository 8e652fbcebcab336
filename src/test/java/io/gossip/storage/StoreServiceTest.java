package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.FilmRequest;
import io.gossip.bus.internal.MemberJson;
import io.gossip.member.Evidence;
import io.gossip.member.Member;
import io.gossip.member.MemberCounts;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.monitoring.health.history.HistoryNote;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.NotOurs;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The classes between the event bus and a store, tested with a scripted store. */
class StoreServiceTest {
  private static final long START = 1_700_000_000_000L;

  private final Vertx vertx = Vertx.vertx();
  private final StorageOptions options = new StorageOptions().setBatchMillis(5_000);
  private final MemoryStore memory = new MemoryStore(Optional.empty(), List.of(), 10_000);
  private final Map<String, Supplier<Object>> script = new HashMap<>();
  private final PeerStore store =
      (PeerStore)
          Proxy.newProxyInstance(
              PeerStore.class.getClassLoader(),
              new Class<?>[] {PeerStore.class},
              (proxy, method, arguments) ->
                  script.containsKey(method.getName())
                      ? script.get(method.getName()).get()
                      : method.invoke(memory, arguments));

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Keeper keeper() throws Exception {
    return await(Keeper.of(vertx, options, new StoreOpener.Opened(store, ""), () -> START));
  }

  private static HistoryNote note(int number) {
    return new HistoryNote(START + number, HistoryNote.USER_EVENT, List.of("deploy"), "");
  }

  private static MemberEvent join(String run, long seq, long at, String name) {
    Member member = plain(name, MemberState.ALIVE, 1);
    MemberCounts counts = new MemberCounts(1, 0, 0, 0, 0);
    return new MemberEvent(run, seq, at, MemberEventType.JOIN, member, counts, "", Evidence.NONE);
  }

  @Test
  void theFirstSigningKeyIsKeptAndReturnedOnlyToAPeerThatSigns() throws Exception {
    Keeper keeper = keeper();
    assertFalse(keeper.hasServed());
    for (String offered : List.of("first", "second")) {
      JsonObject request = JsonObject.of("name", "me", "signingKey", offered);
      assertEquals("first", await(keeper.open(request)).getString("signingKey"));
    }
    assertFalse(await(keeper.open(new JsonObject())).containsKey("signingKey"));
    assertTrue(keeper.hasServed());
  }

  @Test
  void aNameConflictSaysWhereTheStoreIs() throws Exception {
    await(memory.write(Batch.of(new Identity("me", 5, ""))));
    JsonObject request = JsonObject.of("name", "other");
    options.setKind(StorageOptions.MEMORY);
    String message = keeper().open(request).cause().getMessage();
    assertTrue(message.contains("the in-memory store"), message);
  }

  @Test
  void theNextIncarnationExceedsBothTheStoredAndTheCachedReservation() throws Exception {
    await(memory.write(Batch.of(new Identity("me", 5, ""))));
    Keeper keeper = keeper();
    await(memory.write(Batch.of(new Identity("me", 50, ""))));
    assertEquals(51, await(keeper.open(new JsonObject())).getLong("incarnation"));

    script.put("identity", () -> Future.succeededFuture(Optional.of(new Identity("me", 5, ""))));
    assertEquals(1052, await(keeper.open(new JsonObject())).getLong("incarnation"));
  }

  @Test
  void publishedAndSubmittedStateIsStoredBeforeTheReply() throws Exception {
    StateEntry published = PeerStoreContract.entry("a", "k", "1", 1, OptionalLong.empty());
    StateEntry submitted = PeerStoreContract.entry("b", "k", "2", 1, OptionalLong.empty());
    Keeper keeper = keeper();
    keeper.stateHeard(StateJson.encode(published));
    assertEquals(new JsonObject(), await(keeper.keepState(StateJson.encode(submitted))));
    assertEquals(List.of(published, submitted), await(memory.state()));
  }

  @Test
  void prunesOnceMoreThanAQuarterOfTheHistoryIsNew() throws Exception {
    options.setHistoryMaxEvents(4_400);
    Keeper keeper = keeper();
    Promise<Void> pruned = Promise.promise();
    script.put("prune", () -> complete(pruned));
    for (int i = 1; i <= 1_100; i++) {
      keeper.noted(note(i));
    }
    assertFalse(pruned.future().isComplete());
    keeper.noted(note(1_101));
    assertTrue(pruned.future().isComplete());
    assertEquals(1_101, await(memory.notes(0, Long.MAX_VALUE, 2_000)).size());
  }

  private static Future<Void> complete(Promise<Void> promise) {
    promise.tryComplete();
    return promise.future();
  }

  @Test
  void theCurrentMemberListIncludesEventsFromAFastClock() throws Exception {
    Keeper keeper = keeper();
    keeper.heard(MemberJson.encode(join("r", 1, START - 5, "a")));
    keeper.heard(MemberJson.encode(join("r", 2, START + 5, "b")));
    assertEquals(1, await(keeper.history(JsonObject.of("at", START - 1))).getLong("seq"));
    assertEquals(2, await(keeper.history(JsonObject.of("at", START))).getLong("seq"));
  }

  @Test
  void statisticsReportTheMostUrgentProblem() throws Exception {
    Keeper keeper = keeper();
    script.put("refusals", () -> 3L);
    assertEquals(3, keeper.stats().getLong("failed"));
    script.put("notice", () -> "repaired");
    assertEquals("repaired", keeper.stats().getString("problem"));
    script.put("problem", () -> "damaged");
    assertEquals("damaged", keeper.stats().getString("problem"));

    script.put("verify", () -> Promise.promise().future());
    for (int i = 0; i < 11; i++) {
      keeper.verify();
    }
    assertTrue(keeper.stats().getString("problem").startsWith("the disk has not responded"));
  }

  @Test
  void aNoteIsWrittenWithoutAFlush() throws Exception {
    Promise<Void> written = Promise.promise();
    script.put("write", () -> complete(written));
    new BatchWriter(vertx, store, options.setBatchMillis(1)).add(note(1));
    await(written.future());
  }

  @Test
  void aFlushDoesNotWaitForLaterWrites() throws Exception {
    Promise<Void> disk = Promise.promise();
    script.put("write", disk::future);
    BatchWriter writer = new BatchWriter(vertx, store, options);
    writer.add(note(1));
    Future<Void> flush = writer.flush();
    writer.add(note(2));
    script.put("write", () -> Promise.promise().future());
    disk.complete();
    assertTrue(flush.succeeded());
  }

  @Test
  void theQueueKeepsTheNewestNotesAcrossAFailedWrite() {
    WriteQueue queue = new WriteQueue(2);
    Stream.of(1, 2, 3).forEach(number -> queue.add(note(number)));
    assertEquals(2, queue.batches(1));
    Batch failed = queue.take(9);
    assertTrue(queue.isEmpty());
    queue.putBack(failed);
    assertEquals(List.of(note(2), note(3)), queue.take(9).notes());
  }

  @Test
  void theFallbackForwardsChecksAndNoticesOnceTheStoreOpens() throws Exception {
    Promise<Void> moving = Promise.promise();
    script.put("write", () -> complete(moving));
    script.put("notice", () -> "repaired");
    script.put("verify", () -> Future.failedFuture("deleted"));
    FallbackStore fallback =
        new FallbackStore(
            vertx,
            StoreOpener.memory(options, Optional.empty()),
            "no disk",
            1,
            () -> Future.succeededFuture(store),
            Throwable::toString);
    await(moving.future());
    await(fallback.keep(List.of())); // Waits for the move.
    assertEquals("repaired", fallback.notice());
    assertEquals("deleted", fallback.verify().cause().getMessage());
  }

  @Test
  void aRecordingOpensOnlyWithEventsThatPrecedeItsFirst() throws Exception {
    MemberEvent first = join("r", 5, 50, "first");
    await(memory.write(new Batch(Optional.empty(), List.of(), List.of(first))));
    List<MemberEvent> earlierByTime =
        List.of(
            join("old", 9, 10, "a"),
            join("r", 4, 20, "b"),
            join("r", 5, 25, "first"),
            join("r", 6, 30, "later"));
    var replies = List.of(List.<MemberEvent>of(), earlierByTime).iterator();
    script.put("lastOfEach", () -> Future.succeededFuture(replies.next()));

    JsonObject film = await(new StoredFilm(store, "me", 99).read(new FilmRequest(0, 99))).call();

    assertEquals(
        List.of("a", "b"), Film.ofJson(film).members().stream().map(Member::name).toList());
  }

  @Test
  void aForeignFileIsNotReadAsAFallback(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("store"), "foreign");
    Future<MemoryStore> read = new LineStoreOpener(vertx, options, file).frozen();
    assertTrue(await(read.map(false).otherwise(NotOurs.class::isInstance)));
  }

  @Test
  void aFileSystemErrorIsReportedWithItsType(@TempDir Path folder) throws Exception {
    Path obstacle = Files.createFile(folder.resolve("obstacle"));
    options.setKind(StorageOptions.FILE).setFile(obstacle.resolve("store").toString());
    String problem = await(new StoreOpener(vertx, options).open()).problem();
    assertTrue(problem.endsWith("FileAlreadyExistsException: " + obstacle), problem);
  }
}

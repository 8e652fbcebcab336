package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.event;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.Disagreement;
import io.gossip.bus.internal.Film;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.MemberJson;
import io.gossip.bus.internal.StorageOpened;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What is stored about a peer besides its events, and what happens if the store is unreadable. */
class KeeperTest {
  private static final long START = 1_700_000_000_001L;

  private final Vertx vertx = Vertx.vertx();
  private final AtomicLong clock = new AtomicLong(START);
  private final MemoryStore memory = new MemoryStore(Optional.empty(), List.of(), 100);

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Keeper keeper(PeerStore store) throws Exception {
    return await(
        Keeper.of(
            vertx,
            new StorageOptions(),
            new StoreOpener.Opened(store, ""),
            clock::incrementAndGet));
  }

  @Test
  void aRecordingIncludesPeriodsOfDisagreement() throws Exception {
    JsonArray differing = new JsonArray().add("b");
    new LocalBus(vertx)
        .serve(
            Addresses.DEFAULT.agreement(),
            body -> Future.succeededFuture(new JsonObject().put("differing", differing.copy())));
    Keeper keeper = keeper(memory);
    keeper.heard(
        MemberJson.encode(event("r", 1, MemberEventType.JOIN, plain("b", MemberState.ALIVE, 1))));
    long first = clock.get() + 1;
    await(keeper.lookAtViews());
    await(keeper.lookAtViews());
    long last = clock.get() + 1;
    await(keeper.lookAtViews());
    differing.clear(); // they agree again
    await(keeper.lookAtViews());
    Film film = Film.ofJson(await(keeper.film(new JsonObject().put("from", 0))));
    assertEquals(List.of(new Disagreement("b", first, last)), film.disagreements());
  }

  /** Otherwise a damaged store would keep a host out of its cluster. */
  @Test
  void aPeerStartsAlthoughItsStoredStateIsUnreadable() throws Exception {
    await(memory.write(Batch.of(new Identity("me", 5, ""))));
    Set<String> unreadable = Set.of("peers", "state", "prune");
    PeerStore damaged =
        (PeerStore)
            Proxy.newProxyInstance(
                PeerStore.class.getClassLoader(),
                new Class<?>[] {PeerStore.class},
                (proxy, method, arguments) ->
                    unreadable.contains(method.getName())
                        ? Future.failedFuture("damaged")
                        : method.invoke(memory, arguments));
    StorageOpened opened = StorageOpened.ofJson(await(keeper(damaged).open(new JsonObject())));
    assertEquals(new StorageOpened("me", 6, List.of(), List.of(), ""), opened);
  }
}

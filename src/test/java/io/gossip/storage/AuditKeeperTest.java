package io.gossip.storage;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Each audit entry is stored once and in order, even if writes fail meanwhile. */
class AuditKeeperTest {
  private final MemoryStore memory = new MemoryStore(Optional.empty(), List.of(), 10);
  private final List<Integer> writes = new ArrayList<>();
  private boolean full;

  private final AuditKeeper keeper =
      new AuditKeeper(
          (PeerStore)
              Proxy.newProxyInstance(
                  PeerStore.class.getClassLoader(),
                  new Class<?>[] {PeerStore.class},
                  (proxy, method, arguments) -> {
                    if (method.getName().equals("keep")) {
                      writes.add(((List<?>) arguments[0]).size());
                    }
                    return full ? Future.failedFuture("full") : method.invoke(memory, arguments);
                  }));

  private Future<JsonObject> did(long at) {
    return keeper.keep(new AuditEntry(at, "ada", "::1", "", "leave", "", "done", 200).toJson());
  }

  private Future<JsonObject> refused(long at) {
    return keeper.keep(new AuditEntry(at, "", "::2", "", "login", "", "refused", 401).toJson());
  }

  private List<Long> kept() {
    return memory.audit().stream().map(AuditEntry::at).toList();
  }

  @Test
  void entriesOfAFailedWriteAreStoredLaterInOrderAndOnce() throws Exception {
    assertEquals(new JsonObject(), await(did(1)));
    full = true;
    assertTrue(did(2).failed());
    assertTrue(did(3).failed());
    assertEquals(List.of(1L), kept());
    full = false;
    await(did(4));
    await(keeper.flush());
    assertEquals(List.of(1L, 2L, 3L, 4L), kept());
    assertEquals(List.of(1, 1, 2, 3), writes, "nothing is written where nothing waits");
  }

  @Test
  void aListingIncludesWaitingEntries() throws Exception {
    full = true;
    did(5);
    full = false;
    JsonObject list = await(keeper.list(new JsonObject().put("from", 1).put("until", 9)));
    assertEquals(5, list.getJsonArray("entries").getJsonObject(0).getLong("at"));
    assertEquals(1, list.getJsonArray("entries").size());
  }

  @Test
  void theOldestWaitingEntriesAreDroppedBeyondAThousand() throws Exception {
    full = true;
    LongStream.rangeClosed(1, 1_002).forEach(this::did);
    full = false;
    await(keeper.flush());
    assertEquals(LongStream.rangeClosed(3, 1_002).boxed().toList(), kept());
  }

  @Test
  void refusedRequestsEvictNoOtherEntry() throws Exception {
    full = true;
    refused(1);
    did(2);
    LongStream.rangeClosed(3, 1_010).forEach(this::refused);
    full = false;
    await(keeper.flush());
    assertEquals(2, kept().get(0));
    assertEquals(1_000, kept().size());
    assertEquals(1_010, kept().get(999));
  }
}

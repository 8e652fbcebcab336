package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.Disagreement;
import io.gossip.member.MemberState;
import io.gossip.node.Waiting;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerRow;
import io.gossip.storage.store.PeerStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** While the real store cannot be opened, its fallback fulfills the whole store contract. */
class FallbackStoreTest extends PeerStoreContract {
  private static final AuditEntry DONE =
      new AuditEntry(5, "ada", "::1", "", "leave", "", "done", 200);
  private static final AuditEntry LONG_AGO =
      new AuditEntry(1, "ada", "::1", "", "leave", "", "done", 200);
  private static final Batch ALL =
      new Batch(
          Optional.of(new Identity("me", 7, "")),
          List.of(row(plain("b", MemberState.ALIVE, 1))),
          joins(3),
          List.of(entry("a", "k", "1", 1, OptionalLong.empty())),
          List.of(new Disagreement("b", 5, 9)));

  // a separate instance, so that its timers end with the test
  private final Context loop = vertx.getOrCreateContext();
  private final Promise<PeerStore> opening = Promise.promise();
  private final Promise<Void> moving = Promise.promise();
  private final Promise<Void> disk = Promise.promise();
  private final MemoryStore file = memory();
  private final AtomicInteger closed = new AtomicInteger();

  /** A store that opens after a delay, and writes when the disk is ready. */
  private final PeerStore real =
      (PeerStore)
          Proxy.newProxyInstance(
              PeerStore.class.getClassLoader(),
              new Class<?>[] {PeerStore.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "problem" -> "damaged";
                    case "close" -> {
                      closed.incrementAndGet();
                      yield Future.succeededFuture();
                    }
                    case "write" -> {
                      moving.tryComplete();
                      yield disk.future().compose(ready -> file.write((Batch) arguments[0]));
                    }
                    default -> method.invoke(file, arguments);
                  });

  @Override
  PeerStore openStore() {
    return new FallbackStore(
        vertx,
        memory(),
        "no disk",
        60_000,
        () -> Future.failedFuture("no disk"),
        refused -> refused.getMessage());
  }

  private FallbackStore standIn(long pause) {
    return standIn(pause, memory());
  }

  private FallbackStore standIn(long pause, MemoryStore memory) {
    return new FallbackStore(
        vertx, memory, "no disk", pause, opening::future, refused -> refused.getMessage());
  }

  private static MemoryStore memory() {
    return new MemoryStore(Optional.empty(), List.of(), 50);
  }

  @Test
  void theRealStoreReceivesAllEarlierAndConcurrentWritesOnceItOpens() throws Exception {
    FallbackStore standIn = standIn(1);
    await(standIn.write(ALL));
    await(standIn.keep(List.of(DONE, LONG_AGO)));
    // already in the real store
    await(file.write(new Batch(Optional.empty(), List.of(), joins(2))));
    assertEquals("no disk", standIn.problem());
    opening.complete(real);
    await(moving.future());
    List<Future<Void>> meanwhile =
        List.of(
            standIn.write(Batch.of(new Identity("me", 9, ""))),
            standIn.keep(List.of(LONG_AGO)),
            standIn.prune(DONE.at(), 50));
    assertTrue(meanwhile.stream().noneMatch(Future::isComplete), "it would be lost");
    disk.complete();
    await(Future.all(meanwhile));
    assertEquals("damaged", standIn.problem(), "what the real store says");
    Batch all = await(file.all());
    assertEquals(Optional.of(new Identity("me", 9, "")), all.identity());
    assertEquals(ALL.peers().get(0).member(), all.peers().get(0).member());
    assertEquals(ALL.events(), all.events());
    assertEquals(ALL.state(), all.state());
    assertEquals(ALL.disagreements(), all.disagreements());
    assertEquals(List.of(DONE), file.audit());
    await(standIn.close(10));
    assertEquals(1, closed.get());
  }

  @Test
  void aNameThatWasReplacedInMemoryReachesTheRealStore() throws Exception {
    Identity copied = new Identity("copied", 7, "key");
    await(file.write(Batch.of(copied)));
    FallbackStore standIn = standIn(60_000, new MemoryStore(Optional.of(copied), List.of(), 50));
    await(standIn.write(Batch.of(copied.renamed("own"))));
    opening.complete(real);
    disk.complete();
    await(standIn.close(10));
    assertEquals(Optional.of(new Identity("own", 7, "")), await(file.identity()));
  }

  /** It was loaded from the real store, which still has it. */
  @Test
  void dataThatWasDeletedMeanwhileDoesNotReturn() throws Exception {
    await(file.write(ALL));
    MemoryStore read = memory();
    await(read.write(ALL));
    FallbackStore standIn = standIn(1, read);
    await(
        standIn.write(
            new Batch(
                Optional.empty(),
                List.of(new PeerRow(plain("b", MemberState.LEFT, 1), 2, 2, true)),
                List.of(),
                List.of(entry("a", "k", "", 2, OptionalLong.empty())))));
    disk.complete();
    opening.complete(real);
    Waiting.until(
        vertx,
        20,
        () -> Future.succeededFuture(standIn.problem()),
        problem -> !problem.equals("no disk"));
    assertEquals("damaged", standIn.problem(), "what the real store says");
    assertEquals(List.of(), await(file.state()));
    assertEquals(List.of(), await(file.peers()));
    await(standIn.close(10));
  }

  @Test
  void theStoreOfAnotherPeerIsLeftUnchangedAndRetried() throws Exception {
    await(file.write(Batch.of(new Identity("other", 1, ""))));
    FallbackStore standIn = standIn(1);
    await(standIn.write(ALL));
    disk.complete();
    opening.complete(real);
    Waiting.until(
        vertx, 20, () -> Future.succeededFuture(standIn.refusals()), refusals -> refusals >= 3);
    assertEquals("it belongs to other, not to me", standIn.problem());
    assertTrue(closed.get() >= 2, "each time it was let go");
    assertEquals(List.of(), await(file.peers()));
    assertEquals(1, await(standIn.peers()).size());
    await(standIn.close(10));
  }

  /** An operator who has freed disk space often restarts the peer at once. */
  @Test
  void closingWritesTheDataIfTheStoreHasBecomeAvailable() throws Exception {
    FallbackStore standIn = standIn(60_000);
    await(standIn.write(ALL));
    disk.complete();
    opening.complete(real);
    await(standIn.close(10));
    assertEquals(ALL.state(), await(file.state()));
    assertEquals(ALL.events(), await(file.history(10)));
    assertEquals(1, closed.get());
  }

  /** The next process that opens the file must find it unlocked. */
  @Test
  void closingWaitsForTheAttemptInProgress() throws Exception {
    FallbackStore standIn = standIn(1);
    await(standIn.write(ALL));
    opening.complete(real);
    await(moving.future());
    Promise<Void> close = Promise.promise();
    Promise<Boolean> early = Promise.promise();
    loop.runOnContext(
        later -> {
          standIn.close(10).onComplete(close);
          early.complete(close.future().isComplete());
        });
    assertFalse(await(early.future()));
    disk.complete();
    await(close.future());
    assertEquals(1, closed.get());
    assertEquals(ALL.events(), await(file.history(10)));
  }
}

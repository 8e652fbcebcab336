package io.gossip.storage;

import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.Disagreement;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.gossip.storage.file.BatchJson;
import io.gossip.storage.store.Batch;
import io.gossip.storage.store.Identity;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerRow;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Each part of a batch counts, and is written and read by itself. */
class BatchTest {
  private static final Optional<Identity> NOBODY = Optional.empty();
  private static final PeerRow ROW = PeerStoreContract.row(plain("a", MemberState.ALIVE, 1));
  private static final PeerRow GONE = new PeerRow(plain("b", MemberState.LEFT, 1), 7, 0, true);
  private static final List<MemberEvent> EVENTS = PeerStoreContract.joins(3);
  private static final StateEntry KEY =
      new StateEntry(
          "a", "k", Bytes.ofText("1"), new StateVersion(5, 1), 7, OptionalLong.of(9), "ops", false);

  private static final Disagreement APART = new Disagreement("b", 5, 9);

  private static void assertKept(int rows, Batch batch) {
    assertEquals(rows, batch.rows());
    JsonObject written = new JsonObject(BatchJson.encode(batch).encode());
    assertEquals(batch, BatchJson.decode(written));
  }

  @Test
  void eachPartIsCountedAndReadBack() {
    assertKept(0, new Batch(NOBODY, List.of(), List.of()));
    assertKept(1, Batch.of(new Identity("a", 7, "")));
    assertKept(1, Batch.of(new Identity("a", 7, "key pair")));
    assertKept(2, new Batch(NOBODY, List.of(ROW, GONE), List.of()));
    assertKept(3, new Batch(NOBODY, List.of(), EVENTS));
    assertKept(1, new Batch(NOBODY, List.of(), List.of(), List.of(KEY)));
    assertKept(1, new Batch(NOBODY, List.of(), List.of(), List.of(), List.of(APART)));
    assertKept(
        7,
        new Batch(Optional.of(new Identity("a", 7, "")), List.of(ROW, GONE), EVENTS, List.of(KEY)));
  }

  @Test
  void anEmptyPartTakesNoSpace() {
    assertTrue(BatchJson.encode(new Batch(NOBODY, List.of(), List.of())).isEmpty());
  }

  /** The data in memory is written as one batch once the disk is available. */
  @Test
  void aMemoryStoreExportsAllItsData() {
    MemoryStore store = new MemoryStore(NOBODY, List.of(), 50);
    Optional<Identity> identity = Optional.of(new Identity("a", 7, ""));
    store.write(new Batch(identity, List.of(ROW), EVENTS, List.of(KEY), List.of(APART)));
    Batch all = store.all().result();
    assertEquals(identity, all.identity());
    assertEquals(EVENTS, all.events());
    assertEquals(List.of(KEY), all.state());
    assertEquals(List.of(APART), all.disagreements());
    assertEquals(ROW.member(), all.peers().get(0).member());
    assertEquals(ROW.member().since(), all.peers().get(0).seen());
  }
}

package io.gossip.node;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.client.GossipClient;
import io.gossip.client.StateClient;
import io.gossip.storage.StorageOptions;
import io.gossip.testing.FakeGossip;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A reply says so if its change has not reached the disk. */
@Slow
@Timeout(90)
class UnstoredChangesTest {
  private static final JsonObject SET = JsonObject.of("key", "k", "value", 1);
  private static final List<Function<StateClient, Future<?>>> CHANGES =
      List.of(
          state -> state.set("k", 1),
          state -> state.delete("k"),
          state -> state.setAll(Map.of("x", 1, "y", 2)),
          state -> state.setTransient("t", JsonObject.of()),
          state -> state.register("r").set(1),
          state -> state.sharedSet("s").remove("kept"),
          state -> state.sharedSet("s").add("kept"));

  @TempDir Path folder;
  private final StorageOptions storage = new StorageOptions();
  private StoredPeers rig;

  @BeforeEach
  void create() {
    rig = new StoredPeers(folder.resolve("data"), storage);
  }

  @AfterEach
  void close() throws Exception {
    rig.peers.close();
  }

  @Test
  void aLockedDatabaseMarksTheReplyUntilItIsFree() throws Exception {
    rig.start(StoredPeers.options("a"));
    assertNull(rig.request("a.state.set", SET).getValue("stored"));
    try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + rig.file("a"));
        Statement lock = other.createStatement()) {
      lock.execute("begin exclusive");
      JsonObject reply = rig.request("a.state.set", SET);
      Schemas.assertValid("state", reply);
      assertEquals(false, reply.getValue("stored"));
      assertEquals(1, reply.getValue("value"));
    }
    assertNull(rig.request("a.state.set", SET).getValue("stored"));
  }

  @Test
  void aStoreThatCouldNotBeOpenedMarksEveryChange() throws Exception {
    Files.writeString(folder.resolve("data"), "a file in place of the directory");
    storage.setKeepTags(true);
    rig.start(StoredPeers.options("a"));
    assertEquals(false, rig.request("a.state.set", SET).getValue("stored"));
    JsonObject deleted = rig.request("a.state.delete", JsonObject.of("key", "k"));
    Schemas.assertValid("state-delete-answer", deleted);
    assertEquals(false, deleted.getValue("stored"));
    JsonObject tags = rig.request("a.tags", JsonObject.of("tags", JsonObject.of("weight", "0")));
    Schemas.assertValid("tags-answer", tags);
    assertEquals(false, tags.getValue("stored"));
  }

  @Test
  void aClientReportsUnstoredChangesOnlyOnRequest() throws Exception {
    Files.writeString(folder.resolve("data"), "a file in place of the directory");
    rig.start(StoredPeers.options("a"));
    StateClient state = GossipClient.create(rig.peers.vertx(), "a").state();

    for (Function<StateClient, Future<?>> change : CHANGES) {
      await(change.apply(state));
    }
    for (Function<StateClient, Future<?>> change : CHANGES) {
      ReplyException failure =
          assertThrows(ReplyException.class, () -> await(change.apply(state.withStoreErrors())));
      assertEquals(500, failure.failureCode());
      assertTrue(failure.getMessage().contains("has not written"), failure.getMessage());
    }
    assertEquals(Set.of("kept"), await(state.sharedSet("s").elements()));
  }

  @Test
  void aWorkingStoreNoStoreAndAFakeCauseNoError() throws Exception {
    rig.start(StoredPeers.options("a"));
    rig.peers.start(StoredPeers.options("b"));
    FakeGossip.create(rig.peers.vertx());

    for (String address : List.of("a", "b", "gossip")) {
      StateClient state = GossipClient.create(rig.peers.vertx(), address).state().withStoreErrors();
      for (Function<StateClient, Future<?>> change : CHANGES) {
        await(change.apply(state));
      }
    }
  }

  @Test
  void aPeerWithoutAStoreMarksNothing() throws Exception {
    rig.peers.start(StoredPeers.options("a"));
    assertNull(rig.request("a.state.set", SET).getValue("stored"));
    assertEquals(JsonObject.of(), rig.request("a.state.delete", JsonObject.of("key", "k")));
  }
}

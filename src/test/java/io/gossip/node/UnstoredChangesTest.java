package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.storage.StorageOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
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
  void aPeerWithoutAStoreMarksNothing() throws Exception {
    rig.peers.start(StoredPeers.options("a"));
    assertNull(rig.request("a.state.set", SET).getValue("stored"));
    assertEquals(JsonObject.of(), rig.request("a.state.delete", JsonObject.of("key", "k")));
  }
}

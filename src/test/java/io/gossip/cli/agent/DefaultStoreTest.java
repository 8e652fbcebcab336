package io.gossip.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.node.GossipOptions;
import io.gossip.node.runtime.DefaultName;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DefaultStoreTest {
  @TempDir private Path folder;

  private String file(String name) {
    GossipOptions options = new GossipOptions().setName(name).setPort(7_001);
    return DefaultStore.of(options, "sqlite", folder).getFileName().toString();
  }

  @Test
  void aSimpleNameAppearsInTheFileName() {
    assertEquals("gossip-web-7.example.db", file("web-7.example"));
  }

  @Test
  void differentNamesGetDifferentFiles() {
    assertNotEquals(file("узел-а"), file("узел-б"));
    assertNotEquals(file("web:1"), file("web/1"));
    assertTrue(file("web:1").matches("gossip-web_1-[0-9a-f]{8}\\.db"), file("web:1"));
  }

  @Test
  void theLongestNameLeavesRoomForTheLockFilesSuffix() throws Exception {
    String longest = "n".repeat(255);
    Files.createFile(folder.resolve(file(longest) + ".damaged-20261218-170000-2-wal"));
    assertNotEquals(file(longest), file("n".repeat(254)));
    String earlier = "gossip-" + "n".repeat(230) + ".db";
    Files.createFile(folder.resolve(earlier));
    assertEquals(earlier, file("n".repeat(230)));
  }

  @Test
  void theFileOfAnEarlierReleaseIsReused() throws Exception {
    Files.createFile(folder.resolve("gossip-web_1.db"));
    assertEquals("gossip-web_1.db", file("web:1"));
  }

  @Test
  void theDefaultUsesHostAndPortUnlessAFileForTheHostExists() throws Exception {
    String host = DefaultName.host().replaceAll("[^\\w.-]", "_");
    assertTrue(file(null).startsWith("gossip-" + host + "-vertx-7001"), file(null));
    Files.createFile(folder.resolve("gossip-" + host + ".db"));
    assertEquals("gossip-" + host + ".db", file(null));
  }
}

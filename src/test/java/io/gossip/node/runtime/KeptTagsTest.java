package io.gossip.node.runtime;

import static io.gossip.Futures.within;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.node.GossipOptions;
import io.gossip.node.StoredPeers;
import io.gossip.storage.StorageOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class KeptTagsTest {
  private static GossipOptions tagged(Map<String, String> tags) {
    return StoredPeers.options("a").setTags(tags);
  }

  private static Map<String, String> tag(String value) {
    return value == null ? Map.of() : Map.of("t", value);
  }

  /** An empty column stands for an absent tag. */
  @ParameterizedTest
  @CsvSource({
    ",set,,set",
    "old,set,old,set",
    "old,,old,",
    "old,old,new,new",
    "old,set,new,new",
    "old,,new,new",
    ",set,new,new",
    "old,set,,"
  })
  void aChangeAtRunTimeStaysUnlessTheConfiguredTagChanges(
      String configured, String atRunTime, String configuredNow, String expected) {
    JsonObject stored = KeptTags.encode(tag(atRunTime), tagged(tag(configured)));
    assertEquals(tag(expected), KeptTags.restore(stored, tagged(tag(configuredNow))));
  }

  @Test
  void tagsThatNoLongerFitGiveWayToTheConfiguredOnes() {
    JsonObject stored = KeptTags.encode(tag("x".repeat(300)), tagged(Map.of()));
    Map<String, String> configured = Map.of("other", "y".repeat(300));
    assertEquals(configured, KeptTags.restore(stored, tagged(configured)));
  }

  @Slow
  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "file"})
  void onlyTheOptionKeepsTagsAcrossRestarts(String kind, @TempDir Path folder) throws Exception {
    StorageOptions storage = new StorageOptions().setKind(kind).setKeepTags(true);
    StoredPeers rig = new StoredPeers(folder, storage);
    try {
      GossipClient client = rig.peers.client("a");
      rig.start(tagged(Map.of("version", "1")));
      within(30, client.setTag("weight", "0"));
      for (String version : List.of("1", "2", "2")) {
        rig.stop("a");
        rig.start(tagged(Map.of("version", version)));
        assertEquals(Map.of("version", version, "weight", "0"), within(30, client.self()).tags());
      }
      for (boolean keep : List.of(false, true)) {
        rig.stop("a");
        storage.setKeepTags(keep);
        rig.start(tagged(Map.of("version", "2")));
        assertEquals(Map.of("version", "2"), within(30, client.self()).tags());
      }
    } finally {
      rig.peers.close();
    }
  }
}

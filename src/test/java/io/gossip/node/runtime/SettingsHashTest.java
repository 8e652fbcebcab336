package io.gossip.node.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Equal settings must have the same hash in every release, or an upgrade reports drift. */
class SettingsHashTest {
  /** A released record as a later release might extend it. */
  record Suspicions(int mult, int added, int maxTimeoutMult, Group group) {}

  record Group(int first, int second) {}

  private static final Suspicions DEFAULTS = new Suspicions(4, 3, 6, new Group(1, 2));

  @ParameterizedTest
  @CsvFileSource(resources = "released-settings-hashes.csv", delimiter = '|')
  void releasedSettingsKeepTheirHash(String hash, String json) {
    GossipOptions options = new GossipOptions(new JsonObject(json));
    assertEquals(hash, new JsonObject(EffectiveSettings.value(options).text()).getString("hash"));
  }

  @Test
  void aNewOptionWithItsDefaultIsOmitted() {
    assertEquals(
        "Suspicions[mult=5, maxTimeoutMult=6]",
        SettingsText.of(new Suspicions(5, 3, 6, new Group(1, 2)), DEFAULTS));
  }

  @Test
  void aNewOptionWithAnotherValueCounts() {
    assertEquals(
        "Suspicions[mult=4, added=0, maxTimeoutMult=6, group=Group[second=9]]",
        SettingsText.of(new Suspicions(4, 0, 6, new Group(1, 9)), DEFAULTS));
  }
}

package io.gossip.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.core.peer.PendingReplacements;
import io.gossip.core.peer.PendingReplacements.Probation;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplacementsJsonTest {
  @Test
  void readsAndWritesTheFormatOfRelease080() {
    JsonObject stored =
        new JsonObject(
            """
            {"new":{"arrivedAt":7},"old":{"failedAt":5,"replacedAt":9,"size":3}}
            """);
    PendingReplacements pending =
        new PendingReplacements(Map.of("old", new Probation("old", 5, 9, 3)), Map.of("new", 7L));

    assertThat(ReplacementsJson.decode(stored)).isEqualTo(pending);
    assertThat(ReplacementsJson.encode(pending).encode()).isEqualTo(stored.encode());
  }
}

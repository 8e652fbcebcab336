package io.gossip.integration.config;

import io.gossip.client.HybridTime;
import io.gossip.client.Register;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * A setting as known to this peer.
 *
 * @param value any JSON value except {@code null}
 * @param owner the member that last wrote it
 * @param version the hybrid logical clock timestamp of the write; the later write wins
 * @param overruled concurrent writes of other members that lost, newest first
 */
public record Setting(
    Object value, String owner, HybridTime version, List<Register.Write> overruled) {

  /**
   * Returns {@code owner}, {@code millis}, {@code counter} and {@code overruled} (the number of
   * writes that lost) as a JSON object.
   */
  public JsonObject source() {
    return new JsonObject()
        .put("owner", owner)
        .put("millis", version.millis())
        .put("counter", version.counter())
        .put("overruled", overruled.size());
  }

  static Setting of(Register.Write winner, Register all) {
    return new Setting(winner.value(), winner.time().peer(), winner.time(), all.losers());
  }
}

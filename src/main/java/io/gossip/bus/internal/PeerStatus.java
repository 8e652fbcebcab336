package io.gossip.bus.internal;

import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Everything that health takes from a peer, in a form that is cheap to read and to compare. Two
 * equal values stand for the same members, the same drift and the same problems.
 *
 * @param stats the reply of {@code gossip.stats}, from which the measurements are removed
 * @param seq the sequence number of the last member event; -1 if unknown
 * @param settingsChanges how often the published settings of any member have changed
 */
@NullMarked
public record PeerStatus(JsonObject stats, long seq, long settingsChanges) {
  /** A problem that one of these fields shows is also listed as a problem. */
  private static final List<String> MEASUREMENTS =
      List.of("counters", "gauges", "histograms", "calls", "mirror", "storage");

  public PeerStatus {
    stats = withoutMeasurements(stats);
  }

  /** Takes a reply of {@code gossip.stats}, which does not tell when the drift changes. */
  public static PeerStatus of(JsonObject stats) {
    long seq = stats.getJsonObject("gauges", new JsonObject()).getLong("seq", -1L);
    return new PeerStatus(stats, seq, 0);
  }

  /** Returns a shallow copy with the fields that health rules may read. */
  public static JsonObject withoutMeasurements(JsonObject stats) {
    Map<String, Object> fields = new LinkedHashMap<>(stats.getMap());
    MEASUREMENTS.forEach(fields::remove);
    return new JsonObject(fields);
  }
}

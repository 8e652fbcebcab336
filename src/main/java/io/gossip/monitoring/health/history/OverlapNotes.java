package io.gossip.monitoring.health.history;

import io.gossip.bus.StateJson;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.member.StateEntry;
import io.gossip.services.singleton.Marker;
import io.gossip.services.singleton.OverlapEvidence.Overlap;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the overlaps of singletons from shared state, so that members other than the candidates
 * record them too. An overlap always yields an equal note, which a store keeps once.
 */
@NullMarked
final class OverlapNotes {
  private OverlapNotes() {}

  /** Returns the notes for a message on {@code gossip.state}. */
  static List<HistoryNote> in(JsonObject change) {
    if (!change.getString("key", "").startsWith(Marker.PREFIX)) {
      return List.of();
    }
    StateEntry entry = StateJson.decode(change);
    return SingletonMarker.of(entry).stream()
        .flatMap(marker -> marker.evidence().overlaps().stream())
        .map(overlap -> note(entry, overlap))
        .toList();
  }

  private static HistoryNote note(StateEntry entry, Overlap overlap) {
    String name = entry.key().substring(Marker.PREFIX.length());
    return new HistoryNote(
        overlap.until(),
        HistoryNote.SINGLETON_OVERLAP,
        List.of(entry.peer(), overlap.member()),
        name + " ran twice for " + overlap.millis() + " ms");
  }
}

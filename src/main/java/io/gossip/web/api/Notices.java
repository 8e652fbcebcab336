package io.gossip.web.api;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * The latest user events and name conflicts, for a dashboard that is opened later. Unlike member
 * events, they have no sequence number and are not replayed. Confined to one event loop.
 */
public final class Notices {
  private static final int KEPT = 200;

  private final Deque<JsonObject> kept = new ArrayDeque<>();
  private final Map<String, Integer> counts = new HashMap<>();

  /**
   * Adds a notice. At the limit, it drops the oldest of the most frequent type, so that a flood of
   * user events displaces no name conflict or recovery.
   *
   * @param type its type in the live stream
   * @param body as the peer published it
   */
  void add(String type, JsonObject body) {
    if (kept.size() == KEPT) {
      dropOldest(Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey());
    }
    long at = body.getLong("at", System.currentTimeMillis());
    kept.addLast(new JsonObject().put("type", type).put("at", at).put("body", body));
    counts.merge(type, 1, Integer::sum);
  }

  private void dropOldest(String type) {
    Iterator<JsonObject> notices = kept.iterator();
    while (notices.hasNext()) {
      if (notices.next().getString("type").equals(type)) {
        notices.remove();
        counts.merge(type, -1, Integer::sum);
        return;
      }
    }
  }

  /** All notices, oldest first. */
  public JsonArray toJson() {
    JsonArray all = new JsonArray();
    kept.forEach(all::add);
    return all;
  }
}

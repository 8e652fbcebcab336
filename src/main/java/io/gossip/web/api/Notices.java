package io.gossip.web.api;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The last user events and name conflicts, which are no change of a member and so have no number:
 * who opens the page later reads them here. Belongs to one event loop.
 */
public final class Notices {
  private static final int KEPT = 200;

  private final Deque<JsonObject> kept = new ArrayDeque<>();

  /**
   * Keeps one, and forgets the oldest if there are many.
   *
   * @param type as the live stream names it
   * @param body as the peer published it
   */
  void add(String type, JsonObject body) {
    if (kept.size() == KEPT) {
      kept.removeFirst();
    }
    long at = body.getLong("at", System.currentTimeMillis());
    kept.addLast(new JsonObject().put("type", type).put("at", at).put("body", body));
  }

  /** All that are kept, oldest first. */
  public JsonArray toJson() {
    JsonArray all = new JsonArray();
    kept.forEach(all::add);
    return all;
  }
}

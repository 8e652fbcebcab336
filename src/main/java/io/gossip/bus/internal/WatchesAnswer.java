package io.gossip.bus.internal;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The monitoring connections to and from a member. When such a connection closes, the member may
 * have crashed.
 *
 * @param name the member's name
 * @param watchers the number of members that each member monitors, as configured on the queried
 *     peer
 * @param watches the members that it monitors, nearest on the hash ring first
 * @param watchedBy the members that monitor it, nearest first
 * @param open the sorted names of the members to which the queried peer has an open monitoring
 *     connection; empty if the request is about another member
 */
public record WatchesAnswer(
    String name, int watchers, List<String> watches, List<String> watchedBy, List<String> open) {
  /** Encodes this reply in the format of {@code schema/watches-answer.json}. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("name", name)
        .put("watchers", watchers)
        .put("watches", new JsonArray(watches))
        .put("watchedBy", new JsonArray(watchedBy))
        .put("open", new JsonArray(open));
  }
}

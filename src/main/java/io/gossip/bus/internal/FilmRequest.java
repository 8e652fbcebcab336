package io.gossip.bus.internal;

import io.vertx.core.json.JsonObject;

/**
 * The time range of a {@code gossip.film} request. Both fields are optional in JSON.
 *
 * @param from the start time in epoch milliseconds; 0 for the earliest retained event
 * @param until the end time in epoch milliseconds, not before {@code from}
 */
public record FilmRequest(long from, long until) {
  public JsonObject toJson() {
    JsonObject json = new JsonObject();
    if (from > 0) {
      json.put("from", from);
    }
    return until == Long.MAX_VALUE ? json : json.put("until", until);
  }

  /**
   * Decodes a request body.
   *
   * @throws io.vertx.core.eventbus.ReplyException with BAD_REQUEST if a field is invalid
   */
  public static FilmRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, "from", "until");
    long from = fields.number("from", 0, 0, Long.MAX_VALUE);
    return new FilmRequest(from, fields.number("until", Long.MAX_VALUE, from, Long.MAX_VALUE));
  }
}

package io.gossip.bus;

import io.vertx.core.json.JsonObject;

/**
 * Who did what over HTTP, from where and with what outcome ({@code schema/audit-entry.json}). Holds
 * no key, password, token, payload or value.
 *
 * @param at epoch milliseconds of the request: before what it caused
 * @param user who it was; empty if nobody has proven to be anybody
 * @param from address of the client
 * @param via address of the proxy that has named the client; empty if none did
 * @param action path below {@code /api/v1/}
 * @param about the member, addresses, event, query or key that it names; empty if none
 * @param outcome {@code done}, {@code partial}, {@code refused}, {@code failed} or {@code unknown}
 * @param status of the answer; 0 if the client did not wait for it
 */
public record AuditEntry(
    long at,
    String user,
    String from,
    String via,
    String action,
    String about,
    String outcome,
    int status) {
  /** Outcome of what somebody was not allowed to do. */
  public static final String REFUSED = "refused";

  public JsonObject toJson() {
    JsonObject json = new JsonObject().put("at", at);
    put(json, "user", user);
    json.put("from", from);
    put(json, "via", via);
    json.put("action", action);
    put(json, "about", about);
    return json.put("outcome", outcome).put("status", status);
  }

  /**
   * Reads a body.
   *
   * @throws io.vertx.core.eventbus.ReplyException BAD_REQUEST if a field breaks its rule
   */
  public static AuditEntry of(Object body) {
    Fields fields =
        Fields.ofRequest(body, "at", "user", "from", "via", "action", "about", "outcome", "status");
    return new AuditEntry(
        fields.number("at"),
        text(fields, "user"),
        fields.text("from"),
        text(fields, "via"),
        fields.text("action"),
        text(fields, "about"),
        fields.text("outcome"),
        (int) fields.number("status", 0, 0, 999));
  }

  private static void put(JsonObject json, String field, String value) {
    if (!value.isEmpty()) {
      json.put(field, value);
    }
  }

  private static String text(Fields fields, String field) {
    return fields.has(field) ? fields.text(field) : "";
  }
}

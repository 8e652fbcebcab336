package io.gossip.bus.internal;

import io.gossip.bus.Recovery;
import io.vertx.core.json.JsonObject;

/**
 * An audited HTTP request ({@code schema/audit-entry.json}). Contains no key, password, token,
 * payload or value.
 *
 * @param at the time of the request in epoch milliseconds, which precedes its effects
 * @param user the authenticated user; empty if there is none
 * @param from the client's address
 * @param via the address of the proxy that identified the client; empty if there is none
 * @param action the path below {@code /api/v1/}
 * @param about the affected member, addresses, event, query or key; empty if there is none
 * @param outcome {@code done}, {@code partial}, {@code refused}, {@code failed} or {@code unknown}
 * @param status the HTTP status; 0 if the client disconnected first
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
  /** The outcome of a request that lacked permission. */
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

  /** The form in which the history stores a recovery. */
  public static AuditEntry of(Recovery recovery) {
    return new AuditEntry(
        recovery.at(), "", recovery.member(), "", Recovery.ACTION, recovery.message(), "done", 200);
  }
}

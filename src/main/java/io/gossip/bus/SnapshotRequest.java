package io.gossip.bus;

import io.vertx.core.json.JsonObject;

/**
 * A request of {@code gossip.snapshot}. See {@code schema/snapshot-request.json}.
 *
 * @param id the transfer to continue; empty to start one
 * @param cancel whether to end that transfer instead
 */
public record SnapshotRequest(String id, boolean cancel) {
  /** Parses a request, or throws a {@link FailureCode#BAD_REQUEST}. */
  public static SnapshotRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, "id", "cancel");
    boolean cancel = fields.flag("cancel", false);
    String id = cancel || fields.has("id") ? fields.text("id") : "";
    if (id.isEmpty() && fields.has("id")) {
      throw Fields.wrong("id", "the ID of a transfer", id);
    }
    return new SnapshotRequest(id, cancel);
  }

  public JsonObject toJson() {
    return id.isEmpty() ? new JsonObject() : new JsonObject().put("id", id).put("cancel", cancel);
  }
}

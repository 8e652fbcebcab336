package io.gossip.bus.internal;

import io.gossip.bus.FailureCode;
import io.vertx.core.json.JsonObject;

/**
 * A request of {@code gossip.snapshot}. See {@code schema/snapshot-request.json}.
 *
 * @param id the transfer to continue; empty to start one
 * @param cancel whether to end that transfer instead
 * @param local whether a new transfer takes the node's own copy, which needs no quorum
 */
public record SnapshotRequest(String id, boolean cancel, boolean local) {
  /** A request that does not ask for the node's own copy. */
  public SnapshotRequest(String id, boolean cancel) {
    this(id, cancel, false);
  }

  /**
   * Parses a request that may only start a transfer, or throws a {@link FailureCode#BAD_REQUEST}.
   */
  public static SnapshotRequest ofStart(Object body) {
    return new SnapshotRequest("", false, Fields.ofRequest(body, "local").flag("local", false));
  }

  /** Parses a request, or throws a {@link FailureCode#BAD_REQUEST}. */
  public static SnapshotRequest of(Object body) {
    Fields fields = Fields.ofRequest(body, "id", "cancel", "local");
    boolean cancel = fields.flag("cancel", false);
    String id = cancel || fields.has("id") ? fields.text("id") : "";
    if (id.isEmpty() && fields.has("id")) {
      throw Fields.wrong("id", "the ID of a transfer", id);
    }
    return new SnapshotRequest(id, cancel, fields.flag("local", false));
  }

  public JsonObject toJson() {
    JsonObject json = local ? new JsonObject().put("local", true) : new JsonObject();
    return id.isEmpty() ? json : json.put("id", id).put("cancel", cancel);
  }
}

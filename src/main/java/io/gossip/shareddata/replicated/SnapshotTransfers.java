package io.gossip.shareddata.replicated;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.shareddata.raft.data.Backup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The snapshots that clients are reading page by page. Each keeps overwritten values in memory, so
 * their number and idle time are limited. Used on the peer's event loop only.
 */
public final class SnapshotTransfers {
  public static final int MAX_OPEN = 4;
  public static final long IDLE_MILLIS = 60_000;

  private record Transfer(SnapshotFormat.Encoder pages, long expiryTimer) {}

  private final Vertx vertx;
  private final long idleMillis;
  private final Map<String, Transfer> open = new HashMap<>();
  private int starting;

  public SnapshotTransfers(Vertx vertx, long idleMillis) {
    this.vertx = vertx;
    this.idleMillis = idleMillis;
  }

  /** Starts, continues or cancels a transfer. */
  public Future<JsonObject> serve(SnapshotRequest request, Supplier<Future<Backup>> source) {
    if (request.id().isEmpty()) {
      return start(source);
    }
    Transfer transfer = open.remove(request.id());
    if (transfer == null) {
      return Future.failedFuture(
          FailureCode.NOT_FOUND.failure(
              "Cannot continue the snapshot transfer: it has ended or expired. Start a new one"));
    }
    vertx.cancelTimer(transfer.expiryTimer);
    return Future.succeededFuture(
        request.cancel()
            ? reply(request.id(), new byte[0], true)
            : nextPage(request.id(), transfer.pages));
  }

  private Future<JsonObject> start(Supplier<Future<Backup>> source) {
    if (starting + open.size() >= MAX_OPEN) {
      return Future.failedFuture(
          FailureCode.TOO_MANY.failure(
              "Cannot save a snapshot: " + MAX_OPEN + " transfers are in progress. Retry later"));
    }
    Future<Backup> backup = source.get();
    starting++;
    return backup
        .andThen(result -> starting--)
        .map(taken -> nextPage(UUID.randomUUID().toString(), new SnapshotFormat.Encoder(taken)));
  }

  private JsonObject nextPage(String id, SnapshotFormat.Encoder pages) {
    byte[] page = pages.next();
    if (pages.hasNext()) {
      open.put(id, new Transfer(pages, vertx.setTimer(idleMillis, timer -> open.remove(id))));
    }
    return reply(id, page, !pages.hasNext());
  }

  private static JsonObject reply(String id, byte[] page, boolean last) {
    return new JsonObject()
        .put("id", id)
        .put("data", Base64.getEncoder().encodeToString(page))
        .put("last", last);
  }
}

package io.gossip.web;

import io.gossip.bus.internal.Operation;
import io.gossip.bus.internal.SnapshotRequest;
import io.gossip.web.api.PeerRequests;
import io.gossip.web.auth.Audit;
import io.gossip.web.auth.AuditedCommands;
import io.gossip.web.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Base64;

/** Streams a snapshot file. It requests a page only after the previous one has been written. */
final class SnapshotRoute implements Handler<RoutingContext> {
  private final PeerRequests peer;

  SnapshotRoute(PeerRequests peer) {
    this.peer = peer;
  }

  @Override
  public void handle(RoutingContext rc) {
    Future<JsonObject> first =
        AuditedCommands.run(
            rc,
            (asked, body) -> {
              String local = rc.request().getParam("local");
              if (local != null) {
                // Any other text is refused as a field that is not a boolean.
                body.put(
                    "local",
                    local.equals("true") || local.equals("false") ? Boolean.valueOf(local) : local);
              }
              return peer.forward(Operation.SNAPSHOT, SnapshotRequest.ofStart(body).toJson());
            });
    send(rc, first);
  }

  private void send(RoutingContext rc, Future<JsonObject> page) {
    page.onComplete(next -> write(rc, next), cause -> Problem.send(rc, cause));
  }

  private void write(RoutingContext rc, JsonObject page) {
    String id = page.getString("id");
    HttpServerResponse response = rc.response();
    if (response.closed()) {
      request(id, true);
      return;
    }
    if (!response.headWritten()) {
      response.setChunked(true).putHeader("content-type", "application/octet-stream");
      Audit.partial(rc);
    }
    Buffer data = Buffer.buffer(Base64.getDecoder().decode(page.getString("data")));
    if (page.getBoolean("last")) {
      Audit.result(rc, Future.succeededFuture(page));
      response.end(data);
    } else {
      response
          .write(data)
          .onComplete(written -> send(rc, request(id, false)), cause -> request(id, true));
    }
  }

  private Future<JsonObject> request(String id, boolean cancel) {
    return peer.forward(Operation.SNAPSHOT, new SnapshotRequest(id, cancel).toJson());
  }
}

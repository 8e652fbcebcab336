package io.gossip.node.runtime;

import io.gossip.bus.FailureCode;
import io.gossip.bus.Recovery;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.AuditEntry;
import io.gossip.bus.internal.JsonEnvelope;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.RecoverRequest;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves and audits {@code gossip.recover}. A member without Raft forwards the request to a node
 * that reports the data conflict or quorum loss. Used on the node's context only.
 */
final class RecoveryRequests extends MessageRequests {
  private static final Logger AUDIT = LoggerFactory.getLogger("gossip.audit");
  private static final String ACTION = "raft.recover";

  /** Replaces {@code request} if data is named, as release 0.9.0 expects. */
  private static final String KEEP_REQUEST = "keepRequest";

  /** Longer than a node tries to recover, and shorter than the event bus timeout. */
  private static final long REPLY_MILLIS = 25_000;

  private final LocalBus bus;
  private final Addresses addresses;
  private volatile @Nullable Function<RecoverRequest, Future<Recovery>> handler;

  RecoveryRequests(Context context, Addresses addresses, GossipNode node) {
    super(context, node, JsonEnvelope.RECOVER);
    this.bus = new LocalBus(context.owner());
    this.addresses = addresses;
  }

  void handler(Function<RecoverRequest, Future<Recovery>> handler) {
    this.handler = handler;
  }

  Future<JsonObject> serve(Object body) {
    RecoverRequest request = RecoverRequest.of(body);
    return node.call(
            peer ->
                audited(
                    node.name(),
                    request,
                    () -> handler == null ? forward(peer, request) : runLocally(request)))
        .map(Recovery::toJson);
  }

  private Future<Recovery> runLocally(RecoverRequest request) {
    Function<RecoverRequest, Future<Recovery>> local = handler;
    return local == null ? Future.failedFuture(Recovery.notNeeded()) : local.apply(request);
  }

  private Future<Recovery> forward(RunningPeer peer, RecoverRequest request) {
    Optional<String> reporter = peer.recoveryTarget();
    if (reporter.isEmpty()) {
      return Future.failedFuture(Recovery.notNeeded());
    }
    String target = reporter.get();
    String idField = request.keep().isEmpty() ? "request" : KEEP_REQUEST;
    return ask(target, request.toJson(), idField, REPLY_MILLIS)
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof Unanswered
                        ? FailureCode.NO_ANSWER.failure(
                            target + " did not reply; the outcome of the recovery is unknown")
                        : cause))
        .map(RecoveryRequests::decodeResult);
  }

  @Override
  void received(String from, JsonObject body) {
    if (body.getValue("request") instanceof String id) {
      execute(from, id, new JsonObject());
    } else if (body.remove(KEEP_REQUEST) instanceof String id && body.containsKey("keep")) {
      execute(from, id, body);
    } else if (body.getValue("reply") instanceof String id) {
      responded(from, id, body);
    }
  }

  private void execute(String from, String id, JsonObject body) {
    Future.succeededFuture(body)
        .map(RecoverRequest::of)
        .compose(request -> audited(from, request, () -> runLocally(request)))
        .onComplete(result -> send(from, encodeResult(result).put("reply", id)));
  }

  private static JsonObject encodeResult(AsyncResult<Recovery> result) {
    if (result.succeeded()) {
      return new JsonObject().put("recovery", result.result().toJson());
    }
    ReplyException failure = FailureCode.of(result.cause());
    return new JsonObject().put("code", failure.failureCode()).put("error", failure.getMessage());
  }

  private static Recovery decodeResult(JsonObject reply) {
    if (reply.getValue("recovery") instanceof JsonObject recovery) {
      return Recovery.ofJson(recovery);
    }
    throw new ReplyException(
        ReplyFailure.RECIPIENT_FAILURE, reply.getInteger("code"), reply.getString("error"));
  }

  private Future<Recovery> audited(
      String from, RecoverRequest request, Supplier<Future<Recovery>> action) {
    long at = System.currentTimeMillis();
    return action
        .get()
        .andThen(
            result -> {
              int status = result.succeeded() ? 200 : FailureCode.of(result.cause()).failureCode();
              String outcome =
                  switch (status) {
                    case 200 -> "done";
                    case 504 -> "unknown";
                    default -> "failed";
                  };
              // A member name must not be able to imitate another field or line.
              AUDIT.info(
                  "user=- from={} action={} about={} outcome={} status={}",
                  from.replaceAll("[\\p{C}\\p{Z}\"=]", "?"),
                  ACTION,
                  request.keep().orElse("-"),
                  outcome,
                  status);
              bus.send(
                  addresses.audit(),
                  new AuditEntry(
                          at, "", from, "", ACTION, request.keep().orElse(""), outcome, status)
                      .toJson());
            });
  }
}

package io.gossip.node;

import io.gossip.bus.Addresses;
import io.gossip.bus.AuditEntry;
import io.gossip.bus.FailureCode;
import io.gossip.bus.JsonEnvelope;
import io.gossip.bus.LocalBus;
import io.gossip.bus.MessageHeard;
import io.gossip.bus.QuorumLoss;
import io.gossip.bus.Recovery;
import io.gossip.bus.Requests;
import io.gossip.member.MemberEvent;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves and audits {@code gossip.recover}. A member without Raft forwards the request to a node
 * that reports the quorum loss. Used on the node's context only.
 */
final class RecoveryRequests implements NodeListener {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);
  private static final Logger AUDIT = LoggerFactory.getLogger("gossip.audit");
  private static final String ACTION = "raft.recover";

  /** Longer than a node tries to recover, and shorter than the event bus timeout. */
  private static final long REPLY_MILLIS = 25_000;

  private final Context context;
  private final LocalBus bus;
  private final Addresses addresses;
  private final GossipNode node;
  private final Map<String, Promise<JsonObject>> pending = new HashMap<>();
  private volatile @Nullable Supplier<Future<Recovery>> handler;

  RecoveryRequests(Context context, Addresses addresses, GossipNode node) {
    this.context = context;
    this.bus = new LocalBus(context.owner());
    this.addresses = addresses;
    this.node = node;
  }

  void handler(Supplier<Future<Recovery>> handler) {
    this.handler = handler;
  }

  Future<JsonObject> serve(Object body) {
    Requests.empty(body);
    return node.call(
            peer -> audited(node.name(), () -> handler == null ? forward(peer) : runLocally()))
        .map(Recovery::toJson);
  }

  private Future<Recovery> runLocally() {
    Supplier<Future<Recovery>> local = handler;
    return local == null ? Future.failedFuture(Recovery.notNeeded()) : local.get();
  }

  private Future<Recovery> forward(RunningPeer peer) {
    Optional<QuorumLoss> loss = peer.quorumLoss();
    if (loss.isEmpty()) {
      return Future.failedFuture(Recovery.notNeeded());
    }
    String target = loss.get().reportedBy();
    String id = UUID.randomUUID().toString();
    Promise<JsonObject> reply = Promise.promise();
    pending.put(id, reply);
    context
        .owner()
        .setTimer(
            REPLY_MILLIS,
            timer -> {
              pending.remove(id);
              reply.tryFail(
                  FailureCode.NO_ANSWER.failure(
                      target + " did not reply; the outcome of the recovery is unknown"));
            });
    send(target, new JsonObject().put("request", id)).onFailure(reply::tryFail);
    return reply.future().map(RecoveryRequests::decodeResult);
  }

  @Override
  public void changed(MemberEvent event) {}

  @Override
  public void delivered(MessageHeard message) {
    if (!JsonEnvelope.RECOVER.is(message.payload())) {
      return;
    }
    try {
      JsonObject body = JsonEnvelope.RECOVER.decode(message.payload());
      // Listeners must not call back into the peer while it delivers.
      context.runOnContext(now -> received(message.from(), body));
    } catch (DecodeException e) {
      LOG.debug("Ignoring an invalid recovery message from {}", message.from());
    }
  }

  private void received(String from, JsonObject body) {
    if (body.getValue("request") instanceof String id) {
      audited(from, this::runLocally)
          .onComplete(result -> send(from, encodeResult(result).put("reply", id)));
    } else if (body.getValue("reply") instanceof String id) {
      Promise<JsonObject> reply = pending.remove(id);
      if (reply != null) {
        reply.tryComplete(body);
      }
    }
  }

  private Future<?> send(String member, JsonObject body) {
    return node.commands().message(JsonEnvelope.RECOVER.encode(body), member);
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

  private Future<Recovery> audited(String from, Supplier<Future<Recovery>> action) {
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
                  "user=- from={} action={} about=- outcome={} status={}",
                  from.replaceAll("[\\p{C}\\p{Z}\"=]", "?"),
                  ACTION,
                  outcome,
                  status);
              bus.send(
                  addresses.audit(),
                  new AuditEntry(at, "", from, "", ACTION, "", outcome, status).toJson());
            });
  }
}

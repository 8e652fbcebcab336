package io.gossip.node.runtime;

import io.gossip.bus.MessageHeard;
import io.gossip.bus.internal.JsonEnvelope;
import io.gossip.member.MemberEvent;
import io.gossip.member.internal.Printable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Timer;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests whose two directions are each one direct message with a JSON body. Release 0.9.0 serves
 * its status and recoveries only in this way. Nothing is sent twice. Used on the node's context
 * only.
 */
@NullMarked
abstract class MessageRequests implements NodeListener {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  /** A request was sent and has no response, so its outcome is unknown. */
  static final class Unanswered extends RuntimeException {
    Unanswered(String reason) {
      super(reason, null, false, false);
    }
  }

  private record Pending(String member, Promise<JsonObject> response) {
    void giveUp(String reason) {
      response.tryFail(new Unanswered(reason));
    }
  }

  final Context context;
  final GossipNode node;
  private final JsonEnvelope envelope;
  private final Map<String, Pending> pending = new HashMap<>();
  private long lastId;

  MessageRequests(Context context, GossipNode node, JsonEnvelope envelope) {
    this.context = context;
    this.node = node;
    this.envelope = envelope;
  }

  /** Handles a request, or passes a response to {@link #responded}. */
  abstract void received(String from, JsonObject body);

  /**
   * Sends a request. Fails with {@link Unanswered}, or with the reason why it was not sent.
   *
   * @param idField the field of the body that takes the request's ID
   */
  final Future<JsonObject> ask(String member, JsonObject body, String idField, long timeoutMillis) {
    // The run ID keeps a response to an earlier run of this peer from matching.
    String id = node.run() + "-" + ++lastId;
    Pending call = new Pending(member, Promise.promise());
    pending.put(id, call);
    Timer timer = context.owner().timer(timeoutMillis, TimeUnit.MILLISECONDS);
    timer.onComplete(
        due -> call.giveUp("no response within " + timeoutMillis + " ms"),
        cancelled -> call.giveUp("this peer has stopped"));
    send(member, body.put(idField, id)).onFailure(call.response::tryFail);
    return call.response
        .future()
        .andThen(
            result -> {
              pending.remove(id);
              timer.cancel();
            });
  }

  final void responded(String from, String id, JsonObject response) {
    Pending call = pending.get(id);
    if (call != null && call.member.equals(from)) {
      call.response.tryComplete(response);
    }
  }

  final Future<Void> send(String member, JsonObject body) {
    return node.commands().message(envelope.encode(body), member);
  }

  @Override
  public final void delivered(MessageHeard message) {
    if (envelope.is(message.payload())) {
      // Listeners must not call back into the peer while it delivers.
      context.runOnContext(later -> decode(message));
    }
  }

  private void decode(MessageHeard message) {
    try {
      received(message.from(), envelope.decode(message.payload()));
    } catch (RuntimeException e) {
      LOG.debug("Ignoring an invalid request or response from {}", Printable.of(message.from()), e);
    }
  }

  /** Fails the requests to a departed member without waiting for their timeouts. */
  @Override
  public void changed(MemberEvent event) {
    if (pending.isEmpty() || event.member().state().present()) {
      return;
    }
    String member = event.member().name();
    context.runOnContext(
        later ->
            pending.values().stream()
                .filter(call -> call.member.equals(member))
                .toList()
                .forEach(call -> call.giveUp("the member has left or failed")));
  }
}

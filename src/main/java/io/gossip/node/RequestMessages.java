package io.gossip.node;

import io.gossip.bus.Addresses;
import io.gossip.bus.DirectRequest;
import io.gossip.bus.FailureCode;
import io.gossip.bus.JsonEnvelope;
import io.gossip.bus.LocalBus;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.RequestHandlers;
import io.gossip.member.Bytes;
import io.gossip.member.Printable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges the application's requests with members of release 0.3.0, which have no request links.
 */
@NullMarked
final class RequestMessages extends MessageRequests {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipNode");

  private final LocalBus bus;
  private final Addresses addresses;

  RequestMessages(Context context, LocalBus bus, Addresses addresses, GossipNode node) {
    super(context, node, JsonEnvelope.REQUEST);
    this.bus = bus;
    this.addresses = addresses;
  }

  Future<Bytes> send(DirectRequest request) {
    JsonObject body = new JsonObject().put("request", request.toJson());
    return ask(request.to(), body, "id", request.timeoutMillis())
        .recover(
            cause ->
                Future.failedFuture(
                    cause instanceof Unanswered
                        ? RequestHandlers.failure(request, noAnswer(cause))
                        : RequestHandlers.notDelivered(cause)))
        .map(response -> decode(request.to(), response));
  }

  @Override
  void received(String from, JsonObject body) {
    if (body.getValue("id") instanceof String id) {
      if (body.getValue("request") instanceof JsonObject request) {
        handle(from, id, DirectRequest.of(request));
      } else {
        responded(from, id, body);
      }
    }
  }

  private void handle(String from, String id, DirectRequest request) {
    long timeout = request.timeoutMillis();
    QueryHeard heard =
        new QueryHeard(
            request.name(), request.payload(), from, node.onHost(node.now() + timeout), timeout);
    RequestHandlers.call(bus, addresses, heard)
        .map(QueryHeard::answer)
        .otherwise(
            cause -> {
              ReplyException failure = RequestHandlers.failure(request, cause);
              return new JsonObject()
                  .put("code", failure.failureCode())
                  .put("error", failure.getMessage());
            })
        .compose(response -> send(from, response.put("id", id)))
        .onFailure(cause -> LOG.debug("Cannot send a response to {}", Printable.of(from), cause));
  }

  private static Bytes decode(String from, JsonObject body) {
    if (body.getValue("code") instanceof Integer code) {
      throw new ReplyException(ReplyFailure.RECIPIENT_FAILURE, code, body.getString("error"));
    }
    return QueryAnswers.Response.ofJson(body.put("from", from)).payload();
  }

  private static ReplyException noAnswer(Throwable cause) {
    return FailureCode.NO_ANSWER.failure(cause.getMessage() + "; the outcome is unknown");
  }
}

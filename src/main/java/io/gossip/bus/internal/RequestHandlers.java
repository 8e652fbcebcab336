package io.gossip.bus.internal;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryHeard;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/** Passes direct requests to the application's handlers, for real and fake peers alike. */
public final class RequestHandlers {
  private static final int MAX_CAUSE_CHARS = 1_000;

  private RequestHandlers() {}

  /** Parses a request body. An invalid request fails as not delivered. */
  public static DirectRequest parse(Object body) {
    try {
      return DirectRequest.of(body);
    } catch (RuntimeException e) {
      throw notDelivered(e);
    }
  }

  /** Checks a typed request as {@link #parse} checks a body. */
  public static DirectRequest validate(DirectRequest request) {
    try {
      return request.validated();
    } catch (RuntimeException e) {
      throw notDelivered(e);
    }
  }

  /** Converts the reason why a request was not sent. */
  public static NotDeliveredException notDelivered(Throwable cause) {
    String message = String.valueOf(FailureCode.of(cause).getMessage());
    return cause instanceof IllegalStateException
        ? new NotDeliveredException(FailureCode.NOT_STARTED, String.valueOf(cause.getMessage()))
        : new NotDeliveredException(FailureCode.of(cause).failureCode(), message);
  }

  /**
   * Calls a handler in this Vert.x instance and returns its response. Only the event bus knows all
   * consumers of an address and whose turn it is, so typed handlers are called through it too.
   */
  public static Future<Bytes> call(LocalBus bus, Addresses addresses, QueryHeard request) {
    JsonObject body = new DeferredJson<>(request, QueryHeard::toJson);
    return bus.request(addresses.queries(request.name()), body, request.leftMillis())
        .map(reply -> withinLimit(response(reply)));
  }

  private static Bytes response(JsonObject reply) {
    Bytes typed = DeferredJson.valueOf(reply, Bytes.class);
    return typed != null
        ? typed
        : QueryHeard.answered(reply)
            .orElseThrow(() -> FailureCode.NO_ANSWER.failure("the handler returned null"));
  }

  /** Registers a typed handler for the requests and queries with this name. */
  public static MessageConsumer<Object> serve(
      LocalBus bus, Addresses addresses, String name, Function<QueryHeard, Future<Bytes>> handler) {
    return bus.serve(
        addresses.queries(name),
        body ->
            Future.succeededFuture(request(body))
                .compose(handler)
                .transform(RequestHandlers::reply));
  }

  private static QueryHeard request(Object body) {
    QueryHeard typed = DeferredJson.valueOf(body, QueryHeard.class);
    return typed != null ? typed : QueryHeard.ofJson((JsonObject) body);
  }

  private static Future<JsonObject> reply(AsyncResult<Bytes> response) {
    if (response.failed()) {
      return Future.failedFuture(handlerFailure(response.cause()));
    }
    Bytes payload = response.result();
    return Future.succeededFuture(
        payload == null ? new JsonObject() : new DeferredJson<>(payload, QueryHeard::answer));
  }

  /** Returns the response, or throws if it exceeds the size limit. */
  public static Bytes withinLimit(Bytes response) {
    if (response.length() > DirectRequest.MAX_PAYLOAD_BYTES) {
      throw new LimitExceeded("response", response.length(), DirectRequest.MAX_PAYLOAD_BYTES);
    }
    return response;
  }

  /** Converts a handler's failure, which must not tell the caller that the handler did not run. */
  public static Throwable handlerFailure(Throwable cause) {
    return cause instanceof NotDeliveredException nested
        ? new ReplyException(
            ReplyFailure.RECIPIENT_FAILURE, nested.failureCode(), nested.getMessage())
        : cause;
  }

  /**
   * Converts a cause to a failure that names the request and the member. It keeps the code, and
   * whether the request was not delivered.
   */
  public static ReplyException failure(DirectRequest request, Throwable cause) {
    ReplyException failure = FailureCode.of(cause);
    String text = String.valueOf(failure.getMessage());
    String message =
        "request %s to member %s failed: %s"
            .formatted(
                request.name(),
                request.to(),
                text.substring(0, Math.min(text.length(), MAX_CAUSE_CHARS)));
    return cause instanceof NotDeliveredException
        ? new NotDeliveredException(failure.failureCode(), message)
        : new ReplyException(ReplyFailure.RECIPIENT_FAILURE, failure.failureCode(), message);
  }
}

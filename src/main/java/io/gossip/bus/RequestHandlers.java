package io.gossip.bus;

import io.gossip.member.Bytes;
import io.gossip.member.LimitExceeded;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;

/** Passes direct requests to the application's handlers, for real and fake peers alike. */
public final class RequestHandlers {
  private static final int MAX_CAUSE_CHARS = 1_000;

  private RequestHandlers() {}

  /** Calls the handler in this Vert.x instance and returns its response. */
  public static Future<Bytes> call(LocalBus bus, Addresses addresses, QueryHeard request) {
    return bus.request(addresses.queries(request.name()), request.toJson(), request.leftMillis())
        .map(
            reply ->
                QueryHeard.answered(reply)
                    .orElseThrow(() -> FailureCode.NO_ANSWER.failure("the handler returned null")))
        .map(RequestHandlers::withinLimit);
  }

  /** Returns the response, or throws if it exceeds the size limit. */
  public static Bytes withinLimit(Bytes response) {
    if (response.length() > DirectRequest.MAX_PAYLOAD_BYTES) {
      throw new LimitExceeded("response", response.length(), DirectRequest.MAX_PAYLOAD_BYTES);
    }
    return response;
  }

  /** Converts a cause to a failure that names the request and the member, and keeps its code. */
  public static ReplyException failure(DirectRequest request, Throwable cause) {
    ReplyException failure = FailureCode.of(cause);
    String text = String.valueOf(failure.getMessage());
    return new ReplyException(
        ReplyFailure.RECIPIENT_FAILURE,
        failure.failureCode(),
        "request %s to member %s failed: %s"
            .formatted(
                request.name(),
                request.to(),
                text.substring(0, Math.min(text.length(), MAX_CAUSE_CHARS))));
  }
}

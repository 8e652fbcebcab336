package io.gossip.node.transport;

import io.gossip.assembly.MemberCalls;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes the calls of all members to their endpoints, and bounds the calls in progress. */
@NullMarked
final class Endpoints {
  static final int MAX_IN_PROGRESS_BYTES = 128 * 1024 * 1024;

  /** What a call is assumed to cost beyond its payload. */
  static final int CALL_BYTES = 512;

  private final Context context;
  private final Map<String, MemberCalls.Endpoint> handlers;
  private final Counters.Count received;
  private long inProgressBytes;

  Endpoints(Context context, Map<String, MemberCalls.Endpoint> handlers, Counters counters) {
    this.context = context;
    this.handlers = handlers;
    received = counters.count("requests.in");
  }

  /** Calls {@code respond} once, on the peer's context. */
  void dispatch(String from, CallMessage request, Consumer<CallMessage> respond) {
    received.add(1);
    long id = request.id();
    int cost = CALL_BYTES + request.body().length();
    MemberCalls.Endpoint handler = handlers.get(request.endpoint());
    if (handler == null) {
      String reason = "the member has no endpoint " + request.endpoint();
      respond.accept(refusal(id, FailureCode.NOT_STARTED, reason));
    } else if (inProgressBytes + cost > MAX_IN_PROGRESS_BYTES) {
      String reason =
          "the member's requests in progress have reached their limit of "
              + MAX_IN_PROGRESS_BYTES
              + " bytes";
      respond.accept(refusal(id, FailureCode.TOO_MANY, reason));
    } else {
      inProgressBytes += cost;
      handle(handler, from, request)
          .onComplete(
              (response, failure) ->
                  onContext(
                      () -> {
                        inProgressBytes -= cost;
                        respond.accept(answer(id, response, failure));
                      }));
    }
  }

  private static Future<Bytes> handle(
      MemberCalls.Endpoint handler, String from, CallMessage request) {
    try {
      return Objects.requireNonNull(
          handler.handle(from, request.body(), Math.max(1, request.number())),
          "the endpoint returned null");
    } catch (RuntimeException e) {
      return Future.failedFuture(e);
    }
  }

  private void onContext(Runnable task) {
    try {
      context.runOnContext(now -> task.run());
    } catch (RejectedExecutionException closed) {
      // The peer's Vert.x instance has closed, and with it the caller's connection.
    }
  }

  private static CallMessage answer(
      long id, @Nullable Bytes response, @Nullable Throwable failure) {
    if (failure != null) {
      return CallMessage.failure(id, failure);
    }
    if (response != null && response.length() > MemberCalls.MAX_PAYLOAD_BYTES) {
      return CallMessage.failure(
          id, new LimitExceeded("response", response.length(), MemberCalls.MAX_PAYLOAD_BYTES));
    }
    return CallMessage.response(id, response == null ? Bytes.EMPTY : response);
  }

  private static CallMessage refusal(long id, FailureCode code, String reason) {
    return CallMessage.failure(id, new NotDeliveredException(code, reason));
  }
}

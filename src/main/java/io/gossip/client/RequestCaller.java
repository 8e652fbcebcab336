package io.gossip.client;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.QueryAnswers.Response;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.NullMarked;

/** Passes a client's direct requests to the peer, and their results to the caller's context. */
@NullMarked
final class RequestCaller {
  /** The peer enforces the request's own timeout. This one covers a peer that never replies. */
  private static final long LIMIT_MILLIS = DirectRequest.MAX_TIMEOUT_MILLIS + 5_000;

  private final Vertx vertx;
  private final LocalBus bus;
  private final Addresses addresses;

  RequestCaller(Vertx vertx, LocalBus bus, Addresses addresses) {
    this.vertx = vertx;
    this.bus = bus;
    this.addresses = addresses;
  }

  Future<Response> send(DirectRequest request) {
    // The event bus creates the spans of a request.
    if (Contexts.traced(vertx)) {
      return sendToAddress(request);
    }
    return LocalMember.servicesIn(vertx, addresses.prefix())
        .requestPort()
        .send(request.to(), request.name(), request.payload(), request.timeoutMillis())
        .map(response -> onCallersContext(request.to(), response))
        .orElseGet(() -> sendToAddress(request));
  }

  /** Also reaches a fake, a relay that is still starting, and one in another Vert.x instance. */
  private Future<Response> sendToAddress(DirectRequest request) {
    return bus.request(addresses.request(), request.toJson(), LIMIT_MILLIS).map(Response::ofJson);
  }

  private Future<Response> onCallersContext(String member, Future<Bytes> response) {
    Context caller = vertx.getOrCreateContext();
    Promise<Response> result = Contexts.promise(caller);
    long timer =
        vertx.setTimer(
            LIMIT_MILLIS,
            due ->
                result.fail(
                    FailureCode.NO_ANSWER.failure(
                        "timed out waiting for a reply from " + addresses.request())));
    response.onComplete(
        ended -> {
          try {
            caller.runOnContext(
                now -> {
                  // The timer ends with its verticle, which must not be called afterwards.
                  if (!vertx.cancelTimer(timer)) {
                    return;
                  }
                  if (ended.succeeded()) {
                    result.complete(new Response(member, ended.result()));
                  } else {
                    result.fail(FailureCode.of(ended.cause()));
                  }
                });
          } catch (RejectedExecutionException closed) {
            // The caller's Vert.x instance or worker pool has closed.
          }
        });
    return result.future();
  }
}

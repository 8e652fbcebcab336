package io.gossip.node.runtime;

import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryHeard;
import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.DirectRequest;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.RequestHandlers;
import io.gossip.member.Bytes;
import io.gossip.monitoring.Monitoring;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.calls.Cause;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives direct requests as calls on the request links. Nothing is sent twice, so a
 * handler runs at most once for each request. Used on the node's context only.
 */
@NullMarked
final class DirectRequests {
  /** The maximum number of this peer's requests that can wait for a response. */
  static final int MAX_PENDING = 10_000;

  private static final String ENDPOINT = "request";

  private final LocalBus bus;
  private final Addresses addresses;
  private final GossipNode node;
  private final LocalMember member;
  private final Monitoring monitoring;
  private int pending;

  DirectRequests(LocalBus bus, Addresses addresses, GossipNode node, LocalMember member) {
    this.bus = bus;
    this.addresses = addresses;
    this.node = node;
    this.member = member;
    this.monitoring = member.monitoring();
    node.calls().serve(ENDPOINT, this::handle);
  }

  /** Sends a typed request. */
  Future<Bytes> send(String to, String name, Bytes payload, long timeoutMillis) {
    return send(RequestHandlers.validate(new DirectRequest(to, name, payload, timeoutMillis)));
  }

  /** Adapts a message to {@code gossip.request}. */
  Future<JsonObject> serve(Object body) {
    DirectRequest request = RequestHandlers.parse(body);
    return send(request).map(payload -> new QueryAnswers.Response(request.to(), payload).toJson());
  }

  private Future<Bytes> send(DirectRequest request) {
    long start = monitoring.now();
    return admit(request).andThen((response, failure) -> record(request, start, failure));
  }

  private Future<Bytes> admit(DirectRequest request) {
    if (pending >= MAX_PENDING) {
      return Future.failedFuture(
          RequestHandlers.failure(
              request,
              new NotDeliveredException(
                  FailureCode.TOO_MANY,
                  MAX_PENDING + " requests are already waiting for a response")));
    }
    pending++;
    return node.execute(RunningPeer::needPresent)
        .recover(cause -> Future.failedFuture(RequestHandlers.notDelivered(cause)))
        .compose(present -> call(request))
        .andThen(result -> pending--);
  }

  /**
   * Records a request. A handler's error counts as a success here: the receiver records it, because
   * only the receiver has the exception.
   */
  private void record(DirectRequest request, long start, @Nullable Throwable failure) {
    CallSeries series = monitoring.calls().series(CallKind.REQUEST, request.name());
    if (failure instanceof NotDeliveredException) {
      series.failed(start, monitoring.now(), Cause.of(String.valueOf(failure.getMessage())));
    } else if (failure instanceof ReplyException reply
        && reply.failureCode() == FailureCode.NO_ANSWER.code()) {
      series.failed(
          start, monitoring.now(), Cause.of("member " + request.to() + " did not respond"));
    } else {
      series.succeeded(start, monitoring.now());
    }
  }

  private Future<Bytes> call(DirectRequest request) {
    Bytes body = new NamedPayload(request.name(), request.payload()).encode();
    return node.calls()
        .call(request.to(), ENDPOINT, body, request.timeoutMillis())
        .recover(cause -> Future.failedFuture(RequestHandlers.failure(request, cause)));
  }

  private Future<Bytes> handle(String from, Bytes body, long timeoutMillis) {
    NamedPayload request = NamedPayload.decode(body);
    long timeout = Math.min(timeoutMillis, DirectRequest.MAX_TIMEOUT_MILLIS);
    QueryHeard heard =
        new QueryHeard(
            request.name(), request.payload(), from, node.onHost(node.now() + timeout), timeout);
    Context application = member.application();
    return application == null
        ? RequestHandlers.call(bus, addresses, heard)
        : handleIn(application, heard);
  }

  /** Sending runs the application's interceptors, which must stay off the manager's event loop. */
  private Future<Bytes> handleIn(Context application, QueryHeard request) {
    LocalBus there = new LocalBus(application.owner());
    Promise<Bytes> response = Promise.promise();
    try {
      application.runOnContext(
          now ->
              Future.succeededFuture(request)
                  .compose(heard -> RequestHandlers.call(there, addresses, heard))
                  .onComplete(response));
    } catch (RejectedExecutionException closed) {
      response.fail(
          new NotDeliveredException(FailureCode.NOT_STARTED, "the application has stopped"));
    }
    return response.future();
  }
}

package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.QueryHeard;
import io.gossip.member.Bytes;
import io.gossip.member.internal.Printable;
import io.gossip.monitoring.Monitoring;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.calls.Cause;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the calls of one handler of direct requests and queries. Used on its context only. */
@NullMarked
final class HandlerCalls implements Function<QueryHeard, Future<Bytes>> {
  private static final Logger LOG = LoggerFactory.getLogger(GossipClient.class);

  /** The type with which Vert.x fails a future that is given only a text. */
  private static final Class<?> TEXT_ONLY = Future.failedFuture("").cause().getClass();

  private final Monitoring monitoring;
  private final String name;
  private final Function<QueryHeard, Future<Bytes>> handler;
  private boolean logged;

  HandlerCalls(Monitoring monitoring, String name, Function<QueryHeard, Future<Bytes>> handler) {
    this.monitoring = monitoring;
    this.name = name;
    this.handler = handler;
  }

  /** Whether an error of any handler is an answer to its caller, as opposed to a fault. */
  static boolean deliberate(Throwable error) {
    ReplyException reply = FailureCode.of(error);
    return error.getClass() == TEXT_ONLY
        || (reply.failureType() == ReplyFailure.RECIPIENT_FAILURE
            && reply.failureCode() / 100 != 5);
  }

  @Override
  public Future<Bytes> apply(QueryHeard request) {
    long start = monitoring.now();
    return Future.succeededFuture(request)
        .compose(handler)
        .andThen((response, error) -> ended(start, error));
  }

  private void ended(long start, @Nullable Throwable error) {
    CallSeries series = monitoring.calls().series(CallKind.REQUEST_HANDLER, name);
    long now = monitoring.now();
    if (error == null || deliberate(error)) {
      series.succeeded(start, now);
      return;
    }
    series.failed(start, now, Cause.of(error));
    boolean failing = series.failing(now).isPresent();
    if (failing && !logged) {
      LOG.warn("The handler for {} keeps failing", Printable.of(name), error);
    }
    logged = failing;
  }
}

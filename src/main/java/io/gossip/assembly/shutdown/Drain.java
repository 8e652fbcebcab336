package io.gossip.assembly.shutdown;

import io.gossip.assembly.shutdown.BusRequests.Request;
import io.gossip.isolation.ContextScheduler;
import io.gossip.isolation.Contexts;
import io.gossip.services.Failure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.Message;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lets consumers answer their event bus requests before they stop. Vert.x itself stops a consumer
 * at once, and its callers then wait for their timeouts. Thread-safe.
 */
@NullMarked
public final class Drain implements Shutdown.Consumers {
  /** The time in which a message that has been sent is expected to arrive. */
  private static final long QUIET_MILLIS = 100;

  private static final long POLL_MILLIS = 10;

  /** A handler that has asked for the stop itself replies just after it. */
  private static final long LATE_REPLY_MILLIS = 1_000;

  /** The consumers that are about to stop. */
  public interface Scope {
    /** Whether a consumer, to which other nodes can or cannot send, may be one of them. */
    boolean covers(Context consumer, boolean clusterWide);

    /** Whether a context is certain to stop, so that messages may be turned away from it. */
    default boolean owns(Context consumer) {
      return false;
    }

    /** Whether all senders have been diverted. */
    boolean settled();

    void warnUnanswered(long requests, long limitMillis);
  }

  private enum Sender {
    INSIDE,
    OUTSIDE
  }

  private final BusRequests requests;
  private final Scope scope;
  private final Context context;
  private final long limitMillis;
  private final long startedAt = ContextScheduler.millis();

  /** This instance's requests since {@link #refuseNewRequests}, by reply address. */
  private final Map<String, Sender> later = new ConcurrentHashMap<>();

  private volatile long activeAt = startedAt;
  private volatile boolean refusing;
  private volatile boolean abandoned;

  private Drain(BusRequests requests, Scope scope, long limitMillis) {
    this.requests = requests;
    this.scope = scope;
    this.context = Contexts.detached(requests.vertx);
    this.limitMillis = limitMillis;
  }

  /** Starts a drain, whose limit counts from now. */
  public static Drain start(BusRequests requests, Scope scope, long limitMillis) {
    Drain drain = new Drain(requests, scope, limitMillis);
    requests.drains.add(drain);
    return drain;
  }

  /**
   * Fails the requests that this Vert.x instance sends from now on with NO_HANDLERS. Those between
   * the consumers themselves still arrive, because a request in progress may depend on them.
   */
  public void refuseNewRequests() {
    refusing = true;
  }

  @Override
  public Future<Void> idle() {
    return Future.future(this::poll);
  }

  private void poll(Promise<Void> done) {
    long now = ContextScheduler.millis();
    if (!scope.settled()) {
      activeAt = now;
    }
    boolean idle = awaited().findAny().isEmpty() && now - activeAt >= QUIET_MILLIS;
    if (idle || abandoned || now - startedAt >= limitMillis) {
      done.complete();
    } else {
      pause(POLL_MILLIS).onComplete(due -> poll(done));
    }
  }

  @Override
  public Future<Void> finish() {
    return idle()
        .andThen(
            done -> {
              long unanswered = awaited().count();
              if (unanswered > 0 && !abandoned) {
                scope.warnUnanswered(unanswered, limitMillis);
              }
              abandon();
            });
  }

  /** Ends the wait. Requests fail if their verticle, which can reply while it stops, does not. */
  public synchronized void abandon() {
    if (!abandoned) {
      abandoned = true;
      requests.open.values().stream().filter(this::covers).forEach(this::failAfterStop);
    }
  }

  /** Stops observing, once the consumers have stopped. */
  public void close() {
    requests.drains.remove(this);
  }

  void sending(Message<?> message) {
    if (refusing && message.replyAddress() != null) {
      Context sender = Vertx.currentContext();
      boolean inside = sender != null && scope.covers(sender, false);
      later.put(message.replyAddress(), inside ? Sender.INSIDE : Sender.OUTSIDE);
    }
  }

  boolean admits(Request request) {
    if (!covers(request)) {
      later.remove(request.replyAddress);
      return true;
    }
    progressed(request);
    if (abandoned) {
      failAfterStop(request);
    }
    return later.get(request.replyAddress) != Sender.OUTSIDE || !scope.owns(request.consumer);
  }

  /**
   * A singleton's publishers are not diverted, so waiting for them would only delay its successor.
   */
  void messageArrived(DeliveryContext<?> delivery, Context consumer) {
    if (scope.covers(consumer, true) && (delivery.send() || !refusing)) {
      activeAt = ContextScheduler.millis();
    }
  }

  void progressed(Request request) {
    if (awaits(request)) {
      activeAt = ContextScheduler.millis();
    }
  }

  private Stream<Request> awaited() {
    return requests.open.values().stream()
        .filter(
            request ->
                awaits(request) && !request.refersTo(null) && !Contexts.ended(request.consumer));
  }

  private boolean awaits(Request request) {
    return covers(request) && !later.containsKey(request.replyAddress);
  }

  private boolean covers(Request request) {
    return scope.covers(request.consumer, request.clusterWide);
  }

  private void failAfterStop(Request request) {
    Message<Object> message = request.get();
    if (message != null) {
      request.onAnswer = Contexts.onUndeploy(request.consumer, () -> stopped(message));
    }
  }

  private Future<Void> stopped(Message<Object> message) {
    if (Contexts.closing(requests.vertx)) {
      fail(message);
      // Vert.x must write the reply before it closes its connections.
      return pause(QUIET_MILLIS);
    }
    pause(LATE_REPLY_MILLIS).onComplete(due -> fail(message));
    return Future.succeededFuture();
  }

  private void fail(Message<Object> message) {
    if (requests.open.containsKey(message.replyAddress())) {
      message.fail(
          Failure.NO_ANSWER,
          "the consumer of "
              + message.address()
              + " stopped without a reply; the outcome is unknown");
    }
  }

  /** The caller's own timers may end with its verticle. */
  private Future<Void> pause(long millis) {
    return Future.future(
        due -> context.runOnContext(now -> context.owner().setTimer(millis, id -> due.complete())));
  }
}

package io.gossip.node.runtime;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.gossip.assembly.DeliveryHolds;
import io.gossip.bus.internal.LocalBus;
import io.gossip.isolation.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes user events and messages on the event bus, in order and in slices. They wait here while
 * a start {@linkplain DeliveryHolds holds} them. Thread-safe.
 *
 * <p>A publication queues one task for each consumer, and an event loop runs its queued tasks
 * before its timers and sockets. A burst would therefore stall the peer for as long as the handlers
 * on its event loop need. So each step publishes only after the handlers of the previous step have
 * run, and a timer ends each slice.
 */
@NullMarked
final class Deliveries {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.GossipVerticle");

  /** How long handlers may run on the peer's event loop before a pause. */
  private static final long SLICE_NANOS = MILLISECONDS.toNanos(10);

  /** The least time that is assumed for one delivery. It limits the size of a step. */
  private static final long MIN_COST_NANOS = 100_000;

  /** A pause lasts a tenth of its slice, up to this limit. */
  private static final long MAX_PAUSE_MILLIS = 50;

  private static final long MAX_HELD_BYTES = 16 << 20;
  private static final long MAX_HOLD_SECONDS = 30;

  /** The memory that a delivery takes beside its payload, approximately. */
  private static final int OVERHEAD_BYTES = 128;

  /** A process is usually killed 30 s after SIGTERM, and its verticles have not stopped yet. */
  private static final long MAX_CLOSE_MILLIS = 5_000;

  private record Delivery(
      String address, Supplier<JsonObject> body, int bytes, Promise<Void> published) {}

  private final Context context;
  private final Vertx vertx;
  private final LocalBus bus;
  private final DeliveryHolds holds;
  private final Deque<Delivery> waiting = new ArrayDeque<>();
  private final Promise<Void> drainedForClose = Promise.promise();
  private Runnable removeCloseHook = () -> {};
  private long waitingBytes;
  private long holdTimer = -1;

  /** Whether a step or a pause is in progress, at whose end the next step begins. */
  private boolean busy;

  private int stepSize = 1;
  private long handlersBegan;
  private long sliceNanos;
  private boolean vertxClosing;
  private boolean closed;

  Deliveries(Context context, DeliveryHolds holds) {
    this.context = context;
    this.vertx = context.owner();
    this.bus = new LocalBus(vertx);
    this.holds = holds;
  }

  synchronized void open() {
    holds.onRelease(() -> context.runOnContext(_ -> advance()));
    removeCloseHook = Contexts.onClose(vertx, this::drain);
  }

  /** Called on the peer's context. Publishes immediately if nothing waits. */
  synchronized void add(String address, Supplier<JsonObject> body, int payloadBytes) {
    Delivery delivery =
        new Delivery(address, body, OVERHEAD_BYTES + payloadBytes, Promise.promise());
    waiting.add(delivery);
    waitingBytes += delivery.bytes;
    advance();
  }

  /**
   * Completes when all that waits has been published, or immediately while a start holds it. A call
   * that waits for this completes after the handlers of its own event on the caller's event loop.
   */
  synchronized Future<Void> published() {
    return waiting.isEmpty() || holds.active()
        ? Future.succeededFuture()
        : waiting.getLast().published.future();
  }

  /** Publishes all that waits. The peer has stopped, so its event loop may stall. */
  synchronized void close() {
    if (!closed) {
      closed = true;
      holds.onRelease(() -> {});
      removeCloseHook.run();
      advance();
    }
  }

  private synchronized void advance() {
    if (closed) {
      publish(waiting.size());
    }
    if (busy && !closed) {
      return;
    }
    if (waiting.isEmpty()) {
      stepSize = 1;
      cancelHoldTimer();
      if (vertxClosing) {
        drainedForClose.tryComplete();
      }
    } else if (vertxClosing || !holds.active()) {
      cancelHoldTimer();
      step();
    } else if (waitingBytes > MAX_HELD_BYTES) {
      endHolds("they take more than " + (MAX_HELD_BYTES >> 20) + " MiB");
    } else if (holdTimer < 0) {
      holdTimer =
          vertx.setTimer(
              MAX_HOLD_SECONDS * 1_000,
              _ -> endHolds("they have waited " + MAX_HOLD_SECONDS + " s"));
    }
  }

  private void cancelHoldTimer() {
    if (holdTimer >= 0) {
      vertx.cancelTimer(holdTimer);
      holdTimer = -1;
    }
  }

  private synchronized void endHolds(String reason) {
    LOG.warn(
        "Delivering {} user events and messages although the member's start has not completed, because {}. Handlers that are registered later miss them",
        waiting.size(),
        reason);
    holds.releaseAll();
  }

  /** The two tasks enclose those of the consumers on this event loop, and so measure them. */
  private void step() {
    busy = true;
    int count = Math.min(stepSize, waiting.size());
    long queued = System.nanoTime();
    context.runOnContext(_ -> handlersBegin());
    try {
      publish(count);
    } finally {
      context.runOnContext(_ -> stepEnded(queued, count));
    }
  }

  private void publish(int count) {
    for (int i = 0; i < count; i++) {
      Delivery next = waiting.remove();
      waitingBytes -= next.bytes;
      bus.publish(next.address, next.body.get());
      next.published.complete();
    }
  }

  private synchronized void handlersBegin() {
    handlersBegan = System.nanoTime();
  }

  private synchronized void stepEnded(long queued, int count) {
    long handlerNanos = System.nanoTime() - handlersBegan;
    // On a busy event loop, each step waits behind other tasks. The handlers get as much time as
    // those took, because single deliveries would fall behind.
    long shareNanos = Math.min(handlersBegan - queued, SLICE_NANOS);
    stepSize = (int) Math.max(1, shareNanos / Math.max(handlerNanos / count, MIN_COST_NANOS));
    sliceNanos += handlerNanos;
    if (sliceNanos < SLICE_NANOS || closed) {
      resume();
    } else {
      long pauseMillis = Math.clamp(NANOSECONDS.toMillis(sliceNanos) / 10, 1, MAX_PAUSE_MILLIS);
      sliceNanos = 0;
      vertx.setTimer(pauseMillis, _ -> resume());
    }
  }

  private synchronized void resume() {
    busy = false;
    advance();
  }

  /** Vert.x waits for the result before it stops the verticles, whose handlers end with them. */
  private synchronized Future<?> drain() {
    if (waiting.isEmpty()) {
      return Future.succeededFuture();
    }
    vertxClosing = true;
    context.runOnContext(_ -> advance());
    return drainedForClose
        .future()
        .timeout(MAX_CLOSE_MILLIS, MILLISECONDS)
        .onFailure(_ -> warnOfBacklog())
        .otherwiseEmpty();
  }

  private synchronized void warnOfBacklog() {
    LOG.warn(
        "Vert.x is closing while {} user events and messages wait for slow handlers. Verticles that have stopped miss them",
        waiting.size());
  }
}

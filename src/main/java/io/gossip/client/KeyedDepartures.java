package io.gossip.client;

import io.gossip.bus.internal.Contexts;
import io.gossip.bus.internal.PeerLifecycle;
import io.gossip.keyed.Departure;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a {@link Departure} of all keyed services when Vert.x closes and before the peer leaves.
 * There is one for each Vert.x instance and address prefix. Thread-safe.
 */
@NullMarked
final class KeyedDepartures implements Shareable {
  private final Context context;
  private final List<Departure.Service> services = new CopyOnWriteArrayList<>();

  /** The departures in progress, by the future of the peer's leave. */
  private final Map<Future<?>, Departure> leaves = new HashMap<>();

  private KeyedDepartures(Vertx vertx) {
    this.context = Contexts.detached(vertx);
  }

  static KeyedDepartures of(Vertx vertx, String prefix) {
    return vertx
        .sharedData()
        .<String, KeyedDepartures>getLocalMap(KeyedDepartures.class.getName())
        .computeIfAbsent(prefix, any -> new KeyedDepartures(vertx).hook(vertx, prefix));
  }

  private KeyedDepartures hook(Vertx vertx, String prefix) {
    PeerLifecycle lifecycle = PeerLifecycle.of(vertx, prefix);
    lifecycle.beforeLeave(left -> step(done -> departureFor(left).drain(done)));
    // Last, because a singleton can send requests while it stops.
    lifecycle.lastBeforeLeave(left -> step(done -> departureFor(left).endRequests(done)));
    Contexts.onClose(vertx, () -> step(done -> newDeparture().awaitRequests(done)));
    return this;
  }

  /**
   * Adds a service.
   *
   * @param service is given the executor for its callbacks
   */
  void add(Function<Executor, Departure.Service> service) {
    services.add(service.apply(this::run));
  }

  private Departure newDeparture() {
    return new Departure(new ContextScheduler(), () -> services);
  }

  private Departure departureFor(Future<?> left) {
    return leaves.computeIfAbsent(
        left,
        any -> {
          Departure departure = newDeparture();
          left.onComplete(ended -> run(() -> end(left, departure)));
          return departure;
        });
  }

  private void end(Future<?> left, Departure departure) {
    leaves.remove(left);
    departure.end();
  }

  private Future<Void> step(Consumer<Runnable> step) {
    Promise<Void> done = Promise.promise();
    run(() -> step.accept(done::complete));
    return done.future();
  }

  private void run(Runnable action) {
    context.runOnContext(turn -> action.run());
  }
}

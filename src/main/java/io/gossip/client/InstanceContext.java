package io.gossip.client;

import static io.gossip.client.BusGossipClient.given;

import io.gossip.services.keyed.Task;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes the calls of one instance to its {@link KeyedRuntime}. */
@NullMarked
final class InstanceContext implements KeyedContext {
  private final KeyedRuntime runtime;
  private final Task load;

  /** The timers that are set. A cancelled one may already be on its way to the worker. */
  private @Nullable Set<Long> timers;

  private long lastTimer;

  InstanceContext(KeyedRuntime runtime, Task load) {
    this.runtime = runtime;
    this.load = load;
  }

  @Override
  public String key() {
    return load.key();
  }

  @Override
  public long token() {
    return load.token();
  }

  @Override
  public void end() {
    runtime.end(load, true);
  }

  @Override
  public void discard() {
    runtime.end(load, false);
  }

  @Override
  public long setTimer(long delayMillis, Supplier<Future<?>> action) {
    return set(delayMillis, false, action);
  }

  @Override
  public long setPeriodic(long delayMillis, Supplier<Future<?>> action) {
    return set(delayMillis, true, action);
  }

  private synchronized long set(long delayMillis, boolean periodic, Supplier<Future<?>> action) {
    KeyedOptions.duration("delayMillis", delayMillis, 1);
    given("action", action);
    long id = ++lastTimer;
    if (timers == null) {
      timers = new HashSet<>();
    }
    timers.add(id);
    runtime.setTimer(
        load,
        id,
        delayMillis,
        periodic,
        // Each lambda and method reference in the source has a class of its own.
        action.getClass().getName(),
        () -> fires(id, periodic) ? action.get() : Future.succeededFuture());
    return id;
  }

  private synchronized boolean fires(long id, boolean periodic) {
    return timers != null && (periodic ? timers.contains(id) : timers.remove(id));
  }

  @Override
  public synchronized boolean cancelTimer(long id) {
    runtime.cancelTimer(load, id);
    return timers != null && timers.remove(id);
  }
}

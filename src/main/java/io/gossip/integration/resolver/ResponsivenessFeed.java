package io.gossip.integration.resolver;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.RoutingRequest;
import io.vertx.core.Context;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Asks the peer which servers have stopped responding, for as long as a client sends requests to
 * services that have several.
 */
final class ResponsivenessFeed {
  private static final long POLL_MILLIS = 100;
  private static final long TIMEOUT_MILLIS = 2_000;
  private static final long IN_USE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Context context;
  private final LocalBus bus;
  private final String address;
  private final Catalogue catalogue;
  private final Map<String, Long> usedAt = new ConcurrentHashMap<>();
  private final AtomicBoolean polling = new AtomicBoolean();
  private volatile boolean enabled;

  /** The catalogue is changed on the given context. */
  ResponsivenessFeed(Context context, Catalogue catalogue, ResolverOptions options) {
    this.context = context;
    this.bus = new LocalBus(context.owner());
    this.address = new Addresses(options.getAddress()).routing();
    this.catalogue = catalogue;
    this.enabled = options.getMaxAvoidedPercent() > 0;
  }

  /** Called for each request, on any thread. */
  void used(String service) {
    if (enabled && !catalogue.inUse(service).isEmpty()) {
      usedAt.put(service, System.nanoTime());
      if (!polling.get() && polling.compareAndSet(false, true)) {
        context.runOnContext(now -> poll());
      }
    }
  }

  void close() {
    enabled = false;
  }

  private void poll() {
    long now = System.nanoTime();
    usedAt.values().removeIf(at -> now - at > IN_USE_NANOS);
    if (!enabled || usedAt.isEmpty()) {
      catalogue.unresponsive(List.of());
      polling.set(false);
      return;
    }
    Set<String> inUse = new TreeSet<>();
    Set<String> avoided = new TreeSet<>();
    for (String service : usedAt.keySet()) {
      inUse.addAll(catalogue.inUse(service));
      avoided.addAll(catalogue.avoided(service));
    }
    bus.request(address, new RoutingRequest(inUse, avoided).toJson(), TIMEOUT_MILLIS)
        .map(RoutingRequest::unresponsive)
        .otherwise(List.of())
        .onSuccess(
            names -> {
              catalogue.unresponsive(names);
              context.owner().setTimer(POLL_MILLIS, due -> poll());
            });
  }
}

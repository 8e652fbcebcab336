package io.gossip.integration.cluster;

import io.vertx.core.Handler;
import io.vertx.core.eventbus.DeliveryContext;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An outbound interceptor that holds the messages to addresses without consumers. Thread-safe. */
@NullMarked
final class HeldRequests implements Handler<DeliveryContext<Object>> {
  private final Set<String> addresses;
  private final Queue<DeliveryContext<Object>> held = new ArrayDeque<>();
  private boolean released;

  HeldRequests(Set<String> addresses) {
    this.addresses = addresses;
  }

  @Override
  public void handle(DeliveryContext<Object> delivery) {
    if (!addresses.contains(delivery.message().address()) || !hold(delivery)) {
      delivery.next();
    }
  }

  /** Sends the held messages. Those that arrive meanwhile wait, so that they do not overtake. */
  void release() {
    for (DeliveryContext<Object> next = poll(); next != null; next = poll()) {
      next.next();
    }
  }

  private synchronized boolean hold(DeliveryContext<Object> delivery) {
    return !released && held.add(delivery);
  }

  private synchronized @Nullable DeliveryContext<Object> poll() {
    released = held.isEmpty();
    return held.poll();
  }
}

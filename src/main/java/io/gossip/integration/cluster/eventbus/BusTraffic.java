package io.gossip.integration.cluster.eventbus;

import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the application's messages to addresses with cluster-wide consumers, and remembers where
 * they went. Replies and local addresses, such as the peer's own, are left out. Thread-safe.
 */
final class BusTraffic {
  /** An address stays in use for this many rounds after its last message. */
  static final int IN_USE_ROUNDS = 10;

  private final BusNodes nodes;
  private final LongAdder sent = new LongAdder();
  private final LongAdder published = new LongAdder();
  private final LongAdder received = new LongAdder();
  private final Map<String, Long> usedInRound = new ConcurrentHashMap<>();
  private volatile long round;

  BusTraffic(BusNodes nodes) {
    this.nodes = nodes;
  }

  void sending(DeliveryContext<Object> delivery) {
    String address = delivery.message().address();
    if (nodes.clusterWide(address)) {
      (delivery.send() ? sent : published).increment();
      long now = round;
      Long last = usedInRound.get(address);
      if (last == null || last != now) {
        usedInRound.put(address, now);
      }
    }
  }

  void receiving(DeliveryContext<Object> delivery) {
    if (nodes.clusterWide(delivery.message().address())) {
      received.increment();
    }
  }

  /**
   * Starts a round, and returns the nodes that now consume the addresses in use. A node that shuts
   * down drops out with its consumers, before its port closes.
   */
  Set<String> inUse(long nextRound) {
    round = nextRound;
    usedInRound.values().removeIf(last -> nextRound - last > IN_USE_ROUNDS);
    Set<String> consumers = new HashSet<>();
    usedInRound.keySet().forEach(address -> consumers.addAll(nodes.consumerNodes(address)));
    return consumers;
  }

  void addTo(JsonObject stats) {
    stats
        .getJsonObject("counters")
        .put("eventbus.messages.sent", sent.sum())
        .put("eventbus.messages.published", published.sum())
        .put("eventbus.messages.received", received.sum());
  }
}

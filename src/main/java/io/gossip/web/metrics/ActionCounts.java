package io.gossip.web.metrics;

import io.gossip.bus.internal.AuditEntry;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts HTTP logins and actions by outcome. Thread-safe: metrics are formatted on a worker. */
public final class ActionCounts {
  private final Map<String, Long> logins = new ConcurrentHashMap<>();
  private final Map<String, Long> actions = new ConcurrentHashMap<>();

  public void add(AuditEntry entry) {
    (entry.action().equals("login") ? logins : actions).merge(entry.outcome(), 1L, Long::sum);
  }

  Map<String, Long> logins() {
    return Map.copyOf(logins);
  }

  Map<String, Long> actions() {
    return Map.copyOf(actions);
  }
}

package io.gossip.client.internal;

import io.gossip.bus.StateJson;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the services that members announce in a tag or state key, such as {@code
 * service.api=8080}. Use it from a single context.
 */
public final class ServicePorts {
  private static final int MAX_PORT = 65_535;

  private final String prefix;

  /** By member and service. */
  private final Map<String, Map<String, Integer>> inState = new HashMap<>();

  /**
   * Creates an empty instance.
   *
   * @param prefix the prefix of service names in tags and keys
   */
  public ServicePorts(String prefix) {
    this.prefix = prefix;
  }

  /** Replaces the tracked state with the given entries. */
  public void state(Iterable<StateEntry> entries) {
    inState.clear();
    entries.forEach(this::state);
  }

  /** Applies an entry. Returns false if the entry is not a service announcement. */
  public boolean state(StateEntry entry) {
    if (!entry.key().startsWith(prefix)) {
      return false;
    }
    String service = entry.key().substring(prefix.length());
    Map<String, Integer> own = inState.computeIfAbsent(entry.peer(), any -> new HashMap<>());
    int port = entry.gone() ? 0 : port(String.valueOf(StateJson.value(entry.value())));
    if (port > 0) {
      own.put(service, port);
    } else {
      own.remove(service);
    }
    if (own.isEmpty()) {
      inState.remove(entry.peer());
    }
    return true;
  }

  /** Returns a member's ports by service name. State keys take precedence over tags. */
  public Map<String, Integer> of(Member member) {
    Map<String, Integer> ports = new HashMap<>();
    for (Map.Entry<String, String> tag : member.tags().entrySet()) {
      int port = tag.getKey().startsWith(prefix) ? port(tag.getValue()) : 0;
      if (port > 0) {
        ports.put(tag.getKey().substring(prefix.length()), port);
      }
    }
    ports.putAll(inState.getOrDefault(member.name(), Map.of()));
    return ports;
  }

  /** 0 if it is none: what others announce is not ours to complain of. */
  private static int port(String text) {
    try {
      int port = Integer.parseInt(text);
      return port > 0 && port <= MAX_PORT ? port : 0;
    } catch (NumberFormatException e) {
      return 0;
    }
  }
}

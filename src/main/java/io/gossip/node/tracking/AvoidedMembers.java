package io.gossip.node.tracking;

import io.gossip.node.stats.Counters;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members that the cluster manager and the resolvers currently avoid, for statistics and the
 * log. Each of them repeats its list while it applies. Used on the node's context only.
 */
public final class AvoidedMembers {
  private static final Logger LOG = LoggerFactory.getLogger("io.gossip.node.AvoidedMembers");
  private static final long LEASE_MILLIS = 500;

  private final Counters counters;
  private final Map<String, Long> reportedAt = new TreeMap<>();

  public AvoidedMembers(Counters counters) {
    this.counters = counters;
  }

  public void report(long now, Collection<String> names) {
    for (String name : names) {
      if (reportedAt.put(name, now) == null) {
        counters.add("routing.avoidances");
        LOG.debug("Routing requests away from member {}: it does not respond", name);
      }
    }
    expire(now);
  }

  public List<String> names(long now) {
    expire(now);
    return List.copyOf(reportedAt.keySet());
  }

  private void expire(long now) {
    for (String name : List.copyOf(reportedAt.keySet())) {
      if (now - reportedAt.getOrDefault(name, now) > LEASE_MILLIS) {
        reportedAt.remove(name);
        LOG.debug("No longer routing requests away from member {}", name);
      }
    }
  }
}

package io.gossip.integration.cluster.eventbus;

import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The nodes that consume each address, with their numbers of handlers. Modified on one thread;
 * readers on any thread see each change atomically.
 */
final class Consumers {
  /** Handler counts are only weights, and Vert.x needs one list entry per unit of weight. */
  private static final int MOST_HANDLERS = 1_000;

  /** Keeps an avoided node's share small should Vert.x ever count the first registration too. */
  private static final int MIN_TOTAL_WEIGHT = 64;

  private final ConcurrentMap<String, Nodes> byAddress = new ConcurrentHashMap<>();

  /** Arrays, since there may be millions of pairs of address and node. */
  private static final class Nodes {
    final String address;
    final String[] ids;
    final int[] handlers;

    Nodes(String address, String[] ids, int[] handlers) {
      this.address = address;
      this.ids = ids;
      this.handlers = handlers;
    }

    Nodes with(String id, int count) {
      int at = Arrays.asList(ids).indexOf(id);
      if (at < 0) {
        String[] more = Arrays.copyOf(ids, ids.length + 1);
        int[] counts = Arrays.copyOf(handlers, ids.length + 1);
        more[ids.length] = id;
        counts[ids.length] = count;
        return new Nodes(address, more, counts);
      }
      int[] counts = handlers.clone();
      counts[at] = count;
      return new Nodes(address, ids, counts);
    }

    Nodes without(String id) {
      int at = Arrays.asList(ids).indexOf(id);
      if (at < 0) {
        return this;
      }
      String[] rest = new String[ids.length - 1];
      int[] counts = new int[rest.length];
      System.arraycopy(ids, 0, rest, 0, at);
      System.arraycopy(ids, at + 1, rest, at, rest.length - at);
      System.arraycopy(handlers, 0, counts, 0, at);
      System.arraycopy(handlers, at + 1, counts, at, rest.length - at);
      return new Nodes(address, rest, counts);
    }
  }

  /** Sets the number of a node's handlers of an address; 0 removes it. */
  void set(String address, String node, int handlers) {
    Nodes known = byAddress.get(address);
    if (handlers > 0) {
      Nodes old = known == null ? new Nodes(address, new String[0], new int[0]) : known;
      byAddress.put(old.address, old.with(node, Math.min(handlers, MOST_HANDLERS)));
    } else if (known != null) {
      Nodes left = known.without(node);
      if (left.ids.length == 0) {
        byAddress.remove(address);
      } else {
        byAddress.put(known.address, left);
      }
    }
  }

  /**
   * The registrations, weighted so that each node's share of {@code send} and {@code request}
   * follows its number of handlers, and avoided nodes get none.
   *
   * <p>Vert.x takes one list for both kinds of delivery. It publishes to every node in the list,
   * and distributes other messages by the number of a node's registrations beyond the first, or
   * evenly if these numbers are equal. Where weights differ, each node is therefore listed once
   * more than its weight.
   */
  List<RegistrationInfo> of(String address, Avoidance avoidance) {
    Nodes nodes = byAddress.get(address);
    if (nodes == null) {
      return List.of();
    }
    Set<String> avoided = avoidance.among(Arrays.asList(nodes.ids));
    IntSummaryStatistics handlers = Arrays.stream(nodes.handlers).summaryStatistics();
    int extra = avoided.isEmpty() && handlers.getMin() == handlers.getMax() ? 0 : 1;
    int scale = avoided.isEmpty() ? 1 : Math.max(1, MIN_TOTAL_WEIGHT / (int) handlers.getSum());
    List<RegistrationInfo> all = new ArrayList<>();
    for (int i = 0; i < nodes.ids.length; i++) {
      int weight = avoided.contains(nodes.ids[i]) ? 0 : scale * nodes.handlers[i];
      for (int entry = 0; entry < extra + weight; entry++) {
        all.add(new RegistrationInfo(nodes.ids[i], entry, false));
      }
    }
    return Collections.unmodifiableList(all);
  }

  /** The ids of the nodes that consume an address. */
  List<String> nodes(String address) {
    Nodes nodes = byAddress.get(address);
    return nodes == null ? List.of() : Arrays.asList(nodes.ids);
  }

  /** The size of {@link #nodes}, which every message needs. */
  int count(String address) {
    Nodes nodes = byAddress.get(address);
    return nodes == null ? 0 : nodes.ids.length;
  }

  /** Interns an address, so that all nodes that consume it share one string. */
  String one(String address) {
    Nodes nodes = byAddress.get(address);
    return nodes == null ? address : nodes.address;
  }
}

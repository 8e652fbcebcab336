package io.gossip.shareddata;

import static io.gossip.bus.internal.ClusterStatus.MAX_ITEMS;
import static io.gossip.bus.internal.ClusterStatus.list;
import static io.gossip.bus.internal.ClusterStatus.named;

import io.gossip.bus.internal.VertxNode;
import io.gossip.shareddata.encoding.Windows;
import io.gossip.shareddata.raft.Consensus;
import io.gossip.shareddata.raft.data.Inventory;
import io.gossip.shareddata.raft.leader.ReplicaStatus;
import io.gossip.shareddata.raft.model.GroupView;
import io.gossip.shareddata.replicated.RaftHost;
import io.gossip.shareddata.sessions.format.StoredSession;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** What this node's replica adds to the {@code sharedData} field of {@code gossip.cluster}. */
final class RaftStatus {
  private static final Map<String, String> LABELS =
      Map.of(
          StoredSession.MAP,
          "Sessions",
          StoredSession.ENDED_MAP,
          "Ended sessions",
          Windows.MAP,
          "Rate limits");

  private static final Comparator<Inventory.MapSize> LARGEST_FIRST =
      Comparator.comparingLong(Inventory.MapSize::bytes)
          .reversed()
          .thenComparing(Inventory.MapSize::name);

  private RaftStatus() {}

  /** Must be called on the peer's event loop. */
  static void addTo(JsonObject status, RaftHost host, String filter) {
    Consensus consensus = host.inUse();
    GroupView view = consensus == null ? null : consensus.status().effectiveView();
    if (consensus == null || view == null) {
      return;
    }
    status.put("raft", raft(consensus, view, host));
    Inventory inventory = consensus.status().inventory();
    if (inventory != null) {
      status.put(
          "data",
          data(inventory, filter)
              .put("source", status.getString("reportedBy"))
              .put("stale", !consensus.status().leader().equals(host.self()))
              .put("maxBytes", host.maxDataBytes()));
      if (host.check().refusedAt() > 0) {
        status.getJsonObject("data").put("refusedAt", host.check().refusedAt());
      }
    }
  }

  private static JsonObject raft(Consensus consensus, GroupView view, RaftHost host) {
    String leader = consensus.status().leader();
    List<ReplicaStatus> replicas = consensus.status().replicas();
    long quorum = replicas.stream().filter(ReplicaStatus::voter).count() / 2 + 1;
    String state = leader.isEmpty() ? "electing" : "available";
    JsonObject raft =
        new JsonObject()
            .put("state", consensus.status().problem() == null ? state : "lost")
            .put("dataId", view.group().dataId())
            .put("leader", host.member(leader))
            .put("durable", consensus.status().durable())
            .put("term", view.term())
            .put("quorum", quorum)
            .put("failuresTolerated", consensus.status().failuresTolerated())
            .put(
                "replicas",
                new JsonArray(replicas.stream().map(each -> replica(each, host)).toList()));
    if (consensus.status().leaderSince() > 0) {
      raft.put("leaderSince", consensus.status().leaderSince());
    }
    return raft;
  }

  private static JsonObject replica(ReplicaStatus replica, RaftHost host) {
    JsonObject json =
        new JsonObject()
            .put("name", host.member(replica.node()))
            .put("voter", replica.voter())
            .put("state", replica.state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    replica.lag().ifPresent(lag -> json.put("lag", lag));
    return json;
  }

  private static JsonObject data(Inventory inventory, String filter) {
    return new JsonObject()
        .put("bytes", inventory.bytes())
        .put("refusedWrites", inventory.refusedWrites())
        .put(
            "maps",
            list(
                inventory.maps(),
                map ->
                    LABELS.containsKey(map.name())
                        ? LABELS.get(map.name()) + " " + map.name()
                        : map.name(),
                filter,
                LARGEST_FIRST,
                RaftStatus::map))
        .put(
            "counters",
            listSorted(
                inventory.counters(),
                inventory.counterCount(),
                Inventory.Counter::name,
                filter,
                // A string, because JavaScript rounds integers above 2^53.
                counter -> named(counter.name()).put("value", Long.toString(counter.value()))))
        .put(
            "locks",
            listSorted(
                inventory.locks(),
                inventory.lockCount(),
                Inventory.Lock::name,
                filter,
                RaftStatus::lock));
  }

  /** Without a filter, it visits only the items that it lists. */
  private static <T> JsonObject listSorted(
      Stream<T> byName,
      int total,
      Function<T, String> name,
      String filter,
      Function<T, JsonObject> toJson) {
    return filter.isEmpty()
        ? list(byName.limit(MAX_ITEMS), name, filter, toJson)
            .put("total", total)
            .put("matching", total)
        : list(byName, name, filter, toJson);
  }

  private static JsonObject map(Inventory.MapSize map) {
    JsonObject json = named(map.name()).put("entries", map.entries()).put("bytes", map.bytes());
    return LABELS.containsKey(map.name()) ? json.put("label", LABELS.get(map.name())) : json;
  }

  private static JsonObject lock(Inventory.Lock lock) {
    return named(lock.name())
        .put("member", VertxNode.member(lock.node()))
        .put("fence", lock.fence())
        .put("since", lock.since())
        .put("waiting", lock.waiting());
  }
}

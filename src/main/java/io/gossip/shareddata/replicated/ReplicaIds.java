package io.gossip.shareddata.replicated;

import io.gossip.bus.internal.VertxNode;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.internal.Newest;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Maps the IDs that Raft uses to running nodes. A durable node keeps the node ID of the process
 * that first used its data directory, and advertises it in its description. Any other node uses its
 * current ID. A client advertises its role there too. Used on the peer's event loop only.
 */
final class ReplicaIds {
  private static final String FIELD = "replica";
  private static final String CLIENT = "client";
  private static final int MAX_REMEMBERED = 10_000;

  /** Of two nodes with copies of one directory, the one that started first holds the replica. */
  private static final Comparator<Claim> SENIORITY =
      Comparator.comparingLong(Claim::since).thenComparing(Claim::node);

  private record Claim(String node, String member, String id, boolean durable, long since) {
    Claim(String node, String id, boolean durable, long since) {
      this(node, VertxNode.member(node), id, durable, since);
    }
  }

  private final Supplier<List<String>> nodes;
  private final Predicate<String> nodeEnded;
  private final Map<String, Claim> byMember = new HashMap<>();
  private final Map<String, Claim> lastHolders = Newest.added(MAX_REMEMBERED);
  private final Map<String, Boolean> clients = Newest.added(MAX_REMEMBERED);
  private final boolean client;
  private Claim own = new Claim("", "", false, 0);
  private Map<String, Claim> holders = Map.of();
  private List<String> ids = List.of();
  private @Nullable List<String> mappedNodes;

  ReplicaIds(Supplier<List<String>> nodes, Predicate<String> nodeEnded, boolean client) {
    this.client = client;
    this.nodes = nodes;
    this.nodeEnded = nodeEnded;
  }

  void joined(String node, String id, boolean durable, long time) {
    own = new Claim(node, id, durable, time);
    mappedNodes = null;
  }

  /** Adds this node's claim or client role to its description. */
  Bytes addTo(Bytes description) {
    if (client) {
      return asClient(description);
    }
    if (!own.durable) {
      return description;
    }
    JsonObject claim = new JsonObject().put("id", own.id).put("since", own.since);
    return Bytes.ofText(JsonFormat.text(JsonFormat.object(description.text()).put(FIELD, claim)));
  }

  static Bytes asClient(Bytes description) {
    return Bytes.ofText(JsonFormat.text(JsonFormat.object(description.text()).put(CLIENT, true)));
  }

  /** Notes the description of another member; {@code null} if it has been removed. */
  void described(String member, @Nullable Bytes description) {
    mappedNodes = null;
    byMember.remove(member);
    if (description != null) {
      JsonObject json = JsonFormat.object(description.text());
      JsonObject claim = json.getJsonObject(FIELD);
      String node = VertxNode.id(member, json.getString("run"));
      if (Boolean.TRUE.equals(json.getValue(CLIENT))) {
        clients.put(node, true);
      } else if (claim != null && claim.getValue("id") instanceof String id) {
        byMember.put(member, new Claim(node, id, true, claim.getLong("since", 0L)));
      }
    }
  }

  private Claim claim(String node) {
    Claim claim = node.equals(own.node) ? own : byMember.get(VertxNode.member(node));
    return claim != null && claim.node.equals(node) ? claim : new Claim(node, node, false, 0);
  }

  private Map<String, Claim> holders() {
    List<String> present = nodes.get();
    if (!present.equals(mappedNodes)) {
      mappedNodes = present;
      holders = new TreeMap<>();
      for (String node : present) {
        Claim claim = claim(node);
        holders.merge(claim.id, claim, (a, b) -> SENIORITY.compare(a, b) <= 0 ? a : b);
      }
      lastHolders.putAll(holders);
      ids = List.copyOf(holders.keySet());
    }
    return holders;
  }

  /** The IDs of the present nodes, sorted. */
  List<String> ids() {
    holders();
    return ids;
  }

  private @Nullable Claim holder(String id) {
    Claim present = holders().get(id);
    return present == null ? lastHolders.get(id) : present;
  }

  /** The current or latest node ID behind a Raft ID. */
  String node(String id) {
    Claim holder = id.equals(own.id) ? own : holder(id);
    return holder == null ? id : holder.node;
  }

  /** The name of the member that runs or last ran a Raft ID. */
  String member(String id) {
    Claim holder = id.equals(own.id) ? own : holder(id);
    return holder == null ? VertxNode.member(id) : holder.member;
  }

  /** Whether a present or former node has the client role. */
  boolean client(String id) {
    return id.equals(own.id) ? client : clients.containsKey(id);
  }

  boolean durable(String id) {
    Claim holder = holder(id);
    return holder == null ? own.durable : holder.durable;
  }

  /** A durable replica outlives its process. It ends when its name runs with other data. */
  boolean ended(String id) {
    if (!durable(id)) {
      return nodeEnded.test(id);
    }
    String member = member(id);
    return !holders().containsKey(id)
        && nodes.get().stream().anyMatch(node -> VertxNode.member(node).equals(member));
  }

  /** Another present node that claims this node's ID and started earlier, or {@code null}. */
  @Nullable String original() {
    Claim holder = holders().get(own.id);
    return holder == null || holder.node.equals(own.node) ? null : holder.node;
  }
}

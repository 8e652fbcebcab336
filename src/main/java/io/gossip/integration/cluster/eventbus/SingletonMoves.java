package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.internal.VertxNode;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Printable;
import io.gossip.node.runtime.NodeListener;
import io.gossip.services.Scheduler;
import io.gossip.services.singleton.Marker;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides for which addresses this node holds its messages: from a node's announcement that it
 * stops a singleton, until the successor has registered. Used on the peer's context only.
 */
public final class SingletonMoves implements NodeListener {
  /** Lists the addresses of the singletons that a node is stopping. */
  static final String KEY = "vertx.moving";

  /** Short enough for callers to get NO_HANDLERS, which is safe to retry, before they time out. */
  static final long SUCCESSOR_MILLIS = 10_000;

  /**
   * How long an address that has a consumer again waits for earlier messages to the singleton's
   * other addresses. The successor may never register those, or only after a request to this one.
   */
  static final long ORDER_MILLIS = 2_000;

  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private static final class Move {
    final String node;
    final String singleton;
    final Set<String> addresses;

    /** The addresses whose messages do not overtake each other. */
    final Set<String> ordered;

    final Set<String> reopened = new HashSet<>();
    boolean stopped;

    Move(String node, String singleton, Collection<String> addresses) {
      this.node = node;
      this.singleton = singleton;
      this.addresses = new HashSet<>(addresses);
      this.ordered = new HashSet<>(addresses);
    }
  }

  private record Candidacy(String singleton, String member) {}

  final HeldMessages held;
  private final BusNodes nodes;
  private final Scheduler scheduler;
  private final List<Move> moves = new ArrayList<>();
  private final Set<Candidacy> candidacies = new HashSet<>();
  private String self = "";

  /** The nodes must receive each event first. The sender sends held messages, in order. */
  public SingletonMoves(BusNodes nodes, Scheduler scheduler, Executor sender) {
    this.nodes = nodes;
    this.scheduler = scheduler;
    this.held = new HeldMessages(sender);
  }

  static Bytes encode(String node, Map<String, List<String>> addresses) {
    JsonObject singletons = new JsonObject();
    addresses.forEach((name, own) -> singletons.put(name, new JsonArray(own)));
    return JsonFormat.bytes(JsonObject.of("node", node, "singletons", singletons));
  }

  @Override
  public void changed(MemberEvent event) {
    if (event.member().self()) {
      self = event.member().name();
    }
    update();
  }

  @Override
  public void nameLost(String name, MemberAddress own, MemberAddress rival) {
    update();
  }

  @Override
  public void stateChanged(StateEntry entry) {
    if (entry.key().startsWith(Marker.PREFIX)) {
      Candidacy candidacy =
          new Candidacy(entry.key().substring(Marker.PREFIX.length()), entry.peer());
      if (entry.gone()) {
        candidacies.remove(candidacy);
      } else {
        candidacies.add(candidacy);
      }
    } else if (entry.key().equals(KEY) && !entry.gone() && !entry.peer().equals(self)) {
      read(entry);
    }
    update();
  }

  private void read(StateEntry entry) {
    try {
      JsonObject json = JsonFormat.object(entry.value());
      Map<String, List<String>> addresses = new HashMap<>();
      for (Map.Entry<String, Object> each : json.getJsonObject("singletons")) {
        addresses.put(
            each.getKey(), ((JsonArray) each.getValue()).stream().map(Object::toString).toList());
      }
      announced(Objects.requireNonNull(json.getString("node")), addresses);
    } catch (RuntimeException e) {
      LOG.warn("Ignoring the invalid state key {} of member {}", KEY, Printable.of(entry.peer()));
    }
  }

  /** Takes the singletons that a node is stopping. Those that it no longer lists have stopped. */
  void announced(String node, Map<String, List<String>> addresses) {
    moves.removeIf(move -> move.node.equals(node) && addresses.containsKey(move.singleton));
    moves.stream().filter(move -> move.node.equals(node)).forEach(this::stopped);
    addresses.forEach((singleton, own) -> moves.add(new Move(node, singleton, own)));
    update();
  }

  private void stopped(Move move) {
    if (!move.stopped) {
      move.stopped = true;
      scheduler.after(SUCCESSOR_MILLIS, () -> expire(move));
    }
  }

  private void expire(Move move) {
    int waiting = held.size(move.addresses);
    if (waiting > 0 && moves.contains(move)) {
      LOG.warn(
          "Singleton {} has no consumer for {} messages, {} ms after it stopped on {}. Requests fail with NO_HANDLERS until it has one",
          Printable.of(move.singleton),
          waiting,
          SUCCESSOR_MILLIS,
          Printable.of(VertxNode.member(move.node)));
    }
    move.addresses.clear();
    update();
  }

  private void update() {
    if (!moves.isEmpty()) {
      moves.forEach(this::advance);
      moves.removeIf(move -> move.addresses.isEmpty());
      Set<String> closed =
          moves.stream().flatMap(this::withoutOtherConsumer).collect(Collectors.toSet());
      Map<String, String> singletons = new HashMap<>();
      for (Move move : moves) {
        limitOrder(move, closed);
        move.ordered.forEach(address -> singletons.put(address, move.singleton));
      }
      held.holdOnly(closed, singletons);
    }
  }

  private void limitOrder(Move move, Set<String> closed) {
    Set<String> opened = new HashSet<>(move.ordered);
    opened.removeAll(closed);
    if (move.reopened.addAll(opened)) {
      scheduler.after(
          ORDER_MILLIS,
          () -> {
            move.ordered.removeAll(opened);
            update();
          });
    }
  }

  private void advance(Move move) {
    if (!nodes.busIds().contains(move.node)) {
      stopped(move);
    }
    if (move.stopped) {
      boolean successor =
          nodes.busIds().stream()
              .anyMatch(
                  id -> candidacies.contains(new Candidacy(move.singleton, VertxNode.member(id))));
      move.addresses.removeIf(address -> !successor || !nodes.consumerNodes(address).isEmpty());
    }
  }

  private Stream<String> withoutOtherConsumer(Move move) {
    return move.addresses.stream()
        .filter(address -> nodes.consumerNodes(address).stream().allMatch(move.node::equals));
  }
}

package io.gossip.integration.cluster.eventbus;

import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.assembly.shutdown.Drain;
import io.gossip.member.internal.Printable;
import io.gossip.shareddata.nodes.InnerPeer;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's cluster-wide consumers, from which it diverts the senders before they stop. Vert.x
 * stops a consumer first and informs the cluster manager afterwards, which loses the messages sent
 * in between. Thread-safe.
 */
public final class LocalConsumers {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private static final long RETRY_MILLIS = 1_000;

  /** A consumer, and the context on which it was registered. */
  private record Entry(String address, RegistrationInfo info, @Nullable Context context) {
    boolean in(Predicate<Context> scope) {
      return context != null && scope.test(context);
    }
  }

  private record Stopping(Drain.Scope scope, Set<String> addresses) {}

  private final InnerPeer peer;
  private final String id;
  private final BusNodes nodes;
  private final OwnRegistrations own;
  private final SingletonMoves moves;
  private final Map<String, Map<RegistrationInfo, Entry>> registered = new ConcurrentHashMap<>();
  private final Map<String, Stopping> stopping = new ConcurrentHashMap<>();

  /** Creates the consumers of the node with this ID. */
  public LocalConsumers(
      InnerPeer peer, String id, BusNodes nodes, OwnRegistrations own, SingletonMoves moves) {
    this.peer = peer;
    this.id = id;
    this.nodes = nodes;
    this.own = own;
    this.moves = moves;
  }

  /** Adds a consumer of the current context. Completes when all other nodes know of it. */
  public Future<Void> add(String address, RegistrationInfo info) {
    if (!info.localOnly()) {
      registered.compute(
          address,
          (key, known) -> {
            Map<RegistrationInfo, Entry> all = known == null ? new ConcurrentHashMap<>(1) : known;
            all.put(info, new Entry(address, info, Vertx.currentContext()));
            return all;
          });
    }
    return peer.call(() -> own.add(address, info));
  }

  /** Removes a consumer. Completes when all other nodes know of the removal. */
  public Future<Void> remove(String address, RegistrationInfo info) {
    registered.computeIfPresent(
        address, (key, all) -> all.remove(info) != null && all.isEmpty() ? null : all);
    return peer.call(() -> own.remove(address, info));
  }

  public boolean contains(String address) {
    return registered.containsKey(address);
  }

  /**
   * Starts the drain of a closing node. An address that no other node consumes stays registered:
   * senders have no alternative, and verticles may still use it while they stop.
   */
  public Optional<Drain> drain(BusRequests requests, long limitMillis) {
    if (registered.isEmpty() && moves.held.size() == 0 && !requests.anyClusterWide()) {
      return Optional.empty();
    }
    Future<?> withdrawn = withdraw(entries().filter(this::consumedElsewhere));
    return Optional.of(Drain.start(requests, new WholeNode(withdrawn), limitMillis));
  }

  /**
   * Makes all nodes hold their messages to the addresses that only a singleton consumes, and
   * withdraws it from those that another node consumes too.
   */
  public Future<?> handOver(String singleton, Drain.Scope scope, Future<?> ended) {
    Predicate<Entry> covered = entry -> entry.in(context -> scope.covers(context, true));
    List<Entry> moving =
        entries()
            .filter(covered)
            .filter(
                entry ->
                    !consumedElsewhere(entry)
                        && at(entry.address).values().stream().allMatch(covered))
            .toList();
    Future<?> withdrawn =
        withdraw(entries().filter(entry -> entry.in(scope::owns) && consumedElsewhere(entry)));
    if (moving.isEmpty()) {
      return withdrawn;
    }
    Stopping move =
        new Stopping(scope, moving.stream().map(Entry::address).collect(Collectors.toSet()));
    stopping.put(singleton, move);
    // A removal may still be on its way, and the senders would take that consumer for the
    // successor.
    ended
        .transform(
            done ->
                withdraw(
                    moving.stream().filter(entry -> !at(entry.address).containsKey(entry.info))))
        .onComplete(
            removed -> {
              stopping.remove(singleton, move);
              announceEnd();
            });
    return Future.join(
        withdrawn,
        announce()
            .onFailure(
                cause ->
                    LOG.warn(
                        "Cannot announce that singleton {} stops, so messages to it may be lost: {}",
                        Printable.of(singleton),
                        cause.getMessage())));
  }

  private Future<Void> announce() {
    return peer.call(
        () -> {
          Map<String, List<String>> addresses = new HashMap<>();
          stopping.forEach((name, move) -> addresses.put(name, List.copyOf(move.addresses)));
          moves.announced(id, addresses);
          return peer.write(Map.of(SingletonMoves.KEY, SingletonMoves.encode(id, addresses)));
        });
  }

  /** A peer that has left cannot write, and must not rejoin with an outdated announcement. */
  private void announceEnd() {
    announce()
        .onFailure(
            cause -> {
              if (peer.member()) {
                peer.vertx().setTimer(RETRY_MILLIS, due -> announceEnd());
              }
            });
  }

  /** Holds a message for a singleton's successor, unless the stopping instance itself sends it. */
  public boolean hold(DeliveryContext<Object> delivery, Runnable send) {
    String address = delivery.message().address();
    if (!delivery.send() || !moves.held.concerns(address)) {
      return false;
    }
    Context sender = Vertx.currentContext();
    boolean internal =
        sender != null
            && stopping.values().stream()
                .anyMatch(
                    move -> move.addresses.contains(address) && move.scope.covers(sender, true));
    return !internal && moves.held.hold(address, sender, send);
  }

  /** Reports the held messages that are lost because the event bus has closed. */
  public void closed() {
    if (moves.held.size() > 0) {
      LOG.warn(
          "Dropping {} messages that were waiting for the successor of a singleton. Increase drainMillis if it needs longer to start",
          moves.held.size());
    }
  }

  private Stream<Entry> entries() {
    return registered.values().stream().flatMap(all -> all.values().stream());
  }

  private Map<RegistrationInfo, Entry> at(String address) {
    return registered.getOrDefault(address, Map.of());
  }

  private boolean consumedElsewhere(Entry entry) {
    return nodes.consumerNodes(entry.address).stream().anyMatch(node -> !node.equals(id));
  }

  private Future<?> withdraw(Stream<Entry> entries) {
    return Future.join(
        entries.map(entry -> peer.call(() -> own.remove(entry.address, entry.info))).toList());
  }

  private final class WholeNode implements Drain.Scope {
    private final Future<?> withdrawn;

    WholeNode(Future<?> withdrawn) {
      this.withdrawn = withdrawn;
    }

    @Override
    public boolean covers(Context consumer, boolean clusterWide) {
      return clusterWide;
    }

    @Override
    public boolean settled() {
      return withdrawn.isComplete() && moves.held.size() == 0;
    }

    @Override
    public void warnUnanswered(long requests, long limitMillis) {
      LOG.warn(
          "Stopping the consumers with {} event bus requests unanswered after {} ms. Increase drainMillis if they need longer",
          requests,
          limitMillis);
    }
  }
}

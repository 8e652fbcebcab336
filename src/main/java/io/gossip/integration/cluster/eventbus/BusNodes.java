package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.internal.Registrations;
import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.Newest;
import io.gossip.shareddata.nodes.ClusterNodes;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The event bus endpoints and consumers of the {@link ClusterNodes}. Consumers appear and disappear
 * with their node, in the same turn of the event loop. No cleanup or repair is needed: a node that
 * returns after a partition still has its own registrations.
 *
 * <p>Modified only on the peer's context; readable from any thread.
 */
public final class BusNodes implements io.gossip.node.runtime.NodeListener {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");
  private static final int MAX_PROBEABLE = 10_000;

  private final ClusterNodes all = new ClusterNodes(new Follower());

  /** The registrations of each member by state key, whether or not its node is listed. */
  private final Map<String, Map<String, Registrations>> published = new HashMap<>();

  /** The ids of the nodes that respond to probes. A node's state may be gone before it fails. */
  private final Map<String, Boolean> probeable = Newest.added(MAX_PROBEABLE);

  private final Map<String, NodeInfo> infos = new ConcurrentHashMap<>();

  /** The members that are present, each with the id that has no endpoint, or else "". */
  private final Map<String, String> present = new ConcurrentHashMap<>();

  private final Set<String> localOnly = ConcurrentHashMap.newKeySet();
  private final Consumers consumers = new Consumers();
  private final RegistrationListener selector;
  private final Executor notifications;
  private volatile @Nullable NodeListener listener;
  private volatile List<String> busIds = List.of();
  private volatile Avoidance avoidance = Avoidance.NONE;

  /** The node listener is called through {@code notifications}, which must keep the order. */
  public BusNodes(RegistrationListener selector, Executor notifications) {
    this.selector = selector;
    this.notifications = notifications;
  }

  /** Includes the nodes that only take part in shared data. This object passes it the events. */
  public ClusterNodes all() {
    return all;
  }

  public void listener(@Nullable NodeListener nodes) {
    listener = nodes;
  }

  /** The IDs of this node and of the other listed nodes that have an event bus. */
  public List<String> busIds() {
    return busIds;
  }

  /** The event bus endpoint of a node; {@code null} if the node is not listed. */
  public @Nullable NodeInfo info(String id) {
    return infos.get(id);
  }

  /** Whether a node that is not listed may be one whose state has not arrived yet. */
  boolean mayAppear(String id) {
    String gone = present.get(VertxNode.member(id));
    return gone != null && !gone.equals(id);
  }

  /** The weighted registrations of an address on all listed nodes. */
  public List<RegistrationInfo> registrations(String address) {
    if (BusProbe.isAddress(address)) {
      String id = BusProbe.node(address);
      return infos.containsKey(id) ? List.of(new RegistrationInfo(id, 0, false)) : List.of();
    }
    return consumers.of(address, avoidance);
  }

  public List<String> consumerNodes(String address) {
    return consumers.nodes(address);
  }

  /** Whether an address has a consumer that other nodes can send to. */
  boolean clusterWide(String address) {
    int count = consumers.count(address);
    return count > 1 || (count == 1 && !localOnly.contains(address));
  }

  /** Whether several nodes consume an address. */
  boolean shared(String address) {
    return consumers.count(address) > 1;
  }

  /** Records whether this node consumes an address, but only locally. */
  void localOnly(String address, boolean only) {
    if (only) {
      localOnly.add(address);
    } else {
      localOnly.remove(address);
    }
  }

  Set<String> avoidedNodes(String address) {
    return avoidance.among(consumers.nodes(address));
  }

  /** Whether another node responds to a {@link BusProbe}; on the peer's context only. */
  boolean respondsToProbes(String id) {
    return probeable.containsKey(id);
  }

  /** Applies new weights to the addresses of all nodes that were or are now avoided. */
  void avoid(Avoidance next) {
    if (next.equals(avoidance)) {
      return;
    }
    Set<String> affected = avoidance.nodes();
    affected.addAll(next.nodes());
    avoidance = next;
    Set<String> addresses = new HashSet<>();
    for (String id : affected) {
      if (infos.containsKey(id)) {
        publishedBy(VertxNode.member(id))
            .forEach(each -> each.forEach((address, handlers) -> addresses.add(address)));
      }
    }
    addresses.forEach(this::update);
  }

  /** Sets this node's event bus endpoint. */
  public void own(String id, NodeInfo info) {
    infos.put(id, info);
  }

  /** Sets the number of this node's handlers of an address; 0 removes it. */
  void own(String id, String address, int handlers) {
    consumers.set(address, id, handlers);
    update(address);
  }

  @Override
  public void changed(MemberEvent event) {
    all.changed(event);
  }

  @Override
  public void nameLost(String name, MemberAddress own, MemberAddress rival) {
    all.nameLost(name, own, rival);
  }

  @Override
  public void stateChanged(StateEntry entry) {
    all.stateChanged(entry);
    if (all.isSelf(entry.peer()) || !Registrations.isKey(entry.key())) {
      return;
    }
    try {
      registered(
          entry.peer(),
          entry.key(),
          entry.gone() ? null : Registrations.decode(entry.value(), consumers::one));
    } catch (RuntimeException e) {
      LOG.warn(
          "Ignoring the invalid state key {} of member {}: {}",
          entry.key(),
          entry.peer(),
          e.toString());
    }
  }

  private final class Follower implements ClusterNodes.Observer {
    @Override
    public void joined(String id) {
      appeared(id);
    }

    @Override
    public void described(String id, Bytes description) {
      if (BusProbe.supportedBy(description)) {
        probeable.put(id, true);
      }
    }

    @Override
    public void changed(ClusterNodes.Change change) {
      String member = change.member();
      VertxNode before = change.before();
      VertxNode after = change.after();
      if (before != null && !change.sameRun()) {
        hide(VertxNode.id(member, before.run()), before.run());
      }
      String withoutEndpoint = all.lastId(member);
      if (after != null) {
        String id = VertxNode.id(member, after.run());
        if (change.eventBus()) {
          infos.put(id, new NodeInfo(after.host(), after.port(), after.metadata()));
        } else {
          withoutEndpoint = id;
        }
        if (!change.sameRun()) {
          show(id, after.run(), change.eventBus());
        }
      }
      if (change.present()) {
        present.put(member, withoutEndpoint);
      } else {
        present.remove(member);
      }
    }
  }

  private void hide(String id, String run) {
    infos.remove(id);
    set(id, run, false).forEach(this::update);
    if (busIds.contains(id)) {
      busIds = busIds.stream().filter(other -> !other.equals(id)).toList();
      notifyListener(heard -> heard.nodeLeft(id));
    }
  }

  private void show(String id, String run, boolean eventBus) {
    if (eventBus) {
      appeared(id);
    }
    set(id, run, true).forEach(this::update);
  }

  private void appeared(String id) {
    busIds = Stream.concat(busIds.stream(), Stream.of(id)).distinct().sorted().toList();
    notifyListener(heard -> heard.nodeAdded(id));
  }

  private Collection<Registrations> publishedBy(String member) {
    return published.getOrDefault(member, Map.of()).values();
  }

  /** Adds or removes all consumers of a node, and returns their addresses. */
  private List<String> set(String id, String run, boolean shown) {
    List<String> touched = new ArrayList<>();
    for (Registrations each : publishedBy(VertxNode.member(id))) {
      if (each.run().equals(run)) {
        each.forEach(
            (address, handlers) -> {
              consumers.set(address, id, shown ? handlers : 0);
              touched.add(address);
            });
      }
    }
    return touched;
  }

  private void registered(String member, String key, @Nullable Registrations news) {
    Map<String, Registrations> keys = published.computeIfAbsent(member, _ -> new HashMap<>());
    Registrations old = news == null ? keys.remove(key) : keys.put(key, news);
    VertxNode node = all.listed(member);
    if (node != null) {
      String id = VertxNode.id(member, node.run());
      Registrations before = of(node, old);
      Registrations after = of(node, news);
      before.forEach((address, handlers) -> replace(id, address, handlers, after));
      after.forEach(
          (address, handlers) -> {
            if (before.handlers(address) == 0) {
              consumers.set(address, id, handlers);
              update(address);
            }
          });
    }
    if (keys.isEmpty()) {
      published.remove(member);
    }
  }

  private void replace(String id, String address, int handlers, Registrations after) {
    int left = after.handlers(address);
    if (left != handlers) {
      consumers.set(address, id, left);
      update(address);
    }
  }

  /** Ignores registrations of another run, which were published before the node restarted. */
  private static Registrations of(VertxNode node, @Nullable Registrations told) {
    return told != null && told.run().equals(node.run()) ? told : Registrations.NONE;
  }

  /** Vert.x caches the registrations of each address that it has sent to. */
  private void update(String address) {
    if (selector.wantsUpdatesFor(address)) {
      selector.registrationsUpdated(new RegistrationUpdateEvent(address, registrations(address)));
    }
  }

  private void notifyListener(Consumer<NodeListener> call) {
    NodeListener heard = listener;
    if (heard != null) {
      notifications.execute(() -> call.accept(heard));
    }
  }
}

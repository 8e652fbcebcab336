package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.Registrations;
import io.gossip.bus.VertxNode;
import io.gossip.member.EventReasons;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.Newest;
import io.gossip.member.StateEntry;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's nodes and their consumers, as their peers publish them. A node is listed while its
 * member is present and has published its description. Its consumers appear and disappear with it,
 * in the same turn of the event loop. No cleanup or repair is needed: a node that returns after a
 * partition still has its own registrations.
 *
 * <p>Modified only on the peer's context; readable from any thread.
 */
public final class ClusterNodes implements io.gossip.node.NodeListener {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  /** What a member has published, whether or not its node is listed. */
  private static final class Told {
    final Map<String, Registrations> registrations = new HashMap<>();
    int featureLevel;
    boolean present;
    boolean eventBus;
    @Nullable VertxNode node;

    /** Its node if that is listed, otherwise {@code null}. */
    @Nullable VertxNode shown() {
      return present ? node : null;
    }

    boolean nothing() {
      return !present && node == null && registrations.isEmpty();
    }
  }

  /** The limit on remembered ids of departed nodes. */
  private static final int MOST_LEFT = 1_000;

  private static final int MAX_PROBEABLE = 10_000;

  private final Map<String, Told> members = new HashMap<>();
  private final Set<String> left = new LinkedHashSet<>();

  /** The ids of absent nodes that are known or presumed to have left by themselves. */
  private final Map<String, Boolean> orderly = Newest.added(MOST_LEFT);

  /** The ids of absent nodes that failed without evidence of a crash. */
  private final Map<String, Boolean> silent = Newest.added(MOST_LEFT);

  /** The last id of each absent member. Its state may be gone before it is marked as left. */
  private final Map<String, String> lastIds = Newest.added(MOST_LEFT);

  /** The ids of the nodes that respond to probes. A node's state may be gone before it fails. */
  private final Map<String, Boolean> probeable = Newest.added(MAX_PROBEABLE);

  private final Map<String, NodeInfo> infos = new ConcurrentHashMap<>();

  /** The members that are present, each with the id that has no endpoint, or else "". */
  private final Map<String, String> present = new ConcurrentHashMap<>();

  private final Set<String> localOnly = ConcurrentHashMap.newKeySet();
  private final Consumers consumers = new Consumers();
  private final RegistrationListener selector;
  private final Executor notifications;
  private String self = "";
  private volatile boolean lost;
  private volatile @Nullable NodeListener listener;
  private volatile List<String> ids = List.of();
  private volatile List<String> busIds = List.of();
  private volatile Avoidance avoidance = Avoidance.NONE;

  /** The node listener is called through {@code notifications}, which must keep the order. */
  public ClusterNodes(RegistrationListener selector, Executor notifications) {
    this.selector = selector;
    this.notifications = notifications;
  }

  public void listener(@Nullable NodeListener nodes) {
    listener = nodes;
  }

  /** The ids of all listed nodes, including this one. */
  public List<String> ids() {
    return ids;
  }

  /** Like {@link #ids}, without the other nodes that only take part in shared data. */
  public List<String> busIds() {
    return busIds;
  }

  /** Whether another member is present, but is not a node; on the peer's context only. */
  public boolean runsWithoutNode(String member) {
    Told told = members.get(member);
    return told != null && told.present && told.node == null;
  }

  /** Whether a node can never return: it has left, or has restarted under another id. */
  public boolean ended(String id) {
    String member = VertxNode.member(id);
    return left.contains(id)
        || ids.stream()
            .anyMatch(other -> VertxNode.member(other).equals(member) && !other.equals(id));
  }

  /**
   * Whether an absent node left by itself; on the peer's context only. A leave that this node
   * learns from another member's list counts too, because the list does not say who caused it.
   */
  public boolean leftInOrder(String id) {
    return orderly.containsKey(id);
  }

  /** Whether a node was declared failed but may still run; on the peer's context only. */
  public boolean timedOut(String id) {
    return silent.containsKey(id) && !ended(id);
  }

  /** The feature level of another member's node; on the peer's context only. */
  public int featureLevel(String member) {
    Told told = members.get(member);
    return told == null ? 0 : told.featureLevel;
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

  /** The id of another member's node, if it has announced one; on the peer's context only. */
  @Nullable String id(String member) {
    Told told = members.get(member);
    return told == null || told.node == null
        ? lastIds.get(member)
        : VertxNode.id(member, told.node.run());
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
      Told told = members.get(VertxNode.member(id));
      if (told != null && infos.containsKey(id)) {
        told.registrations
            .values()
            .forEach(each -> each.forEach((address, handlers) -> addresses.add(address)));
      }
    }
    addresses.forEach(this::update);
  }

  /** Lists this node. Its own state entries are ignored from now on. */
  public void joined(String member, String id) {
    self = member;
    appeared(id, true);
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

  /**
   * A suspect stays listed: it may be alive, and would miss published messages. A leaving member is
   * removed, because it has already closed its event bus.
   */
  @Override
  public void changed(MemberEvent event) {
    Member member = event.member();
    if (!member.self()) {
      MemberState state = member.state();
      boolean present = state == MemberState.ALIVE || state == MemberState.SUSPECT;
      if (state == MemberState.LEFT) {
        left(member.name());
      }
      noteDeparture(event);
      change(member.name(), told -> told.present = present);
    }
  }

  private void noteDeparture(MemberEvent event) {
    String id = id(event.member().name());
    if (id == null) {
      return;
    }
    if (event.reason().equals(EventReasons.FORCE_LEAVE)) {
      orderly.remove(id);
    } else if (event.type() == MemberEventType.LEAVE
        || event.member().state() == MemberState.LEAVING) {
      orderly.put(id, true);
    } else if (event.type() == MemberEventType.FAILED && !event.evidence().refused()) {
      silent.put(id, true);
    }
  }

  private void left(String member) {
    Told told = members.get(member);
    VertxNode node = told == null ? null : told.node;
    String id = node == null ? lastIds.get(member) : VertxNode.id(member, node.run());
    if (id != null) {
      left.add(id);
      if (left.size() > MOST_LEFT) {
        left.remove(left.iterator().next());
      }
    }
  }

  @Override
  public void stateChanged(StateEntry entry) {
    if (entry.peer().equals(self)) {
      return;
    }
    try {
      if (entry.key().equals(VertxNode.KEY)) {
        VertxNode node = entry.gone() ? null : VertxNode.of(entry.value());
        int level = entry.gone() ? 0 : FeatureLevel.of(entry.value());
        boolean eventBus = node != null && VertxNode.hasEventBus(entry.value());
        if (node != null && BusProbe.supportedBy(entry.value())) {
          probeable.put(VertxNode.id(entry.peer(), node.run()), true);
        }
        change(
            entry.peer(),
            told -> {
              told.node = node;
              told.eventBus = eventBus;
              told.featureLevel = level;
            });
      } else if (Registrations.isKey(entry.key())) {
        registered(
            entry.peer(),
            entry.key(),
            entry.gone() ? null : Registrations.decode(entry.value(), consumers::one));
      }
    } catch (RuntimeException e) {
      LOG.warn(
          "Ignoring the invalid state key {} of member {}: {}",
          entry.key(),
          entry.peer(),
          e.toString());
    }
  }

  /**
   * The peer has stopped and receives no more updates, so all other nodes are removed. Messages
   * would otherwise keep going to nodes that have gone.
   */
  @Override
  public void nameLost(String name, MemberAddress own, MemberAddress rival) {
    lost = true;
    List.copyOf(members.keySet()).forEach(member -> change(member, told -> told.present = false));
  }

  /** Whether the peer has stopped because it lost a name conflict. */
  public boolean lost() {
    return lost;
  }

  /** Applies a change to a member's record, and lists or removes its node accordingly. */
  private void change(String member, Consumer<Told> change) {
    Told told = members.computeIfAbsent(member, first -> new Told());
    VertxNode before = told.shown();
    change.accept(told);
    VertxNode after = told.shown();
    boolean sameRun = before != null && after != null && before.run().equals(after.run());
    if (before != null && !sameRun) {
      hide(VertxNode.id(member, before.run()), told, before.run());
    }
    String withoutEndpoint = lastIds.getOrDefault(member, "");
    if (after != null) {
      String id = VertxNode.id(member, after.run());
      if (told.eventBus) {
        infos.put(id, new NodeInfo(after.host(), after.port(), after.metadata()));
      } else {
        withoutEndpoint = id;
      }
      if (!sameRun) {
        show(id, told, after.run());
      }
    }
    if (told.present) {
      present.put(member, withoutEndpoint);
    } else {
      present.remove(member);
    }
    if (told.nothing()) {
      members.remove(member);
    }
  }

  private void hide(String id, Told told, String run) {
    infos.remove(id);
    lastIds.put(VertxNode.member(id), id);
    List<String> touched = set(id, told, run, false);
    touched.forEach(this::update);
    disappeared(id);
  }

  private void show(String id, Told told, String run) {
    left.remove(id);
    orderly.remove(id);
    silent.remove(id);
    appeared(id, told.eventBus);
    set(id, told, run, true).forEach(this::update);
  }

  /** Adds or removes all consumers of a node, and returns their addresses. */
  private List<String> set(String id, Told told, String run, boolean shown) {
    List<String> touched = new ArrayList<>();
    for (Registrations each : told.registrations.values()) {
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
    Told told = members.computeIfAbsent(member, first -> new Told());
    Registrations old =
        news == null ? told.registrations.remove(key) : told.registrations.put(key, news);
    VertxNode node = told.shown();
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
    if (told.nothing()) {
      members.remove(member);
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

  private void appeared(String id, boolean eventBus) {
    ids = changed(ids, all -> all.add(id));
    if (eventBus) {
      busIds = changed(busIds, all -> all.add(id));
      notifyListener(heard -> heard.nodeAdded(id));
    }
  }

  private void disappeared(String id) {
    ids = changed(ids, all -> all.remove(id));
    if (busIds.contains(id)) {
      busIds = changed(busIds, all -> all.remove(id));
      notifyListener(heard -> heard.nodeLeft(id));
    }
  }

  private static List<String> changed(List<String> sorted, Consumer<Set<String>> change) {
    Set<String> all = new TreeSet<>(sorted);
    change.accept(all);
    return List.copyOf(all);
  }

  private void notifyListener(Consumer<NodeListener> call) {
    NodeListener heard = listener;
    if (heard != null) {
      notifications.execute(() -> call.accept(heard));
    }
  }
}

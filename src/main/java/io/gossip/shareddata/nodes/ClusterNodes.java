package io.gossip.shareddata.nodes;

import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.EventReasons;
import io.gossip.member.internal.Newest;
import io.gossip.node.runtime.NodeListener;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster's nodes, with or without an event bus, as their peers publish them. A node is listed
 * while its member is present and has published its description.
 *
 * <p>Modified only on the peer's context; readable from any thread.
 */
public final class ClusterNodes implements NodeListener {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  /** Learns of each change in the same turn of the event loop. */
  public interface Observer {
    /** This node has been listed. */
    default void joined(String id) {}

    /** Another node has published its description; {@link #changed} follows. */
    default void described(String id, Bytes description) {}

    default void changed(Change change) {}
  }

  /**
   * A change of another member.
   *
   * @param before its node, if that was listed
   * @param after its node, if that is listed
   * @param eventBus whether {@code after} has a clustered event bus
   */
  public record Change(
      String member,
      boolean present,
      @Nullable VertxNode before,
      @Nullable VertxNode after,
      boolean eventBus) {
    /** Whether the same run of the node was listed, and still is. */
    public boolean sameRun() {
      return before != null && after != null && before.run().equals(after.run());
    }
  }

  /** What a member has published, whether or not its node is listed. */
  private static final class Told {
    int featureLevel;
    boolean present;
    boolean eventBus;
    @Nullable VertxNode node;

    /** Its node if that is listed, otherwise {@code null}. */
    @Nullable VertxNode shown() {
      return present ? node : null;
    }

    boolean nothing() {
      return !present && node == null;
    }
  }

  /** The limit on remembered ids of departed nodes. */
  private static final int MOST_LEFT = 1_000;

  private final Map<String, Told> members = new HashMap<>();
  private final Set<String> left = new LinkedHashSet<>();

  /** The ids of absent nodes that are known or presumed to have left by themselves. */
  private final Map<String, Boolean> orderly = Newest.added(MOST_LEFT);

  /**
   * The id to which each member's latest leave was attributed. A member that restarts after a
   * force-leave appears to be leaving for a moment, while the old node's description is still held.
   */
  private final Map<String, String> leavers = Newest.added(MOST_LEFT);

  /** The ids of absent nodes that failed without evidence of a crash. */
  private final Map<String, Boolean> silent = Newest.added(MOST_LEFT);

  /** The last id of each absent member. Its state may be gone before it is marked as left. */
  private final Map<String, String> lastIds = Newest.added(MOST_LEFT);

  private final Observer observer;
  private String self = "";
  private volatile boolean lost;
  private final Set<String> earlierReleases = ConcurrentHashMap.newKeySet();
  private volatile List<String> ids = List.of();

  public ClusterNodes() {
    this(new Observer() {});
  }

  public ClusterNodes(Observer observer) {
    this.observer = observer;
  }

  /** The ids of all listed nodes, including this one. */
  public List<String> ids() {
    return ids;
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

  /** Whether a listed node has a lower feature level than this one. */
  public boolean hasEarlierRelease() {
    return !earlierReleases.isEmpty();
  }

  /** The id of another member's node, if it has announced one; on the peer's context only. */
  public @Nullable String id(String member) {
    Told told = members.get(member);
    return told == null || told.node == null
        ? lastIds.get(member)
        : VertxNode.id(member, told.node.run());
  }

  /** Another member's node, if it is listed; on the peer's context only. */
  public @Nullable VertxNode listed(String member) {
    Told told = members.get(member);
    return told == null ? null : told.shown();
  }

  /** The ID of a member's last node that is gone, or else ""; on the peer's context only. */
  public String lastId(String member) {
    return lastIds.getOrDefault(member, "");
  }

  /** Whether this is the member of this node; on the peer's context only. */
  public boolean isSelf(String member) {
    return member.equals(self);
  }

  /** Lists this node. Its own state entries are ignored from now on. */
  public void joined(String member, String id) {
    self = member;
    changeIds(all -> all.add(id));
    observer.joined(id);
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
    String member = event.member().name();
    if (event.restarted() || event.type() == MemberEventType.REAP) {
      leavers.remove(member);
    } else if (event.member().state() == MemberState.ALIVE) {
      // The same process still runs, so its leave was canceled or belonged to an earlier process.
      orderly.remove(leavers.remove(member));
    }
    String id = id(member);
    if (id == null) {
      return;
    }
    if (event.reason().equals(EventReasons.FORCE_LEAVE)) {
      orderly.remove(id);
    } else if (event.type() == MemberEventType.LEAVE
        || event.member().state() == MemberState.LEAVING) {
      if (orderly.put(id, true) == null) {
        leavers.putIfAbsent(member, id);
      }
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
    if (isSelf(entry.peer()) || !entry.key().equals(VertxNode.KEY)) {
      return;
    }
    try {
      VertxNode node = entry.gone() ? null : VertxNode.of(entry.value());
      int level = entry.gone() ? 0 : FeatureLevel.of(entry.value());
      boolean eventBus = node != null && VertxNode.hasEventBus(entry.value());
      if (node != null) {
        observer.described(VertxNode.id(entry.peer(), node.run()), entry.value());
      }
      change(
          entry.peer(),
          told -> {
            told.node = node;
            told.eventBus = eventBus;
            told.featureLevel = level;
          });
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
  private void change(String member, Consumer<Told> edit) {
    Told told = members.computeIfAbsent(member, first -> new Told());
    VertxNode before = told.shown();
    edit.accept(told);
    VertxNode after = told.shown();
    Change change = new Change(member, told.present, before, after, told.eventBus);
    if (before != null && !change.sameRun()) {
      String id = VertxNode.id(member, before.run());
      lastIds.put(member, id);
      changeIds(all -> all.remove(id));
    }
    if (after != null && !change.sameRun()) {
      String id = VertxNode.id(member, after.run());
      left.remove(id);
      orderly.remove(id);
      silent.remove(id);
      changeIds(all -> all.add(id));
    }
    if (after != null && told.featureLevel < FeatureLevel.CURRENT) {
      earlierReleases.add(member);
    } else {
      earlierReleases.remove(member);
    }
    if (told.nothing()) {
      members.remove(member);
    }
    observer.changed(change);
  }

  private void changeIds(Consumer<Set<String>> edit) {
    Set<String> all = new TreeSet<>(ids);
    edit.accept(all);
    ids = List.copyOf(all);
  }
}

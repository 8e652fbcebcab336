package io.gossip.services.keyed;

import io.gossip.services.keyed.KeyedMessage.Hello;
import io.gossip.services.keyed.KeyedMessage.Hint;
import io.gossip.services.keyed.Peer.Presence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of a service as one of them sees them. The member list decides who is present.
 * Shared state, hints and an endpoint's own messages tell its phase.
 */
final class Peers {
  /** How long a server that another endpoint has named may be missing from the member list. */
  static final long AWAIT_MILLIS = 2_000;

  /** Departed endpoints are remembered so that late hints do not bring them back. */
  private static final int MAX_DEPARTED = 256;

  /** Receives the changes that affect requests and instances. */
  interface Listener {
    /** The channel was replaced; nothing that was sent on it will be answered. */
    void disconnected(Peer peer, Channel old);

    /** The servers, their versions or the connections to them have changed. */
    void changed();

    /** A server has been removed or has begun to drain. */
    void serverLost(long now, Peer server);
  }

  final Peer self;
  private final Listener listener;
  private final Map<Long, Peer> live = new LinkedHashMap<>();
  private final Map<Long, Peer> departed = new LinkedHashMap<>();
  private final Set<Peer> missing = new LinkedHashSet<>();
  private Set<String> members = Set.of();
  private Ranking ranking = new Ranking(List.of());

  /** No forgotten endpoint has used this epoch with this one. */
  private long unusedEpoch;

  Peers(String member, long session, Listener listener) {
    this.listener = listener;
    self = new Peer(new Status(member, session, 0), Presence.PRESENT, 0);
    self.connected = true;
    self.clock.observed(0, 0, 0);
  }

  /** The live endpoints other than this one. */
  Collection<Peer> others() {
    return live.values();
  }

  /** The departed endpoints, and those that have returned but not made contact yet. */
  Collection<Peer> missing() {
    return missing;
  }

  /** The live endpoints that are serving. */
  Ranking ranking() {
    return ranking;
  }

  @Nullable Peer owner(String key) {
    Status owner = ranking.owner(key);
    return owner == null ? null : find(owner.session());
  }

  @Nullable Peer find(long session) {
    if (session == self.status.session()) {
      return self;
    }
    Peer peer = live.get(session);
    return peer == null ? departed.get(session) : peer;
  }

  /** The members that may relay to a peer. Those known to run keyed services come first. */
  List<String> relays(Peer to) {
    Set<String> names = new LinkedHashSet<>();
    for (Peer peer : live.values()) {
      if (peer.connected && peer.hasAcknowledged() && peer.channel.route.via() == null) {
        names.add(peer.status.member());
      }
    }
    names.addAll(members);
    names.remove(to.status.member());
    names.remove(self.status.member());
    return List.copyOf(names);
  }

  boolean isSelf(Peer peer) {
    return peer.status.session() == self.status.session();
  }

  Phase phase() {
    return self.status.phase();
  }

  void enter(Phase phase) {
    self.status = self.status.advanceTo(phase);
    self.send(new Hello(self.version()));
    for (Peer peer : live.values()) {
      peer.resetClearance();
      peer.send(new Hello(self.version()));
    }
    changed();
  }

  /** Applies the names of the live members. */
  void members(long now, Set<String> names) {
    members = new TreeSet<>(names);
    for (Peer peer : List.copyOf(live.values())) {
      if (reachable(peer.status.member())) {
        peer.presence = Presence.PRESENT;
      } else if (peer.presence == Presence.PRESENT) {
        remove(now, peer, Presence.ABSENT);
      }
    }
    for (Peer peer : List.copyOf(departed.values())) {
      if (peer.presence == Presence.ABSENT && reachable(peer.status.member())) {
        readmit(now, peer);
      }
    }
  }

  /** Notes that a member has left or crashed. Call it before {@link #members} removes it. */
  void exited(String member) {
    for (Map<Long, Peer> group : List.of(live, departed)) {
      for (Peer peer : group.values()) {
        if (peer.status.member().equals(member)) {
          peer.exited = true;
          listener.changed();
        }
      }
    }
  }

  private void readmit(long now, Peer peer) {
    departed.remove(peer.status.session());
    peer.presence = Presence.PRESENT;
    peer.returnedAt = now;
    add(peer);
  }

  private boolean reachable(String member) {
    return members.contains(member);
  }

  /** Applies a member's entry in shared state, or its removal. */
  void listed(long now, String member, @Nullable Status status) {
    if (status != null && (reachable(member) || find(status.session()) != null)) {
      learn(now, status);
    } else if (status != null) {
      retain(now, new Peer(status, Presence.ABSENT, unusedEpoch));
    }
    for (Map<Long, Peer> group : List.of(live, departed)) {
      for (Peer peer : group.values()) {
        if (peer.status.member().equals(member)) {
          peer.listed = status != null && status.session() == peer.status.session();
          if (!peer.listed) {
            probe(peer);
          }
        }
      }
    }
  }

  /** Merges a status from any source. */
  void learn(long now, Status status) {
    Peer peer = find(status.session());
    if (peer == null) {
      if (status.phase() != Phase.IDLE) {
        create(now, status);
      }
    } else if (!isSelf(peer) && status.version() > peer.version()) {
      if (peer.participates() && peer.status.phase() == Phase.SERVING) {
        listener.serverLost(now, peer);
      }
      peer.status = status;
      peer.resetClearance();
      introduceOthers(peer);
      changed();
    }
  }

  /** Returns the sender of a batch, or null if its member is not live. */
  @Nullable Peer sender(long now, String member, long session) {
    Peer peer = find(session);
    if (peer == null && reachable(member)) {
      peer = create(now, new Status(member, session, 0));
    } else if (peer != null && peer.presence == Presence.ENDED && reachable(member)) {
      // It was only unreachable.
      readmit(now, peer);
    }
    return peer != null && peer.presence == Presence.PRESENT && !isSelf(peer) ? peer : null;
  }

  private Peer create(long now, Status status) {
    if (status.member().equals(self.status.member())) {
      // An earlier run of this member, named by an endpoint that has not noticed the restart
      Peer ended = new Peer(status, Presence.ENDED, unusedEpoch);
      retain(now, ended);
      return ended;
    }
    live.values().stream()
        .filter(other -> other.status.member().equals(status.member()))
        .forEach(this::probe);
    Presence presence = reachable(status.member()) ? Presence.PRESENT : Presence.AWAITED;
    Peer peer = new Peer(status, presence, unusedEpoch);
    peer.awaitedUntil = now + AWAIT_MILLIS;
    add(peer);
    return peer;
  }

  void askAll() {
    live.values().forEach(peer -> peer.send(new Hello(self.version())));
  }

  /** Whether all servers have {@linkplain Peer#answeredSince answered}. */
  boolean answeredSince(long time) {
    return live.values().stream()
        .allMatch(peer -> peer.status.phase() == Phase.IDLE || peer.answeredSince(time));
  }

  /** Asks for an answer. Any message also reveals a session that a restart has ended. */
  void probe(Peer peer) {
    if (peer.live() && peer.channel.empty()) {
      peer.send(new Hello(self.version()));
    }
  }

  private void add(Peer peer) {
    live.put(peer.status.session(), peer);
    greet(peer);
    changed();
  }

  private void greet(Peer peer) {
    Takeovers.report(peer);
    introduceOthers(peer);
    peer.send(new Hello(self.version()));
  }

  /**
   * Sends a server hints about the other participants. If two servers join concurrently, any third
   * one thereby tells at least one of them about the other.
   */
  private void introduceOthers(Peer to) {
    if (to.live() && to.status.phase() != Phase.IDLE && phase() != Phase.IDLE) {
      for (Peer other : live.values()) {
        if (other.participates() && !other.status.equals(to.status)) {
          to.send(new Hint(other.status));
        }
      }
    }
  }

  void connected(Peer peer) {
    if (!peer.connected) {
      peer.connected = true;
      peer.met = true;
      peer.doubtful = false;
      peer.exited = false;
      missing.remove(peer);
      changed();
    }
  }

  /** Follows an endpoint that has begun a later epoch. */
  void adopt(Peer peer, long epoch) {
    replaceChannel(peer, epoch);
    greet(peer);
    changed();
  }

  void remove(long now, Peer peer, Presence presence) {
    boolean served = peer.connected && peer.status.phase() == Phase.SERVING;
    live.remove(peer.status.session());
    peer.presence = presence;
    peer.doubtful = true;
    peer.clearedVersion = peer.cleared ? self.version() : -1;
    if (served) {
      listener.serverLost(now, peer);
    }
    replaceChannel(peer, peer.channel.epoch + 1);
    retain(now, peer);
    changed();
  }

  private void retain(long now, Peer peer) {
    departed.put(peer.status.session(), peer);
    missing.add(peer);
    peer.missingSince = now;
    if (departed.size() > MAX_DEPARTED) {
      Peer oldest = departed.values().iterator().next();
      departed.remove(oldest.status.session());
      missing.remove(oldest);
      unusedEpoch = Math.max(unusedEpoch, oldest.channel.epoch);
    }
  }

  private void replaceChannel(Peer peer, long epoch) {
    Channel old = peer.channel;
    peer.channel = new Channel(epoch);
    peer.connected = false;
    peer.askedAt = Long.MAX_VALUE;
    peer.resetClearance();
    peer.redirectedKeys.clear();
    listener.disconnected(peer, old);
  }

  void tick(long now) {
    for (Peer peer : List.copyOf(live.values())) {
      if (peer.presence == Presence.AWAITED && now >= peer.awaitedUntil) {
        remove(now, peer, Presence.ABSENT);
      }
    }
  }

  private void changed() {
    List<Status> servers = new ArrayList<>();
    if (phase() == Phase.SERVING) {
      servers.add(self.status);
    }
    for (Peer peer : live.values()) {
      if (peer.participates() && peer.status.phase() == Phase.SERVING) {
        servers.add(peer.status);
      }
    }
    ranking = new Ranking(servers);
    listener.changed();
  }
}

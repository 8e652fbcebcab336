package io.gossip.services.keyed;

import io.gossip.services.keyed.KeyedMessage.Claim;
import io.gossip.services.keyed.KeyedMessage.Cleared;
import io.gossip.services.keyed.KeyedMessage.Hurry;
import io.gossip.services.keyed.KeyedMessage.Released;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rule that keeps two instances of a key apart: a server loads a key only after every other
 * participant has promised not to hold it. A participant gives that promise for all keys at once
 * when it has released those that it lost, and for a single key when it is claimed. The promises
 * are made in pairs, so the servers need no common view and no coordinator.
 */
final class Handover {
  /** A key that this server has claimed, with the endpoints that have not released it yet. */
  private record Claimed(Set<Peer> holders, Runnable acquired) {
    /** Returns whether this was the last promise that the key needed. */
    boolean promised(Peer from) {
      boolean last = holders.remove(from) && holders.isEmpty();
      if (last) {
        acquired.run();
      }
      return last;
    }
  }

  private final Peers peers;
  private final Map<String, Claimed> awaited = new LinkedHashMap<>();

  /** For each instance here, the endpoints that wait for its release. */
  private final Map<String, Set<Peer>> claimants = new HashMap<>();

  Handover(Peers peers) {
    this.peers = peers;
  }

  /** Claims a key, and runs the action as soon as no other server can hold it. */
  void acquire(String key, Runnable acquired) {
    Set<Peer> holders = new LinkedHashSet<>();
    for (Peer peer : peers.others()) {
      if (peer.participates() && !peer.cleared) {
        holders.add(peer);
        peer.send(new Claim(key));
      }
    }
    if (holders.isEmpty()) {
      acquired.run();
    } else {
      awaited.put(key, new Claimed(holders, acquired));
    }
  }

  /** Asks the servers that may hold a claimed key to release it at once. */
  void hurry(String key) {
    holdersOf(key).filter(Peer::hasAcknowledged).forEach(holder -> holder.send(new Hurry(key)));
  }

  void cancel(String key) {
    awaited.remove(key);
  }

  /** The members that have not released a claimed key yet. */
  List<String> holders(String key) {
    return holdersOf(key).map(peer -> peer.status.member()).toList();
  }

  private Stream<Peer> holdersOf(String key) {
    return Stream.ofNullable(awaited.get(key)).flatMap(claimed -> claimed.holders.stream());
  }

  void released(Peer from, Released message) {
    if (current(from, message.senderVersion(), message.receiverVersion())) {
      awaited.computeIfPresent(message.key(), (key, open) -> open.promised(from) ? null : open);
    }
  }

  void cleared(Peer from, Cleared message) {
    if (current(from, message.senderVersion(), message.receiverVersion())) {
      from.cleared = true;
      awaited.values().removeIf(open -> open.promised(from));
    }
  }

  private boolean current(Peer from, long senderVersion, long receiverVersion) {
    return senderVersion == from.version() && receiverVersion == peers.self.version();
  }

  /** Notes a claim, to be answered by {@link #vacated}. */
  void claimed(Peer from, String key) {
    claimants.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(from);
  }

  boolean isClaimed(String key) {
    return claimants.containsKey(key);
  }

  /** Answers the claims for a key that has no instance here. */
  void vacated(String key) {
    Set<Peer> waiting = claimants.isEmpty() ? null : claimants.remove(key);
    if (waiting != null) {
      for (Peer peer : waiting) {
        if (peer.live()) {
          peer.send(new Released(key, peers.self.version(), peer.version()));
        }
      }
    }
  }

  /** Tells the other servers that this one holds only keys that it owns. */
  void clearAll() {
    if (peers.phase() == Phase.JOINING || peers.phase() == Phase.SERVING) {
      for (Peer peer : peers.others()) {
        if (!peer.clearedByUs && peer.participates() && peer.status.phase() == Phase.SERVING) {
          peer.clearedByUs = true;
          peer.send(new Cleared(peers.self.version(), peer.version()));
        }
      }
    }
  }
}

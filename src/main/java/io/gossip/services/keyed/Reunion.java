package io.gossip.services.keyed;

import io.gossip.services.MinorityWait;
import io.gossip.services.Standing;
import io.gossip.services.keyed.KeyedMessage.Released;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Ends the duplicate instances of servers that have served without knowing of each other, such as a
 * cluster and a new member that had given up on its seeds. Neither has missed the other, so {@link
 * Takeovers} has no list for it.
 *
 * <p>Each server reports the release of the keys that it loses to the other. An owner that has an
 * instance from before the meeting then releases it too. Otherwise it would keep acknowledging
 * updates that its store refuses, or that overwrite the other's save.
 */
@NullMarked
final class Reunion {
  private final Peers peers;
  private final MinorityWait wait;
  private final Instances instances;

  /**
   * The keys that this server has had while it was apart. The servers of the other side appear one
   * by one, so a key may be released before its owner is known.
   */
  private final Set<String> keys = new LinkedHashSet<>();

  /**
   * The new owners of the instances that have yet to end. As claims, these would delay the releases
   * for which requests wait, whenever a cluster's only seed restarts.
   */
  private final Map<String, Peer> unreported = new HashMap<>();

  private long keptUntil = Long.MIN_VALUE;

  /** Whether it loaded any of the {@link #keys} while it acted alone. */
  private boolean servedAlone;

  Reunion(Peers peers, MinorityWait wait, Instances instances) {
    this.peers = peers;
    this.wait = wait;
    this.instances = instances;
  }

  /** Remembers the keys of a server that acts alone, because they may be idle before a meeting. */
  void loading(long now, String key) {
    if (!instances.exclusive() && keys.size() < Takeovers.MAX_TAKEN_KEYS && actsAlone(now)) {
      keys.add(key);
      servedAlone = true;
    }
  }

  /** A server that knows no other may be apart too: an only seed waits for nobody. */
  private boolean actsAlone(long now) {
    return peers.ranking().servers().size() == 1 || wait.standing(now) == Standing.ALONE;
  }

  /** Looks for servers that appear without having joined. Call it when the servers have changed. */
  void serversChanged(long now) {
    for (Peer peer : peers.others()) {
      if (peer.participates() && !peer.introduced) {
        peer.introduced = true;
        if (peer.status.phase() != Phase.JOINING && !instances.exclusive()) {
          meet(now, peer);
        }
      }
    }
  }

  private void meet(long now, Peer server) {
    server.apartUntil = now;
    keptUntil = now + MinorityWait.INCIDENT_MILLIS;
    keys.addAll(instances.loadedKeys());
    for (String key : keys) {
      if (peers.ranking().owns(server.status.session(), key)) {
        unreported.put(key, server);
        Slot slot = instances.slot(key);
        if (slot == null || slot.stage == Stage.WAITING) {
          vacated(key);
        }
      }
    }
    if (servedAlone) {
      // The other side does not report the keys that it has released before the meeting.
      instances.contestAll();
      instances.evictAll(Ending.MOVED, slot -> true);
    }
  }

  /** Reports that a key has no instance here any more. */
  void vacated(String key) {
    Peer owner = unreported.isEmpty() ? null : unreported.remove(key);
    if (owner != null && owner.live()) {
      owner.send(new Released(key, peers.self.version(), owner.version()));
    }
  }

  /**
   * Applies another server's release. The instance here may still save, because only the store
   * knows whether the other has changed anything.
   */
  void released(Peer from, String key) {
    Slot slot = instances.slot(key);
    if (slot != null && slot.loadedAt < from.apartUntil) {
      slot.contested = true;
      instances.evict(Ending.MOVED, slot);
    }
  }

  void tick(long now) {
    if (keys.isEmpty()) {
      return;
    }
    if (actsAlone(now)) {
      keptUntil = now + MinorityWait.INCIDENT_MILLIS;
    } else if (now >= keptUntil) {
      keys.clear();
      servedAlone = false;
    }
  }
}

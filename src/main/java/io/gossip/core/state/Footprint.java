package io.gossip.core.state;

import io.gossip.core.message.StateDelta.OfOwner;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;

/**
 * The size of one owner's keys, for the limits. The cluster manager's keys are limited separately.
 */
final class Footprint {
  /** Includes all tombstones, also those of the cluster manager. */
  int keys;

  long bytes;
  int clusterValues;
  long clusterBytes;

  /** The size of a change, for an owner of which this peer has no state yet. */
  static Footprint of(OfOwner change) {
    Footprint all = new Footprint();
    change.items().forEach(item -> all.count(item.key(), item.value(), 1));
    return all;
  }

  void count(String key, Bytes value, int times) {
    int size = value.isEmpty() ? 0 : Held.size(key, value);
    if (StateEntry.ofCluster(key) && !value.isEmpty()) {
      clusterValues += times;
      clusterBytes += (long) times * size;
    } else {
      keys += times;
      bytes += (long) times * size;
    }
  }

  int allKeys() {
    return keys + clusterValues;
  }

  long allBytes() {
    return bytes + clusterBytes;
  }
}

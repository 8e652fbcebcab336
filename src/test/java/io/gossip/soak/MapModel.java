package io.gossip.soak;

import java.util.HashSet;
import java.util.Set;

/**
 * The versions that each key may hold, starting from version 0. Thread-safe, provided that calls
 * for one key do not overlap.
 */
final class MapModel {
  private record Write(int key, long version) {}

  private final long[] current;

  /** Each of these may take effect once, at any later time. */
  private final Set<Write> unacknowledged = new HashSet<>();

  private long lastVersion;

  MapModel(int entries) {
    current = new long[entries];
  }

  /** Returns the version to write. */
  synchronized long beginWrite(int key) {
    unacknowledged.add(new Write(key, ++lastVersion));
    return lastVersion;
  }

  /** Checks and records a version that was acknowledged or read. */
  synchronized void observed(int key, long version) {
    if (version != current[key] && !unacknowledged.remove(new Write(key, version))) {
      String found =
          version == DataCommands.MISSING
              ? "no value"
              : version == DataCommands.CORRUPT ? "a corrupt value" : "version " + version;
      throw new AssertionError(
          "Acknowledged write lost: key "
              + key
              + " had version "
              + current[key]
              + " and now has "
              + found);
    }
    current[key] = version;
  }
}

package io.gossip.bus.internal;

import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The application's transient keys while their peer has left the cluster. The leave deletes them,
 * but the code that they describe keeps running, so a rejoin writes them again. Not thread-safe.
 */
@NullMarked
public final class SuspendedKeys {
  /** Sets a key to a value that is already marked as transient. A TTL of 0 means no expiry. */
  @FunctionalInterface
  public interface Writer {
    void write(String key, Bytes value, long ttlMillis, String channel);
  }

  private final Map<String, StateEntry> keys = new TreeMap<>();

  /** Keeps a member's transient keys from a list of entries. */
  public void suspend(String member, List<StateEntry> entries) {
    for (StateEntry entry : entries) {
      if (entry.peer().equals(member) && TransientKeys.ofApplication(entry)) {
        keys.put(entry.key(), entry);
      }
    }
  }

  /** Returns false if there is no such key. */
  public boolean delete(String key) {
    return keys.remove(key) != null;
  }

  public void clear() {
    keys.clear();
  }

  /** Writes the keys that have not expired, and forgets all. */
  public void resume(long now, Writer writer) {
    for (StateEntry entry : keys.values()) {
      if (entry.expiresAt().orElse(Long.MAX_VALUE) > now) {
        long ttlMillis = entry.expiresAt().orElse(now) - now;
        writer.write(entry.key(), entry.value(), ttlMillis, entry.channel());
      }
    }
    clear();
  }
}

package io.gossip.member.internal;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map of bounded size that evicts its eldest entry. */
public final class Newest<K, V> extends LinkedHashMap<K, V> {
  private static final long serialVersionUID = 1;

  private final int most;

  private Newest(int most, boolean byUse) {
    super(16, 0.75f, byUse);
    this.most = most;
  }

  /** Creates a map that evicts in insertion order. */
  public static <K, V> Newest<K, V> added(int most) {
    return new Newest<>(most, false);
  }

  /** Creates a map that evicts the least recently used entry. */
  public static <K, V> Newest<K, V> used(int most) {
    return new Newest<>(most, true);
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > most;
  }
}

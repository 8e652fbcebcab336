package io.gossip.core.state;

import io.gossip.core.crdt.ValueType;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.member.internal.LimitExceeded;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The limits of this peer's own keys. They keep room for each kind of key, whatever the others use,
 * and their sum is what released peers accept of one owner.
 */
@NullMarked
final class Quota {
  private static final int MAX_KEYS = 1_000;
  private static final int MAX_BYTES = 64 * 1024;
  private static final int MAX_CLUSTER_KEYS = 1_024;
  private static final int MAX_CLUSTER_BYTES = 1280 * 1024;

  /** The bytes of registers and sets that never reduce the room of the application's keys. */
  private static final int VALUES_RESERVE = 48 * 1024;

  private static final int FULL_PERCENT = 90;

  private static final List<String> LIBRARY_PREFIXES =
      List.of(StateEntry.RESERVED, "leader.", "singleton.", "keyed.");

  private enum Kind {
    APPLICATION,
    VALUES,
    LIBRARY,
    CLUSTER;

    static Kind of(String key) {
      if (StateEntry.ofCluster(key)) {
        return CLUSTER;
      }
      for (String prefix : LIBRARY_PREFIXES) {
        if (key.startsWith(prefix)) {
          return LIBRARY;
        }
      }
      return ValueType.of(key).isPresent() ? VALUES : APPLICATION;
    }
  }

  private record Limit(String what, Set<Kind> kinds, int bytes, int keys) {}

  private static final int ANY = Integer.MAX_VALUE;

  private static final List<Limit> OF_APPLICATION =
      List.of(
          new Limit("the state of this peer", EnumSet.of(Kind.APPLICATION), MAX_BYTES, MAX_KEYS),
          new Limit(
              "the registers and sets of this peer", EnumSet.of(Kind.VALUES), MAX_BYTES, MAX_KEYS),
          new Limit(
              "the state of this peer with its registers and sets",
              EnumSet.of(Kind.APPLICATION, Kind.VALUES),
              MAX_BYTES + VALUES_RESERVE,
              ANY));

  private static final List<Limit> OTHERS =
      List.of(
          new Limit(
              "the state of this peer's cluster manager",
              EnumSet.of(Kind.CLUSTER),
              MAX_CLUSTER_BYTES,
              MAX_CLUSTER_KEYS),
          new Limit(
              "the state of this peer with its services",
              EnumSet.complementOf(EnumSet.of(Kind.CLUSTER)),
              Owners.MAX_BYTES,
              ANY),
          new Limit(
              "the state of this peer and its cluster manager",
              EnumSet.complementOf(EnumSet.of(Kind.LIBRARY)),
              ANY,
              MAX_KEYS + MAX_CLUSTER_KEYS),
          new Limit(
              "the whole state of this peer", EnumSet.allOf(Kind.class), ANY, Holding.MAX_TOLD));

  /** Bytes and keys by kind. */
  static final class Usage {
    private final int[] bytes = new int[Kind.values().length];
    private final int[] keys = new int[bytes.length];

    /** Adds a value of this size, or subtracts it if {@code times} is -1. */
    @SuppressWarnings("EnumOrdinal")
    void count(String key, int size, int times) {
      int kind = Kind.of(key).ordinal();
      bytes[kind] += times * size;
      keys[kind] += times;
    }

    @SuppressWarnings("EnumOrdinal")
    private static int sum(int[] byKind, Set<Kind> kinds) {
      int sum = 0;
      for (Kind kind : kinds) {
        sum += byKind[kind.ordinal()];
      }
      return sum;
    }

    private int bytes(Set<Kind> kinds) {
      return sum(bytes, kinds);
    }

    private int keys(Set<Kind> kinds) {
      return sum(keys, kinds);
    }
  }

  private final Holding mine;
  private final Usage used = new Usage();

  /** Begins to count the keys of an empty holding. */
  Quota(Holding mine) {
    this.mine = mine;
    mine.countIn(used);
  }

  /** Whether a key counts towards the application's limits, which also bound a single value. */
  static boolean ofApplication(String key) {
    Kind kind = Kind.of(key);
    return kind == Kind.APPLICATION || kind == Kind.VALUES;
  }

  /**
   * Checks a write. A limit that stored keys exceed refuses only further growth.
   *
   * @throws LimitExceeded if the write does not fit
   */
  void check(Map<String, Bytes> values) {
    Usage growth = growth(values);
    OF_APPLICATION.forEach(limit -> check(limit, growth));
    OTHERS.forEach(limit -> check(limit, growth));
  }

  private void check(Limit limit, Usage growth) {
    int moreBytes = growth.bytes(limit.kinds());
    int bytes = used.bytes(limit.kinds()) + moreBytes;
    if (moreBytes > 0 && bytes > limit.bytes()) {
      throw new LimitExceeded(limit.what(), bytes, limit.bytes());
    }
    int moreKeys = growth.keys(limit.kinds());
    int keys = used.keys(limit.kinds()) + moreKeys;
    if (moreKeys > 0 && keys > limit.keys()) {
      throw new LimitExceeded(limit.what(), keys, limit.keys(), "keys");
    }
  }

  private Usage growth(Map<String, Bytes> values) {
    Usage growth = new Usage();
    values.forEach(
        (key, value) -> {
          growth.count(key, Held.size(key, value), 1);
          Held old = mine.get(key);
          if (old != null && !old.tombstone()) {
            growth.count(key, old.size(), -1);
          }
        });
    return growth;
  }

  /** Whether a register or set can be written without taking room from the application's keys. */
  boolean hasSpareRoom(String key, Bytes value) {
    Set<Kind> values = EnumSet.of(Kind.VALUES);
    return used.bytes(values) + growth(Map.of(key, value)).bytes(values) <= VALUES_RESERVE;
  }

  /** Describes the first limit that the application has nearly reached. */
  Optional<String> nearlyFull() {
    for (Limit limit : OF_APPLICATION) {
      int bytes = used.bytes(limit.kinds());
      int keys = used.keys(limit.kinds());
      if (100L * bytes >= (long) FULL_PERCENT * limit.bytes()) {
        return Optional.of(usage(limit, limit.bytes() + " bytes"));
      }
      if (100L * keys >= (long) FULL_PERCENT * limit.keys()) {
        return Optional.of(usage(limit, limit.keys() + " keys"));
      }
    }
    return Optional.empty();
  }

  private static String usage(Limit limit, String amount) {
    return "at least " + FULL_PERCENT + "% of the " + amount + " for " + limit.what() + " are used";
  }
}

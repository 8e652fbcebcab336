package io.gossip.stack;

import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The DNS resolver of one machine. It can fail, and it caches failures. */
final class Resolver {
  static final long CACHE_MILLIS = 10_000;

  private final Map<MemberAddress, Long> omittedUntil = new HashMap<>();
  private long failsUntil;
  private long cachedUntil;

  /** The seeds of another cluster, for as long as the machine has those; otherwise null. */
  Supplier<List<MemberAddress>> own;

  void failUntil(long time) {
    failsUntil = time;
  }

  void omit(MemberAddress address, long until) {
    omittedUntil.put(address, until);
  }

  boolean failing(long now) {
    return now < Math.max(failsUntil, cachedUntil);
  }

  List<MemberAddress> lookUp(long now, List<MemberAddress> listed) {
    if (now >= cachedUntil && now < failsUntil) {
      cachedUntil = now + CACHE_MILLIS;
    }
    List<MemberAddress> all = own == null ? listed : own.get();
    return failing(now)
        ? List.of()
        : all.stream().filter(each -> now >= omittedUntil.getOrDefault(each, 0L)).toList();
  }
}

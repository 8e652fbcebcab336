package io.gossip.stack;

import io.gossip.member.MemberAddress;
import java.util.List;
import java.util.function.Supplier;

/** The DNS resolver of one machine. It can fail, and it caches failures. */
final class Resolver {
  static final long CACHE_MILLIS = 10_000;

  private long failsUntil;
  private long cachedUntil;

  /** The seeds of another cluster, for as long as the machine has those; otherwise null. */
  Supplier<List<MemberAddress>> own;

  void failUntil(long time) {
    failsUntil = time;
  }

  boolean failing(long now) {
    return now < Math.max(failsUntil, cachedUntil);
  }

  List<MemberAddress> lookUp(long now, List<MemberAddress> listed) {
    if (now >= cachedUntil && now < failsUntil) {
      cachedUntil = now + CACHE_MILLIS;
    }
    return failing(now) ? List.of() : own == null ? listed : own.get();
  }
}

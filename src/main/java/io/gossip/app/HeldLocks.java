package io.gossip.app;

import io.gossip.integration.cluster.FencedLock;
import io.vertx.core.Future;
import io.vertx.core.shareddata.Lock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The locks that the application has taken through one member, and not released. Thread-safe. */
final class HeldLocks {
  private final Map<String, Lock> byName = new ConcurrentSkipListMap<>();

  /** Returns a lock that is listed until its release. It is fenced if the granted lock is. */
  Lock add(String name, Lock granted) {
    byName.put(name, granted);
    Lock listed =
        () -> {
          byName.remove(name, granted);
          granted.release();
        };
    return granted instanceof FencedLock fenced ? new Fenced(fenced, listed) : listed;
  }

  /** Returns the names in alphabetical order. */
  List<String> names() {
    return List.copyOf(byName.keySet());
  }

  private record Fenced(FencedLock granted, Lock listed) implements FencedLock {
    @Override
    public long fence() {
      return granted.fence();
    }

    @Override
    public Future<Boolean> held() {
      return granted.held();
    }

    @Override
    public void release() {
      listed.release();
    }
  }
}

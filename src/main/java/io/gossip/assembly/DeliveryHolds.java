package io.gossip.assembly;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The starts in progress, whose callers have not been able to register their handlers yet. While
 * there is one, the member's peer keeps incoming user events and messages. Thread-safe.
 */
@NullMarked
public final class DeliveryHolds {
  private final Set<Object> holders = ConcurrentHashMap.newKeySet();
  private volatile Runnable released = () -> {};

  /** Begins a hold, and returns the action that releases it. */
  public Runnable hold() {
    Object holder = new Object();
    holders.add(holder);
    return () -> {
      if (holders.remove(holder)) {
        released.run();
      }
    };
  }

  public boolean active() {
    return !holders.isEmpty();
  }

  public void releaseAll() {
    holders.clear();
    released.run();
  }

  /** Sets the peer's listener, which is called on any thread after each release. */
  public void onRelease(Runnable listener) {
    released = listener;
  }
}

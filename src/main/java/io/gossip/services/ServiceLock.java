package io.gossip.services;

import java.util.function.Consumer;

/** An acquired lock in shared data. Its member loses it if it is declared failed. */
public interface ServiceLock {
  /** The fencing token. */
  long token();

  /** Reports whether the lock was held at some point during this call. */
  void check(Consumer<Boolean> held, Consumer<Failure> failed);

  void release();
}

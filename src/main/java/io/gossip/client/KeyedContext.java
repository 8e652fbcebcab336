package io.gossip.client;

import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The identity, timers and life cycle of one {@link KeyedInstance}. Thread-safe. Once the instance
 * has ended, the methods have no effect, even if the key has a new instance.
 */
@NullMarked
public interface KeyedContext {
  String key();

  /** Returns the instance's {@linkplain ActiveKey#token fencing token}. */
  long token();

  /**
   * Releases the instance after its current call. Waiting and later requests get a new instance. If
   * it is still loading, it first runs the request for which it was loaded.
   */
  void end();

  /**
   * Ends the instance as {@link #end} does, but without a release. Call it if the instance may
   * differ from the store, such as after a save with an unknown result. In an exclusive service,
   * the next instance gets a higher token, which costs a write to shared data. If the instance is
   * still loading, the waiting requests fail as NOT_RUN with code 409.
   */
  void discard();

  /**
   * Runs an action once, in the key's turn, unless the instance ends first. A timer does not keep
   * the instance from becoming idle. Its action has the time limit of a handler, and a failure is
   * logged.
   *
   * @param delayMillis 1 ms to 366 days. The action can be 50 ms late, and more under load
   * @return the ID for {@link #cancelTimer}
   */
  long setTimer(long delayMillis, Supplier<Future<?>> action);

  /** Like {@link #setTimer}, but runs the action again this long after the end of each run. */
  long setPeriodic(long delayMillis, Supplier<Future<?>> action);

  /** Cancels a timer, and returns whether it was still set. */
  boolean cancelTimer(long id);
}

package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import io.gossip.services.Failure;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the application's code for a {@link KeyedMember}. Each operation ends with exactly one
 * callback, on the member's thread and never before the method has returned. A callback that takes
 * a nullable failure gets null on success.
 */
public interface KeyedHost {
  /**
   * Calls the application's load function on the task's worker. If the worker may be busy, use
   * {@link Task#queue} and {@link Task#start}, here and for the other functions.
   */
  void load(Task task, Consumer<@Nullable Object> loaded, Consumer<Failure> failed);

  /**
   * Calls the application's handler on the task's worker. Pass its exception, if any, to {@link
   * KeyedMember#handlerFailed}.
   */
  void handle(Task task, Bytes request, Consumer<Result> done);

  /** Calls the application's release function on the task's worker. */
  void release(Task task, Consumer<@Nullable Failure> done);

  /** Notes that a draining service has completed a release, for all services of this process. */
  void noteRelease();

  /** The time of the last {@link #noteRelease} in this process, or {@link Long#MIN_VALUE}. */
  long lastRelease();
}

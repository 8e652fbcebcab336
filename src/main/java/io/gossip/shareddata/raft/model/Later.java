package io.gossip.shareddata.raft.model;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Runs a callback when a future completes, where no caller needs the result. */
public final class Later {
  private Later() {}

  /**
   * Runs the action when the future completes.
   *
   * @param action receives the value or the failure; the other is {@code null}
   */
  public static <T> void then(
      CompletableFuture<T> future, BiConsumer<? super T, ? super Throwable> action) {
    ignore(future.whenComplete(action));
  }

  /** Ignores a result. A failure is noticed and retried elsewhere. */
  public static void ignore(CompletableFuture<?> future) {
    var _ = future;
  }
}

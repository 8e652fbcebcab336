package io.gossip.cli.common;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;

/** A Vert.x for a few peers: Vert.x's own defaults are sized for whole applications. */
public final class SmallVertx {
  private static final int WORKERS = 2;

  /** A blocked event loop is told of a little later, and an idle peer wakes less often. */
  private static final long BLOCKED_CHECK_MILLIS = 5_000;

  private SmallVertx() {}

  /**
   * Makes one.
   *
   * @param eventLoops 1 is enough for one peer
   */
  public static Vertx create(int eventLoops) {
    return Vertx.vertx(options(eventLoops));
  }

  /** The options of {@link #create}. */
  public static VertxOptions options(int eventLoops) {
    return new VertxOptions()
        .setEventLoopPoolSize(eventLoops)
        .setWorkerPoolSize(WORKERS)
        .setInternalBlockingPoolSize(WORKERS)
        .setBlockedThreadCheckInterval(BLOCKED_CHECK_MILLIS)
        // It reads no file of the jar, so it needs no folder for copies.
        .setFileSystemOptions(
            new FileSystemOptions()
                .setFileCachingEnabled(false)
                .setClassPathResolvingEnabled(false));
  }
}

package io.gossip.integration.cluster;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.shareddata.AsyncMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One increment that expires, on any linearizable maps.
 *
 * <p>A write cannot keep the expiry of an entry, and the clocks of the nodes differ. So a window is
 * an entry that is written once, and its value is the key of a second entry with the count. The
 * count has the same TTL from a later time, and so outlasts its window.
 */
final class MapIncrement {
  private static final String WINDOWS = "__vertx.gossip.windowKeys";
  private static final String COUNTS = "__vertx.gossip.windowCounts";

  private final AsyncMap<String, String> windows;
  private final AsyncMap<String, Long> counts;
  private final String name;
  private final long ttlMillis;

  /** One promise for all attempts, because a chain of composed futures could overflow the stack. */
  private final Promise<Long> done = Promise.promise();

  private MapIncrement(
      AsyncMap<String, String> windows,
      AsyncMap<String, Long> counts,
      String name,
      long ttlMillis) {
    this.windows = windows;
    this.counts = counts;
    this.name = name;
    this.ttlMillis = ttlMillis;
  }

  static Future<Long> run(Agreement data, String name, long ttlMillis) {
    return data.<String, String>map(WINDOWS)
        .compose(
            windows ->
                data.<String, Long>map(COUNTS)
                    .compose(counts -> new MapIncrement(windows, counts, name, ttlMillis).start()));
  }

  private Future<Long> start() {
    windows
        .putIfAbsent(name, ttlMillis + ":" + UUID.randomUUID(), ttlMillis)
        .compose(window -> window == null ? Future.succeededFuture(1L) : count(window))
        .onComplete(
            count -> {
              if (count == null) {
                start();
              } else {
                done.complete(count);
              }
            },
            done::fail);
    return done.future();
  }

  /** Returns {@code null} if another call has interfered, or the window has ended. */
  private Future<@Nullable Long> count(String window) {
    long ttl = Long.parseLong(window.substring(0, window.indexOf(':')));
    return counts
        .putIfAbsent(window, 2L, ttl)
        .compose(
            before ->
                before == null
                    // The count may have been absent because it has expired with its window.
                    ? windows.get(name).map(open -> window.equals(open) ? 2L : null)
                    : counts
                        .replaceIfPresent(window, before, before + 1, ttl)
                        .map(replaced -> replaced ? before + 1 : null));
  }
}

package io.gossip.soak;

import io.gossip.integration.cluster.FencedLock;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.shareddata.SharedData;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Runs the commands of {@link NodeProcess} that use the map, the counter and the lock. It also runs
 * on released jars, so it must not link against newer API.
 */
final class DataCommands {
  /** Reported instead of a version if the key has no value. */
  static final long MISSING = -1;

  /** Reported instead of a version if the value is not one that was written to the key. */
  static final long CORRUPT = -2;

  private final SharedData data;

  DataCommands(SharedData data) {
    this.data = data;
  }

  Future<?> run(String command, JsonArray args) {
    return switch (command) {
      case "put" -> forKeys(args, key -> put(key, args.getLong(2), args.getInteger(3))).mapEmpty();
      case "get" ->
          forKeys(args, key -> version(key, args.getInteger(2)))
              .map(all -> new JsonArray(all.list()));
      case "size" -> map().compose(AsyncMap::size);
      case "keys" -> map().compose(AsyncMap::keys).map(Set::size);
      case "increment" -> data.getCounter("soak").compose(Counter::incrementAndGet);
      case "lock" -> data.getLock("soak").map(DataCommands::release);
      default -> Future.failedFuture("Unknown command: " + command);
    };
  }

  /** Succeeds with {@code true} once this node can read the map. */
  Future<Boolean> readable() {
    return map().compose(AsyncMap::size).map(true);
  }

  /** Calls concurrently for a range of keys, given as the first key and a count. */
  private static CompositeFuture forKeys(JsonArray args, IntFunction<Future<?>> call) {
    int first = args.getInteger(0);
    return Future.join(IntStream.range(first, first + args.getInteger(1)).mapToObj(call).toList());
  }

  private Future<AsyncMap<String, Buffer>> map() {
    return data.getAsyncMap("soak");
  }

  private Future<Void> put(int key, long version, int bytes) {
    return map().compose(map -> map.put("k" + key, value(key, version, bytes)));
  }

  private Future<Long> version(int key, int bytes) {
    return map()
        .compose(map -> map.get("k" + key))
        .map(
            value -> {
              if (value == null) {
                return MISSING;
              }
              boolean intact =
                  value.length() == bytes && value.equals(value(key, value.getLong(0), bytes));
              return intact ? value.getLong(0) : CORRUPT;
            });
  }

  /** The version, followed by incompressible bytes that depend on the key and the version. */
  private static Buffer value(int key, long version, int bytes) {
    byte[] value = new byte[bytes];
    new SplittableRandom((version << 32) + key).nextBytes(value);
    return Buffer.buffer(value).setLong(0, version);
  }

  private static long release(Lock lock) {
    long token = ((FencedLock) lock).fence();
    lock.release();
    return token;
  }
}

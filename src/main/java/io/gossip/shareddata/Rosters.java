package io.gossip.shareddata;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedRosters;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rosters of exclusive keyed services in a cluster-wide map. Their tokens are those of a
 * lock, because these keep rising when the map is lost in a recovery or a full restart.
 */
final class Rosters {
  private static final String MAP = "gossip.keyed";
  private static final long LOCK_MILLIS = 2_000;

  private final Backend backend;

  Rosters(Backend backend) {
    this.backend = backend;
  }

  Future<JsonObject> serve(Object body) {
    Agreement used = backend.agreement();
    if (used == null) {
      throw FailureCode.CONFLICT.failure("this member has none");
    }
    return used.<String, String>map(MAP)
        .compose(map -> serve(used, map, (JsonObject) body))
        .compose(this::reply)
        .recover(cause -> Future.failedFuture(permanentOrTemporary(cause)));
  }

  private static Future<JsonObject> serve(
      Agreement used, AsyncMap<String, String> map, JsonObject request) {
    String service = KeyedRosters.service(request);
    return map.get(service)
        .compose(
            stored -> {
              JsonObject roster = parse(stored);
              if (!KeyedRosters.replaces(request, roster)) {
                return Future.succeededFuture(roster);
              }
              return tokenAbove(KeyedRosters.token(roster), used, service)
                  .map(token -> KeyedRosters.replacement(request, token))
                  .compose(next -> replace(map, service, stored, next));
            });
  }

  private Future<JsonObject> reply(JsonObject roster) {
    return backend
        .origin()
        .map(
            group ->
                group.isPresent()
                    ? KeyedRosters.replyOfGroup(roster, group.getAsLong())
                    : KeyedRosters.reply(roster, false));
  }

  /** The lock is not held during the write, so a member that stalls delays no other. */
  private static Future<Long> tokenAbove(long previous, Agreement used, String service) {
    return used.lock(MAP + "." + service, LOCK_MILLIS)
        .map(
            lock -> {
              lock.release();
              if (!(lock instanceof FencedLock fenced)) {
                throw new UnsupportedOperationException(
                    "the locks of this Agreement must implement FencedLock");
              }
              if (fenced.fence() <= previous) {
                throw new IllegalStateException(
                    "the fencing token must be above " + previous + ", was " + fenced.fence());
              }
              return fenced.fence();
            });
  }

  private static Future<JsonObject> replace(
      AsyncMap<String, String> map, String service, @Nullable String stored, JsonObject next) {
    Future<Boolean> replaced =
        stored == null
            ? map.putIfAbsent(service, JsonFormat.text(next)).map(other -> other == null)
            : map.replaceIfPresent(service, stored, JsonFormat.text(next));
    return replaced.compose(
        won -> won ? Future.succeededFuture(next) : map.get(service).map(Rosters::parse));
  }

  private static JsonObject parse(@Nullable String stored) {
    return stored == null ? KeyedRosters.empty() : JsonFormat.object(stored);
  }

  /** CONFLICT tells the service not to try again. */
  private static Throwable permanentOrTemporary(Throwable cause) {
    return cause instanceof UnsupportedOperationException
        ? cause
        : FailureCode.NO_ANSWER.failure(String.valueOf(cause.getMessage()));
  }
}

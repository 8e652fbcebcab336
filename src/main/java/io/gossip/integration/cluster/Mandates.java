package io.gossip.integration.cluster;

import io.gossip.bus.FailureCode;
import io.gossip.bus.LeadRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.Lock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code gossip.lead} by holding a task's lock while its leader renews it. Used on one event
 * loop.
 */
final class Mandates {
  private static final long WAIT_MILLIS = 5_000;

  /** Who has not asked again by then has ended, or stands still. */
  private static final long LEASE_MILLIS = 5_000;

  private static final class Held {
    final FencedLock lock;
    long timer = -1;

    Held(FencedLock lock) {
      this.lock = lock;
    }
  }

  private final Vertx vertx;
  private final Supplier<@Nullable Agreement> agreement;
  private final Map<String, Held> all = new HashMap<>();

  /** Who waits for a task and has not given it up. */
  private final Set<String> waiting = new HashSet<>();

  Mandates(Vertx vertx, Supplier<@Nullable Agreement> agreement) {
    this.vertx = vertx;
    this.agreement = agreement;
  }

  Future<JsonObject> serve(Object body) {
    LeadRequest request = LeadRequest.of(body);
    Held held = all.get(request.id());
    if (request.ends()) {
      waiting.remove(request.id());
      release(request.id());
      return Future.succeededFuture(new JsonObject().put("leads", false));
    }
    if (held == null) {
      return stand(request);
    }
    return held.lock
        .held()
        .map(
            still -> {
              if (all.get(request.id()) != held) {
                return new JsonObject().put("leads", false); // released meanwhile
              }
              if (still) {
                keep(request.id(), held);
                return answer(held.lock);
              }
              release(request.id());
              return new JsonObject().put("leads", false);
            });
  }

  private Future<JsonObject> stand(LeadRequest request) {
    Agreement used = agreement.get();
    if (used == null) {
      return Future.failedFuture(
          FailureCode.CONFLICT.failure(
              "cannot elect a leader: add the MicroRaft dependency or configure an Agreement"));
    }
    waiting.add(request.id());
    return used.lock("gossip.leader." + request.task(), WAIT_MILLIS)
        .transform(
            (lock, late) -> {
              boolean wanted = waiting.remove(request.id());
              if (late == null && !wanted) {
                lock.release();
              }
              if (late != null || !wanted) {
                return Future.succeededFuture(new JsonObject().put("leads", false));
              }
              return had(request, lock);
            });
  }

  private Future<JsonObject> had(LeadRequest request, Lock lock) {
    if (!(lock instanceof FencedLock fenced)) {
      lock.release();
      return Future.failedFuture(
          FailureCode.CONFLICT.failure(
              "cannot elect a leader: the locks of this Agreement must implement FencedLock"));
    }
    Held held = new Held(fenced);
    all.put(request.id(), held);
    keep(request.id(), held);
    return Future.succeededFuture(answer(fenced));
  }

  private static JsonObject answer(FencedLock lock) {
    return new JsonObject().put("leads", true).put("fence", lock.fence());
  }

  private void keep(String id, Held held) {
    vertx.cancelTimer(held.timer);
    held.timer = vertx.setTimer(LEASE_MILLIS, due -> release(id));
  }

  private void release(String id) {
    Held held = all.remove(id);
    if (held != null) {
      vertx.cancelTimer(held.timer);
      held.lock.release();
    }
  }

  void close() {
    waiting.clear();
    List.copyOf(all.keySet()).forEach(this::release);
  }
}

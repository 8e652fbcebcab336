package io.gossip.client;

import io.gossip.bus.StateJson;
import io.gossip.bus.internal.Contexts;
import io.gossip.bus.internal.TransientKeys;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.LocalMap;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A candidacy without consensus: reports whether this member has the lowest name of the live
 * candidates. It runs on a context of its own, so that it can withdraw after its verticle has
 * ended.
 */
@NullMarked
final class LowestName implements Registration {
  /** The task name is part of a state key. */
  static final int MAX_TASK_BYTES = 240;

  /**
   * A member that returns may have restarted without the task. Its earlier candidacy is ignored for
   * this long, so that the deletion can arrive first.
   */
  private static final long RETURN_MILLIS = 3_000;

  /** The candidacy that a member had when it departed. */
  private static final class Doubt {
    final StateVersion version;
    long timer = -1;

    Doubt(StateVersion version) {
      this.version = version;
    }
  }

  private final Context context;
  private final Handler<Boolean> handler;
  private final LiveKey candidates;
  private final Map<String, Doubt> doubts = new HashMap<>();

  /** The number of candidacies in this Vert.x instance, which share one key for each task. */
  private final LocalMap<String, Integer> local;

  private final String task;

  /**
   * Enters the election.
   *
   * @param address distinguishes the peers of one Vert.x instance
   * @param handler may receive the same value repeatedly
   */
  LowestName(
      Vertx vertx, String address, GossipClient client, String task, Handler<Boolean> handler) {
    this.context = Contexts.detached(vertx);
    this.handler = handler;
    this.task = task;
    this.local = vertx.sharedData().getLocalMap(LowestName.class.getName() + "." + address);
    local.merge(task, 1, Integer::sum);
    this.candidates =
        new LiveKey(context, client, TransientKeys.CANDIDACY_PREFIX + task, this::update);
    context.runOnContext(
        now -> {
          candidates.put(TransientKeys.candidacy());
          candidates.start();
        });
  }

  private void update() {
    candidates.entries().forEach(this::track);
    doubts.keySet().retainAll(candidates.entries().stream().map(StateEntry::peer).toList());
    handler.handle(
        candidates.entries().stream()
            .filter(entry -> StateJson.value(entry.value()) instanceof JsonObject)
            .map(StateEntry::peer)
            .filter(name -> candidates.live(name) && !doubts.containsKey(name))
            .min(Comparator.naturalOrder())
            .filter(candidates.self()::equals)
            .isPresent());
  }

  private void track(StateEntry entry) {
    String name = entry.peer();
    Doubt doubt = doubts.get(name);
    if (doubt != null && !doubt.version.equals(entry.version())) {
      // The member has written it again since.
      if (candidates.live(name)) {
        doubts.remove(name);
      }
    } else if (candidates.departed(name) && !name.equals(candidates.self())) {
      doubts.put(name, new Doubt(entry.version()));
    } else if (doubt != null && doubt.timer < 0 && candidates.live(name)) {
      doubt.timer = context.owner().setTimer(RETURN_MILLIS, due -> trust(name, doubt));
    }
  }

  private void trust(String name, Doubt doubt) {
    if (doubts.remove(name, doubt)) {
      update();
    }
  }

  /** Withdraws. Call it once. */
  @Override
  public Future<Void> close() {
    Promise<Void> done = Promise.promise();
    context.runOnContext(now -> candidates.close().compose(closed -> withdraw()).onComplete(done));
    return done.future();
  }

  private Future<Void> withdraw() {
    boolean last =
        local.computeIfPresent(task, (any, count) -> count > 1 ? count - 1 : null) == null;
    return last ? candidates.delete() : Future.succeededFuture();
  }
}

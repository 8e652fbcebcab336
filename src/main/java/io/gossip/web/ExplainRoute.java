package io.gossip.web;

import io.gossip.bus.FailureCode;
import io.gossip.isolation.Workers;
import io.gossip.web.auth.ActionGuard;
import io.gossip.web.auth.Audit;
import io.gossip.web.http.JsonResponse;
import io.gossip.web.http.Problem;
import io.gossip.web.http.RequestBodies;
import io.vertx.core.Future;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/**
 * {@code POST film/explain}: computes the health and history of an uploaded recording. It changes
 * nothing, so it is not an action. Confined to one event loop.
 */
final class ExplainRoute {
  static final String NAME = Audit.EXPLAIN;

  /** The same limit as in the dashboard's {@code film.js}. */
  static final int MAX_BYTES = 32 * 1024 * 1024;

  private static final long UPLOAD_SECONDS = 60;

  /** Set before the body is read, so that at most one recording is in memory. */
  private boolean busy;

  /** Whether a path and query below the mount point lead to this route. */
  static boolean serves(String uri) {
    return uri.matches("/api(/v1)?/" + NAME + "/?(\\?.*)?");
  }

  void mount(Router router, String api, ActionGuard guard) {
    guard.guardUpload(router.post(api + "/" + NAME)).handler(this::handle);
  }

  private void handle(RoutingContext rc) {
    if (busy) {
      Problem.send(
          rc,
          FailureCode.TOO_MANY.failure(
              "The server is processing another recording. Try again in a few seconds."));
      return;
    }
    busy = true;
    Future.succeededFuture()
        .compose(begin -> RequestBodies.upload(rc, MAX_BYTES, UPLOAD_SECONDS))
        .compose(body -> Workers.COMPUTE.run(rc.vertx(), () -> Explanation.of(body)))
        .compose(json -> JsonResponse.of(rc.vertx(), json))
        .andThen(done -> busy = false)
        .onComplete(answer -> answer.send(rc), problem -> Problem.send(rc, problem));
  }
}

package io.gossip.web.api;

import io.gossip.bus.internal.Operation;
import io.gossip.monitoring.health.Health;
import io.gossip.web.http.JsonResponse;
import io.gossip.web.http.Problem;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Predicate;

/**
 * Live while HTTP is answered; ready while the peer answers as well, has its name and says that its
 * view can be relied on. A trouble with which it serves all the same is named, no more.
 */
public final class HealthRoutes {
  private static final int UNAVAILABLE = 503;

  private final PeerRequests peer;
  private final PeerWatch watch;
  private final HealthMonitor monitor;
  private final Predicate<RoutingContext> told;

  /**
   * The routes.
   *
   * @param told whether whoever asks may know the reasons, which name members and addresses
   */
  public HealthRoutes(
      PeerRequests peer, PeerWatch watch, HealthMonitor monitor, Predicate<RoutingContext> told) {
    this.monitor = monitor;
    this.told = told;
    this.peer = peer;
    this.watch = watch;
  }

  public void mount(Router router) {
    check(router, "/health").handler(this::cluster);
    check(router, "/health/live").handler(HealthRoutes::up);
    check(router, "/health/ready").handler(this::ready);
    check(router, "/health/redundancy").handler(this::redundancy);
    router.options("/").handler(HealthRoutes::up); // HAProxy's check if no path is configured
  }

  /** Adds the same result to the API, where readers are authenticated if that is required. */
  public void mount(Router router, String api) {
    router
        .get(api + "/health")
        .handler(rc -> PeerRoutes.answer(rc, monitor.current().map(Health::toJson)));
  }

  /** OPTIONS is the default method of HAProxy's checks. */
  private static Route check(Router router, String path) {
    return router.get(path).method(HttpMethod.OPTIONS);
  }

  private void cluster(RoutingContext rc) {
    monitor
        .current()
        .onComplete(
            health ->
                JsonResponse.sendShort(
                    rc,
                    told.test(rc)
                        ? health.toJson()
                        : new JsonObject().put("status", health.status().text())),
            why -> down(rc, Problem.text(why)));
  }

  private void ready(RoutingContext rc) {
    if (watch.nameLost().isEmpty()) {
      peer.stats().onComplete(stats -> ready(rc, stats), why -> down(rc, Problem.text(why)));
    } else {
      down(rc, watch.nameLost());
    }
  }

  private void ready(RoutingContext rc, JsonObject stats) {
    String reason = stats.getString("notReady", "");
    if (!reason.isEmpty()) {
      down(rc, reason);
      return;
    }
    JsonObject up = new JsonObject().put("status", "UP");
    JsonArray problems = stats.getJsonArray("problems", new JsonArray()).copy();
    monitor.serverFindings().forEach(finding -> problems.add(finding.text()));
    JsonResponse.sendShort(
        rc, told.test(rc) && !problems.isEmpty() ? up.put("problems", problems) : up);
  }

  private void redundancy(RoutingContext rc) {
    peer.forward(Operation.CLUSTER, new JsonObject())
        .map(Redundancy::problem)
        .otherwise(Problem::text)
        .onSuccess(
            problem -> {
              if (problem.isEmpty()) {
                up(rc);
              } else {
                down(rc, problem);
              }
            });
  }

  private static void up(RoutingContext rc) {
    JsonResponse.sendShort(rc, new JsonObject().put("status", "UP"));
  }

  private void down(RoutingContext rc, String reason) {
    rc.response().setStatusCode(UNAVAILABLE);
    JsonObject down = new JsonObject().put("status", "DOWN");
    JsonResponse.sendShort(rc, told.test(rc) ? down.put("reason", reason) : down);
  }
}

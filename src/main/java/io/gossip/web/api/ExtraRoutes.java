package io.gossip.web.api;

import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Routes that {@code gossip demo} adds to its dashboard. No option enables them: only code in the
 * same Vert.x instance can register any.
 */
@NullMarked
public interface ExtraRoutes extends Shareable {
  /**
   * Adds the routes, behind the checks of all requests and before the page's files.
   *
   * @param asAction gives a route the guards and the audit log of an operator's action
   * @param peerReplaced makes the dashboard read its peer anew; may be called from any thread
   * @param ownerToken the token of this dashboard
   */
  void mount(
      Router router, UnaryOperator<Route> asAction, Runnable peerReplaced, String ownerToken);

  /** Applies to the dashboards that are deployed in this instance afterwards. */
  default void register(Vertx vertx) {
    registry(vertx).put("", this);
  }

  static Optional<ExtraRoutes> of(Vertx vertx) {
    return Optional.ofNullable(registry(vertx).get(""));
  }

  private static LocalMap<String, ExtraRoutes> registry(Vertx vertx) {
    return vertx.sharedData().getLocalMap(ExtraRoutes.class.getName());
  }
}

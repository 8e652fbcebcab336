package examples;

import io.gossip.app.Gossip;
import io.gossip.web.DashboardRole;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.AuthenticationHandler;
import java.util.Map;

/** Opens the dashboard to some users of an application. */
public final class DashboardLogin {
  private DashboardLogin() {}

  public static Future<?> mount(Vertx vertx, Router router, AuthenticationHandler login) {
    // tag::mount[]
    var roles = Map.of("admin", DashboardRole.ADMIN, "support", DashboardRole.READER);
    router.route("/gossip/*").handler(login); // any AuthenticationHandler
    return Gossip.start(vertx)
        .compose(gossip -> gossip.mount(router, "/gossip", user -> roles.get(user.subject())));
    // end::mount[]
  }
}

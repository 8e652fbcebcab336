package examples;

import io.gossip.app.Gossip;
import io.gossip.web.DashboardRole;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.properties.PropertyFileAuthentication;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BasicAuthHandler;

public class Storefront extends VerticleBase {
  private HttpServer server;

  @Override
  public Future<?> start() {
    String address = System.getenv().getOrDefault("HTTP_HOST", System.getenv("NODE_ADDRESS"));
    String host = config().getString("host", address);
    String loginFile = config().getString("logins", System.getenv("LOGINS"));
    LiveMembers members = new LiveMembers();
    Router router = Router.router(vertx);
    router.get("/members").handler(rc -> rc.end(members.names() + "\n"));
    // Use your application's own login here. Every member must accept it.
    var logins = PropertyFileAuthentication.create(vertx, loginFile);
    router.route("/gossip/*").handler(BasicAuthHandler.create(logins));
    router.errorHandler(401, rc -> rc.response().setStatusCode(401).end()); // logs no error
    server = vertx.createHttpServer().requestHandler(router);
    return server
        .listen(config().getInteger("port", 8080), host)
        .compose(listening -> Gossip.start(vertx)) // reads vertx-gossip.yaml
        .onSuccess(gossip -> gossip.client().follow(members))
        .compose(gossip -> gossip.mount(router, "/gossip", Storefront::role));
  }

  private static DashboardRole role(User user) {
    return "admin".equals(user.subject()) ? DashboardRole.ADMIN : null; // null denies access
  }

  /** The member is no longer ready. Serve requests until the load balancer has noticed. */
  @Override
  public Future<?> stop() {
    return vertx.timer(2_000).compose(noticed -> server.shutdown());
  }
}

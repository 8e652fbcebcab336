package examples;

import io.gossip.app.Gossip;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.auth.properties.PropertyFileAuthentication;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BasicAuthHandler;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.SessionHandler;
import java.time.Duration;

// tag::chat[]
public class Chat extends VerticleBase {
  private Gossip gossip;
  private Push push;
  private HttpServer server;

  @Override
  public Future<?> start() {
    return Gossip.start(vertx).compose(this::serve); // reads vertx-gossip.yaml
  }

  private Future<?> serve(Gossip started) {
    gossip = started;
    push = new Push(vertx, gossip.client());
    server = vertx.createHttpServer().requestHandler(router());
    Duration period = Duration.ofSeconds(config().getInteger("announceSeconds", 3_600));
    return gossip
        .schedule("announce", period, (due, _) -> push.toAll("It is " + due))
        .compose(_ -> server.listen(config().getInteger("port"), config().getString("host")));
  }

  private Router router() {
    SessionHandler sessions =
        gossip
            .sessionHandler()
            .setCookieHttpOnlyFlag(true)
            .setCookieSameSite(CookieSameSite.STRICT);
    var users = PropertyFileAuthentication.create(vertx, config().getString("users"));
    Router router = Router.router(vertx);
    router.errorHandler(401, rc -> reply(rc, 401)); // logs no error
    router.route().handler(sessions).handler(BodyHandler.create(false).setBodyLimit(10_000));
    router
        .post("/login")
        .handler(BasicAuthHandler.create(users))
        .handler(rc -> sessions.flush(rc).onComplete(_ -> rc.end(), rc::fail));
    router.route().handler(Chat::requireLogin);
    router.post("/logout").handler(rc -> rc.userContext().logout("/"));
    router.post("/messages").handler(this::post);
    router.get("/socket").handler(rc -> rc.request().toWebSocket().onSuccess(push::connected));
    return router;
  }

  private static void requireLogin(RoutingContext rc) {
    if (rc.user() == null) {
      reply(rc, 401);
    } else {
      rc.next();
    }
  }

  private void post(RoutingContext rc) {
    String user = rc.user().subject();
    String text = user + ": " + rc.body().asString();
    gossip
        .increment("messages:" + user, 60_000)
        .compose(count -> count <= 10 ? push.toAll(text).map(204) : Future.succeededFuture(429))
        .onComplete(status -> reply(rc, status), _ -> reply(rc, 503));
  }

  private static void reply(RoutingContext rc, int status) {
    rc.response().setStatusCode(status).end();
  }

  @Override
  public Future<?> stop() {
    return server.shutdown(Duration.ofSeconds(2)); // lets open requests finish
  }
}
// end::chat[]

package io.gossip.web;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.gossip.app.Gossip;
import io.gossip.node.GossipOptions;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.auth.PubSecKeyOptions;
import io.vertx.ext.auth.User;
import io.vertx.ext.auth.authentication.AuthenticationProvider;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.auth.jwt.JWTAuth;
import io.vertx.ext.auth.jwt.JWTAuthOptions;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.handler.BodyHandler;
import io.vertx.ext.web.handler.FormLoginHandler;
import io.vertx.ext.web.handler.JWTAuthHandler;
import io.vertx.ext.web.handler.RedirectAuthHandler;
import io.vertx.ext.web.handler.SessionHandler;
import java.util.Locale;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One member of an application with four instances. Its dashboard is at {@code /form} and {@code
 * /jwt} behind those logins, at {@code /unguarded} without an authentication handler, and at {@code
 * /token} without a role function. Users are named after their roles; {@code guest} has none, and
 * the role function throws for any other name.
 */
final class LoginApplication implements AutoCloseable {
  static final String PASSWORD = "secret";
  static final AuthenticationProvider PASSWORDS =
      credentials ->
          credentials instanceof UsernamePasswordCredentials given
                  && given.getPassword().equals(PASSWORD)
              ? Future.succeededFuture(User.fromName(given.getUsername()))
              : Future.failedFuture("wrong password");
  private static final String SHARED_SECRET = "a secret that all members of the test share";
  private static final String FORM =
      """
      <!doctype html><link rel="icon" href="data:,"><form method="post" action="/login">
      <input name="username"><input name="password"><button>Log in</button></form>
      """;

  final Vertx vertx = Vertx.vertx();
  final Site site;
  volatile Gossip gossip;
  volatile GossipDashboard dashboard;
  volatile boolean ready = true;
  private volatile int port;
  private final JWTAuth tokens =
      JWTAuth.create(
          vertx,
          new JWTAuthOptions()
              .addPubSecKey(new PubSecKeyOptions().setAlgorithm("HS256").setBuffer(SHARED_SECRET)));
  private final SessionHandler sessions = SessionHandler.create(new SharedSessionStore(vertx));

  /** A negative port is a free port that all instances share. */
  LoginApplication(GossipOptions member, @Nullable WebOptions web, int wantedPort)
      throws TimeoutException {
    Supplier<Deployable> instance =
        () ->
            context ->
                Gossip.start(vertx, null, member, web)
                    .compose(started -> listen(started, wantedPort));
    String id =
        vertx.deployVerticle(instance, new DeploymentOptions().setInstances(4)).await(60, SECONDS);
    site = new Site(vertx, id, port, new HttpClientOptions());
  }

  private Future<?> listen(Gossip started, int wantedPort) {
    gossip = started;
    Router router = Router.router(vertx);
    router.get("/ready").handler(rc -> rc.response().setStatusCode(ready ? 200 : 503).end());
    addLogins(router);
    return started
        .mount(router, "/form", LoginApplication::roleOf)
        .compose(mounted -> started.mount(router, "/jwt", LoginApplication::roleOf))
        .compose(mounted -> started.mount(router, "/unguarded", user -> DashboardRole.ADMIN))
        .onSuccess(mounted -> dashboard = mounted)
        .compose(
            mounted -> started.mount(router, "/token").otherwiseEmpty()) // Some options forbid it.
        .compose(
            mounted ->
                vertx.createHttpServer().requestHandler(router).listen(wantedPort, "127.0.0.1"))
        .onSuccess(server -> port = server.actualPort());
  }

  private void addLogins(Router router) {
    router.routeWithRegex("/(login|form|token).*").handler(sessions);
    router
        .get("/login")
        .handler(rc -> rc.response().putHeader("content-type", "text/html").end(FORM));
    router
        .post("/login")
        .handler(BodyHandler.create(false))
        .handler(FormLoginHandler.create(PASSWORDS));
    router.route("/form/*").handler(RedirectAuthHandler.create(PASSWORDS, "/login"));
    router.route("/jwt/*").handler(JWTAuthHandler.create(tokens));
    router.errorHandler(401, rc -> rc.response().setStatusCode(401).end());
  }

  private static @Nullable DashboardRole roleOf(User user) {
    String name = user.subject();
    return name.equals("guest") ? null : DashboardRole.valueOf(name.toUpperCase(Locale.ROOT));
  }

  int port() {
    return port;
  }

  /** An {@code Authorization} header that every member accepts. */
  String bearer(String user) {
    return "Bearer " + tokens.generateToken(JsonObject.of("sub", user));
  }

  /** Submits the form, and returns a {@code Cookie} header that every member accepts. */
  String cookie(String user) throws Exception {
    String form = "username=" + user + "&password=" + PASSWORD;
    return site.post("/login", form, "content-type", "application/x-www-form-urlencoded")
        .headers()
        .get("set-cookie")
        .replaceFirst(";.*", "");
  }

  @Override
  public void close() throws TimeoutException {
    vertx.close().await(60, SECONDS);
  }
}

package io.gossip.web;

import io.gossip.config.input.OptionRule;
import io.gossip.isolation.JsonFormat;
import io.gossip.web.auth.Role;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import io.vertx.ext.auth.User;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard and HTTP API, served under a path of an application's own {@link Router}. It has
 * the routes and access rules of {@link WebVerticle} but opens no port. Thread-safe.
 *
 * <p>Every client of the application can reach it, so only its health checks and static files are
 * public, even if {@code reading} is {@code open}. The rest requires the {@link #ownerToken owner
 * token} or a login, unless you {@linkplain #mount(Router, String, Function) use the application's
 * login}. The options {@code host} and {@code port} are ignored, and TLS is configured on the
 * application's server.
 */
public final class GossipDashboard {
  private static final String SHARED = "gossip.web.dashboards";
  private static final Pattern PATH = Pattern.compile("(/[\\w~-][\\w.~-]*)+/?");
  private static final int FOUND = 302;

  private record Shared(CompletableFuture<GossipDashboard> dashboard) implements Shareable {}

  private final Vertx vertx;
  private final MountVerticle verticle;
  private @Nullable Future<Void> closed;

  private GossipDashboard(Vertx vertx, MountVerticle verticle) {
    this.vertx = vertx;
    this.verticle = verticle;
  }

  /**
   * Creates a dashboard. One that a verticle creates is closed when that verticle is undeployed.
   * Instances of one deployment that pass equal options receive the same dashboard, so they share
   * sessions and rate limits.
   *
   * @return a future that completes on the caller's context; it fails if the options are invalid or
   *     the users file cannot be read
   */
  public static Future<GossipDashboard> create(Vertx vertx, WebOptions options) {
    Context caller = vertx.getOrCreateContext();
    String scope =
        Objects.requireNonNullElseGet(caller.deploymentID(), () -> UUID.randomUUID().toString());
    String key = scope + JsonFormat.text(options.toJson());
    LocalMap<String, Shared> dashboards = vertx.sharedData().getLocalMap(SHARED);
    CompletableFuture<GossipDashboard> created = new CompletableFuture<>();
    Shared existing = dashboards.putIfAbsent(key, new Shared(created));
    if (existing != null) {
      return Future.fromCompletionStage(existing.dashboard(), caller);
    }
    MountVerticle verticle =
        new MountVerticle(new WebOptions(options), () -> dashboards.remove(key));
    vertx
        .deployVerticle(verticle)
        .onComplete(
            id -> created.complete(new GossipDashboard(vertx, verticle)),
            failure -> {
              dashboards.remove(key);
              created.completeExceptionally(failure);
            });
    return Future.fromCompletionStage(created, caller);
  }

  /**
   * Adds a route that answers every request under the path. Handlers that were added to the router
   * earlier run first. A dashboard can be mounted in several routers.
   *
   * @param path a literal path such as {@code /gossip}
   * @throws IllegalArgumentException if the path is the root or contains a wildcard or parameter
   */
  public GossipDashboard mount(Router router, String path) {
    return addRoute(router, path, null);
  }

  /**
   * Like {@link #mount(Router, String)}, for the users that an earlier handler of the application
   * has authenticated. This mount accepts neither tokens nor the logins of a users file, and gives
   * no access to other mounts. Only its static files and health checks need no role.
   *
   * <p>An event stream ends within 60 seconds, so that the client must pass the login again. The
   * options {@code allowedHosts} and {@code actions: off} still apply.
   *
   * @param roles returns the role of {@link RoutingContext#user()}, or {@code null} to deny access,
   *     as an exception also does. It runs on the context of each request, and must not block
   */
  public GossipDashboard mount(
      Router router, String path, Function<User, @Nullable DashboardRole> roles) {
    Objects.requireNonNull(roles, "roles must not be null");
    return addRoute(
        router,
        path,
        user -> Optional.ofNullable(roles.apply(user)).map(DashboardRole::permissions));
  }

  private GossipDashboard addRoute(
      Router router, String path, @Nullable Function<User, Optional<Role>> roles) {
    if (!PATH.matcher(path).matches()) {
      throw OptionRule.broken("path", "be a literal sub-path such as /gossip", path);
    }
    String prefix = withoutTrailingSlash(path);
    router.route(prefix + "/*").handler(rc -> handle(rc, prefix, roles));
    return this;
  }

  /**
   * The secret that permits reading and, if {@code actions} is {@code token}, all actions; empty
   * once the dashboard is closed. Send it as a bearer token, or append {@code #token=TOKEN} to the
   * dashboard's URL.
   */
  public Optional<String> ownerToken() {
    return verticle.ownerToken();
  }

  /**
   * Whether the dashboard has been neither closed nor undeployed.
   *
   * @hidden
   */
  @SuppressWarnings("InvalidBlockTag") // Javadoc allows @hidden on methods.
  public boolean running() {
    return verticle.running();
  }

  /**
   * Ends all event streams and sessions. Later requests pass to the application's next route.
   * Closing a closed dashboard has no effect.
   */
  public synchronized Future<Void> close() {
    if (closed == null) {
      closed =
          verticle.running() ? vertx.undeploy(verticle.deploymentID()) : Future.succeededFuture();
    }
    return closed;
  }

  private void handle(
      RoutingContext rc, String prefix, @Nullable Function<User, Optional<Role>> roles) {
    String base = withoutTrailingSlash(Objects.requireNonNullElse(rc.mountPoint(), "")) + prefix;
    String path = rc.normalizedPath();
    String query = rc.request().query() == null ? "" : "?" + rc.request().query();
    if (!verticle.running() || !(path + "/").startsWith(base + "/")) {
      rc.next();
    } else if (path.equals(base)) {
      // The page uses relative URLs. So does the redirect, because a proxy may add a prefix.
      String location = prefix.substring(prefix.lastIndexOf('/') + 1) + "/" + query;
      rc.response().setStatusCode(FOUND).putHeader("location", location).end();
    } else {
      verticle.serve(rc, path.substring(base.length()) + query, roles);
    }
  }

  private static String withoutTrailingSlash(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }
}

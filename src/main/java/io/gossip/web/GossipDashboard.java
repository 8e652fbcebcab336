package io.gossip.web;

import io.gossip.bus.OptionRule;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The dashboard and HTTP API, served under a path of an application's own {@link Router}. It has
 * the routes and access rules of {@link WebVerticle} but opens no port. Thread-safe.
 *
 * <p>Set {@link WebOptions#setActions actions} to {@code token}, so that all data and actions
 * except health checks require the {@link #ownerToken owner token} or a login. The default trusts
 * local clients and logs a warning, because a proxy can make every client appear local.
 *
 * <p>With the default {@link WebOptions#setHost host}, clients that are recognizably remote are
 * rejected, wherever the application listens. Set it to {@code 0.0.0.0} to serve other clients too.
 * The {@code port} option is ignored, and TLS is configured on the application's server.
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
    MountVerticle verticle = new MountVerticle(options, () -> dashboards.remove(key));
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
    if (!PATH.matcher(path).matches()) {
      throw OptionRule.broken("path", "be a literal sub-path such as /gossip", path);
    }
    String prefix = withoutTrailingSlash(path);
    router.route(prefix + "/*").handler(rc -> handle(rc, prefix));
    return this;
  }

  /**
   * The secret that grants full access; empty unless {@code actions} is {@code token} or {@code
   * loopback}. Send it as a bearer token, or append {@code #token=TOKEN} to the dashboard's URL.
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

  private void handle(RoutingContext rc, String prefix) {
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
      verticle.serve(rc, path.substring(base.length()) + query);
    }
  }

  private static String withoutTrailingSlash(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }
}

package io.gossip.composition;

import io.gossip.isolation.Contexts;
import io.gossip.node.GossipVerticle;
import io.gossip.storage.StorageOptions;
import io.gossip.storage.StorageVerticle;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Deploys the store, the peer and the dashboard of one member in this order, and undeploys them in
 * reverse, even if Vert.x closes. The peer reads its name from the store, and the store must record
 * its leave. Each part is optional. Add the parts and start once, outside any verticle.
 */
public final class Composition {
  /** One verticle that never stops must not prevent the leave or the store's last write. */
  private static final long MAX_WAIT_MILLIS = 10_000;

  private final Vertx vertx;
  private final String address;
  private final List<Context> contexts = new CopyOnWriteArrayList<>();
  private final Promise<Void> partStopping = Promise.promise();
  private @Nullable StorageVerticle store;
  private @Nullable Deployable peer;
  private long extraPeerMillis;
  private @Nullable WebVerticle dashboard;
  private boolean dashboardFirst;
  private Supplier<Future<?>> users = Future::succeededFuture;
  private volatile Future<Void> started = Future.succeededFuture();

  /** All parts use the peer's event bus address, whatever their own options say. */
  public Composition(Vertx vertx, String address) {
    this.vertx = vertx;
    this.address = address;
  }

  public Composition store(@Nullable StorageOptions options) {
    store =
        options == null
            ? null
            : new StorageVerticle(new StorageOptions(options).setAddress(address));
    return this;
  }

  public Composition peer(Deployable verticle) {
    return peer(verticle, 0);
  }

  /** Sets a verticle that runs the peer, and that takes up to this much longer to stop. */
  public Composition peer(Deployable verticle, long extraStopMillis) {
    peer = verticle;
    extraPeerMillis = extraStopMillis;
    return this;
  }

  public Composition dashboard(@Nullable WebOptions options) {
    dashboard =
        options == null ? null : new WebVerticle(new WebOptions(options).setAddress(address));
    return this;
  }

  /**
   * Starts the dashboard together with the store. A process that has no other HTTP server must
   * answer its liveness check while a slow store opens.
   */
  public Composition dashboardFirst() {
    dashboardFirst = true;
    return this;
  }

  /** Makes a closing Vert.x wait for the users of the member. The caller limits that wait. */
  public Composition closeAfter(Supplier<Future<?>> usersEnded) {
    users = usersEnded;
    return this;
  }

  /**
   * Completes on any thread once the application's current verticles have ended. The verticles of
   * members do not count, because they wait for each other and for the application.
   */
  public static Future<?> applicationEnded(Vertx vertx) {
    List<Context> verticles = Contexts.ofVerticles(vertx, verticle -> !ofMember(verticle));
    return Future.join(verticles.stream().map(Contexts::undeployed).toList());
  }

  private static boolean ofMember(Deployable verticle) {
    return verticle instanceof Part
        || verticle instanceof GossipVerticle
        || verticle instanceof StorageVerticle;
  }

  public Optional<WebVerticle> webVerticle() {
    return Optional.ofNullable(dashboard);
  }

  /** If a part fails to start, the result fails once the other parts have stopped. */
  public Future<Void> start() {
    started =
        Future.join(deploy(store), deploy(dashboardFirst ? dashboard : null))
            .compose(previous -> deploy(peer))
            .compose(previous -> deploy(dashboardFirst ? null : dashboard))
            .recover(cause -> undeployAll().transform(ended -> Future.failedFuture(cause)));
    return started;
  }

  /** Completes on any thread when the first part begins to stop, whoever has undeployed it. */
  public Future<Void> partStopping() {
    return partStopping.future();
  }

  /** Waits for a start in progress, and then stops all parts. May be called again. */
  public Future<Void> stop() {
    return started.transform(ended -> undeployAll());
  }

  /** Stops only the store, as a crash would. Stopping the peer would wait for its services. */
  public Future<Void> closeStore() {
    return store == null ? Future.succeededFuture() : vertx.undeploy(store.deploymentID());
  }

  private Future<Void> deploy(@Nullable Deployable verticle) {
    return verticle == null
        ? Future.succeededFuture()
        : vertx.deployVerticle(new Part(verticle)).mapEmpty();
  }

  private Future<Void> undeployAll() {
    Future<Void> ended = Future.succeededFuture();
    for (int i = contexts.size() - 1; i >= 0; i--) {
      Context part = contexts.get(i);
      ended = ended.transform(previous -> undeploy(part));
    }
    return ended.otherwiseEmpty();
  }

  private Future<Void> undeploy(Context part) {
    if (Contexts.closing(vertx)) {
      // A closing Vert.x undeploys each part itself, and logs an error if it is not the first to.
      return Future.succeededFuture();
    }
    // Vert.x refuses to undeploy a part that is already stopping, but it still holds its resources.
    return Contexts.ended(part)
        ? Contexts.undeployed(part)
        : vertx.undeploy(part.deploymentID()).recover(refused -> Contexts.undeployed(part));
  }

  /** A closing Vert.x stops all its verticles at once, so each part waits for the later ones. */
  private final class Part implements Deployable {
    private final Deployable verticle;

    Part(Deployable verticle) {
      this.verticle = verticle;
    }

    @Override
    public Future<?> deploy(Context context) throws Exception {
      if (Contexts.closing(vertx)) {
        // Vert.x may already have listed the verticles that it will stop.
        throw new IllegalStateException("Vert.x was closed while the member started");
      }
      contexts.add(context);
      return Contexts.unlessEnded(context, verticle.deploy(context));
    }

    @Override
    public Future<?> undeploy(Context context) {
      partStopping.tryComplete();
      return Contexts.closing(vertx)
          ? Contexts.after(context, users.get())
              .compose(_ -> laterPartsEnded(context))
              .transform(ended -> stopVerticle(context))
          : stopVerticle(context);
    }

    private Future<Void> laterPartsEnded(Context context) {
      List<Future<Void>> later =
          contexts.stream().skip(contexts.indexOf(context) + 1L).map(Contexts::undeployed).toList();
      return Contexts.after(context, Future.join(later))
          .timeout(MAX_WAIT_MILLIS + extraPeerMillis, TimeUnit.MILLISECONDS);
    }

    private Future<?> stopVerticle(Context context) {
      try {
        return verticle.undeploy(context);
      } catch (Exception e) {
        return Future.failedFuture(e);
      }
    }
  }
}

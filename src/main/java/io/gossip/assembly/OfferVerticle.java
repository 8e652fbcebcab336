package io.gossip.assembly;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Ties an offer to the calling verticle. It is deployed as its child, so the offer ends before that
 * verticle stops. Thread-safe.
 */
@NullMarked
public final class OfferVerticle implements Deployable {
  private final Vertx vertx;
  private final Supplier<LocalOffer> open;
  private volatile @Nullable LocalOffer offer;
  private volatile String id = "";

  private OfferVerticle(Vertx vertx, Supplier<LocalOffer> open) {
    this.vertx = vertx;
    this.open = open;
  }

  public static Future<OfferVerticle> open(Vertx vertx, Supplier<LocalOffer> offer) {
    OfferVerticle verticle = new OfferVerticle(vertx, offer);
    return vertx.deployVerticle(verticle).map(verticle);
  }

  public LocalOffer offer() {
    return Objects.requireNonNull(offer);
  }

  @Override
  public Future<?> deploy(Context context) {
    id = context.deploymentID();
    offer = open.get();
    return Future.succeededFuture();
  }

  @Override
  public Future<?> undeploy(Context context) {
    return offer().end();
  }

  public Future<Void> close() {
    return offer().closing() ? offer().end() : vertx.undeploy(id).transform(_ -> offer().end());
  }
}

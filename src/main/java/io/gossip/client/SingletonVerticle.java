package io.gossip.client;

import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.isolation.Contexts;
import io.gossip.services.singleton.Candidate;
import io.gossip.services.singleton.Grant;
import io.gossip.services.singleton.Marker;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Deploys the instances of a singleton for its {@link Candidate}. */
@NullMarked
final class SingletonVerticle implements Candidate.Service {
  private final Context context;
  private final BusRequests requests;
  private final String name;
  private final SingletonOptions options;
  private final Function<Mandate, ? extends Deployable> verticle;
  private @Nullable SingletonInstance instance;

  SingletonVerticle(
      Context context,
      BusRequests requests,
      String name,
      SingletonOptions options,
      Function<Mandate, ? extends Deployable> verticle) {
    this.context = context;
    this.requests = requests;
    this.name = name;
    this.options = options;
    this.verticle = verticle;
  }

  @Override
  public void start(Grant grant, Consumer<String> started, Consumer<Optional<Throwable>> ended) {
    SingletonInstance next = new SingletonInstance(context, requests, name, options);
    instance = next;
    Future<String> deployed =
        next.start(() -> verticle.apply(Leadership.mandate(Marker.PREFIX + name, grant)));
    deployed.onSuccess(started::accept);
    next.ended().onComplete(done -> ended.accept(Optional.ofNullable(deployed.cause())));
  }

  @Override
  public void stop() {
    if (instance != null) {
      instance.stop();
    }
  }

  @Override
  public void skipDrain() {
    if (instance != null) {
      instance.drain().skip();
    }
  }

  /** Completes when the drain that the candidate has been asked for is over. Thread-safe. */
  Future<Void> drained() {
    return Contexts.after(context, Future.succeededFuture())
        .compose(
            asked -> instance == null ? Future.succeededFuture() : instance.drain().finished());
  }

  @Override
  public boolean stopping() {
    return instance != null && instance.stopping();
  }
}

package io.gossip.client;

import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.services.singleton.CandidateOffer;
import io.gossip.services.singleton.Grant;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Deploys the instances of a singleton on the context of its candidate. */
@NullMarked
final class SingletonVerticle implements CandidateOffer.Service {
  private final BusRequests requests;
  private final String name;
  private final SingletonOptions options;
  private final Function<Grant, Deployable> verticle;
  private @Nullable SingletonInstance instance;

  SingletonVerticle(
      BusRequests requests,
      String name,
      SingletonOptions options,
      Function<Grant, Deployable> verticle) {
    this.requests = requests;
    this.name = name;
    this.options = options;
    this.verticle = verticle;
  }

  @Override
  public void start(Grant grant, Consumer<String> started, Consumer<Optional<Throwable>> ended) {
    SingletonInstance next = new SingletonInstance(Vertx.currentContext(), requests, name, options);
    instance = next;
    Future<String> deployed = next.start(() -> verticle.apply(grant));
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

  @Override
  public void drained(Runnable done) {
    (instance == null ? Future.succeededFuture() : instance.drain().finished())
        .onComplete(_ -> done.run());
  }

  @Override
  public boolean stopping() {
    return instance != null && instance.stopping();
  }
}

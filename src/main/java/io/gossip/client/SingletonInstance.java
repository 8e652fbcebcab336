package io.gossip.client;

import io.gossip.assembly.shutdown.BusRequests;
import io.gossip.isolation.Contexts;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One deployment of a singleton verticle, with a bounded start and stop. It is used on a context
 * outside any deployment, where its futures complete.
 */
@NullMarked
final class SingletonInstance {
  private static final Logger LOG = LoggerFactory.getLogger(SingletonDeployment.class);

  private final Context context;
  private final Vertx vertx;
  private final String name;
  private final SingletonOptions options;
  private final List<Context> verticles = new CopyOnWriteArrayList<>();
  private final Promise<String> started = Promise.promise();
  private final Promise<Void> ended = Promise.promise();
  private final SingletonDrain drain;
  private boolean stopping;
  private volatile boolean undeploying;

  SingletonInstance(Context context, BusRequests requests, String name, SingletonOptions options) {
    this.context = context;
    this.vertx = context.owner();
    this.name = name;
    this.options = options;
    this.drain = new SingletonDrain(context, requests, name, options, ended.future());
  }

  /** Deploys the verticle and returns the deployment's ID. After a failure, the instance ends. */
  Future<String> start(Supplier<? extends Deployable> verticle) {
    long limit = options.getStartTimeoutMillis();
    long timer = vertx.setTimer(limit, due -> end(late("start", "startTimeoutMillis", limit)));
    started.future().onComplete(result -> vertx.cancelTimer(timer));
    Supplier<Deployable> observed =
        () -> new Observed(Objects.requireNonNull(verticle.get(), "the verticle must not be null"));
    call(() -> vertx.deployVerticle(observed, options.getDeploymentOptions()))
        .onComplete(this::deployed, this::end);
    return started.future();
  }

  /** Succeeds when the instance has ended, for whatever reason. */
  Future<Void> ended() {
    return ended.future();
  }

  /** Whether the verticle is being undeployed. */
  boolean stopping() {
    return stopping;
  }

  SingletonDrain drain() {
    return drain;
  }

  /** Drains and undeploys the verticle, after its start if that is in progress. */
  void stop() {
    if (!stopping) {
      beginStop()
          .compose(drained -> started.future())
          .compose(id -> drain.run().map(id))
          .onSuccess(this::undeploy);
    }
  }

  /** The stop timeout begins after the drain, but includes a start that is still in progress. */
  private Future<Void> beginStop() {
    Future<Void> drained = started.future().succeeded() ? drain.run() : Future.succeededFuture();
    if (!stopping) {
      stopping = true;
      drained.onComplete(done -> limitStop());
    }
    return drained;
  }

  private void deployed(String id) {
    if (ended.future().isComplete()) {
      undeploy(id);
      return;
    }
    Future.join(verticles.stream().map(Contexts::undeployed).toList())
        .onComplete(closed -> context.runOnContext(now -> ended.tryComplete()));
    drain.deployed(id);
    started.complete(id);
  }

  private void undeploy(String id) {
    if (undeploying) {
      return;
    }
    // If the stop of a child fails, Vert.x leaves the parent deployed until it is asked again.
    vertx
        .undeploy(id)
        .onFailure(
            cause -> {
              if (!(cause instanceof IllegalStateException) || vertx.deploymentIDs().contains(id)) {
                LOG.warn("Cannot stop a child of singleton {}", name, cause);
                vertx.undeploy(id);
              }
            });
  }

  private void limitStop() {
    long limit = options.getStopTimeoutMillis();
    long timer =
        vertx.setTimer(
            limit,
            due -> {
              TimeoutException late = late("stop", "stopTimeoutMillis", limit);
              LOG.error("Abandoning singleton {}: {}", name, late.getMessage());
              end(late);
            });
    ended.future().onComplete(done -> vertx.cancelTimer(timer));
  }

  private static TimeoutException late(String step, String option, long millis) {
    return new TimeoutException(
        "the verticle did not %s within %s (%d ms)".formatted(step, option, millis));
  }

  private void end(Throwable cause) {
    verticles.forEach(Contexts::abandon);
    started.tryFail(cause);
    ended.tryComplete();
  }

  private static <T> Future<T> call(Callable<Future<T>> action) {
    try {
      return Objects.requireNonNull(action.call(), "the verticle must return a future");
    } catch (Throwable failure) {
      return Future.failedFuture(failure);
    }
  }

  /** Ends the verticle's start and stop with the instance, so that Vert.x never waits longer. */
  private final class Observed implements Deployable {
    private final Deployable verticle;

    Observed(Deployable verticle) {
      this.verticle = verticle;
    }

    @Override
    public Future<?> deploy(Context own) {
      verticles.add(own);
      Promise<Void> deployed = Promise.promise();
      ended.future().onComplete(done -> deployed.tryFail("singleton " + name + " was abandoned"));
      if (!deployed.future().isComplete()) {
        call(() -> verticle.deploy(own).mapEmpty())
            .onComplete(
                done -> {
                  if (!deployed.tryComplete()) {
                    // Vert.x does not stop a verticle whose deployment has failed.
                    stop(own);
                  }
                },
                deployed::tryFail);
      }
      return deployed.future();
    }

    @Override
    public Future<?> undeploy(Context own) {
      undeploying = true;
      Promise<Void> stopped = Promise.promise();
      ended.future().onComplete(done -> stopped.tryComplete());
      drained(own).compose(idle -> stop(own)).onComplete(done -> stopped.tryComplete());
      return stopped.future();
    }

    /** The verticle may have undeployed itself, in which case the drain has yet to begin. */
    private Future<Void> drained(Context own) {
      return ended.future().isComplete()
          ? Future.succeededFuture()
          : Contexts.after(
              own, Contexts.after(context, Future.succeededFuture()).compose(now -> beginStop()));
    }

    private Future<?> stop(Context own) {
      return call(() -> verticle.undeploy(own).mapEmpty())
          .onFailure(cause -> LOG.warn("Singleton {} failed while stopping", name, cause));
    }
  }
}

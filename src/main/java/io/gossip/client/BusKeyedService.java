package io.gossip.client;

import static io.gossip.client.BusGossipClient.given;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedBodies;
import io.gossip.client.KeyedException.Outcome;
import io.gossip.config.input.OptionRule;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.gossip.member.internal.Printable;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Settings;
import io.gossip.services.keyed.Task;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.tracing.TracingPolicy;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The part of a keyed service that runs on its callers' contexts. There is one for each Vert.x
 * instance, address prefix and name.
 */
@NullMarked
final class BusKeyedService implements KeyedService {
  /** Keeps deadlines from overflowing. */
  private static final long LONGEST_TIMEOUT_MILLIS = Long.MAX_VALUE / 4;

  private final Vertx vertx;
  private final String name;
  private final KeyedBodies bodies;
  private final KeyedRuntime runtime;

  BusKeyedService(Vertx vertx, String name, KeyedRuntime runtime) {
    this.vertx = vertx;
    this.name = name;
    this.bodies = new KeyedBodies(vertx.eventBus());
    this.runtime = runtime;
  }

  @Override
  public <S> Future<Registration> serve(
      KeyedOptions options,
      Function<ActiveKey, Future<S>> load,
      BiFunction<S, KeyedRequest, Future<?>> handle,
      BiFunction<ActiveKey, S, Future<?>> release) {
    given("load", load);
    given("handle", handle);
    given("release", release);
    return register(
        options,
        task -> load.apply(KeyedWorker.keyOf(task)),
        handle,
        (task, state) -> release.apply(KeyedWorker.keyOf(task), state));
  }

  @Override
  public <I extends KeyedInstance> Future<Registration> serve(
      KeyedOptions options, Function<KeyedContext, Future<I>> load) {
    given("load", load);
    return this.<I>register(
        options,
        task ->
            Objects.requireNonNull(
                    load.apply(new InstanceContext(runtime, task)),
                    "load must return a future, was null")
                .map(made -> Objects.requireNonNull(made, "load must give an instance, was null")),
        KeyedInstance::handle,
        (task, instance) -> instance.release(KeyedWorker.reasonOf(task.ending())));
  }

  private <S> Future<Registration> register(
      KeyedOptions options,
      Function<Task, Future<S>> load,
      BiFunction<S, KeyedRequest, Future<?>> handle,
      BiFunction<Task, S, Future<?>> release) {
    Settings settings = given("options", options).toSettings();
    Context caller = vertx.getOrCreateContext();
    KeyedWorker<S> worker =
        new KeyedWorker<>(name, Contexts.root(caller), bodies, load, handle, release);
    Serving serving = new Serving(runtime.newWorkerId());
    Future<?> tied =
        caller.deploymentID() == null ? Future.succeededFuture() : vertx.deployVerticle(serving);
    Promise<Registration> done = KeyedTracing.promise(caller);
    // Vert.x itself fails the future that a verticle returns if it is undeployed while it starts.
    tied.compose(deployed -> serving.begin(worker, settings))
        .onComplete(
            begun -> done.tryComplete(serving::close),
            cause -> serving.close().onComplete(closed -> done.tryFail(cause)));
    return done.future();
  }

  /**
   * One registration. It is a child of the calling verticle, because Vert.x stops children first:
   * the keys are released while that verticle's clients and pools are still open.
   */
  private final class Serving extends VerticleBase {
    private final int id;
    private final AtomicBoolean deployed = new AtomicBoolean();
    private boolean ended;

    Serving(int id) {
      this.id = id;
    }

    @Override
    public Future<?> start() {
      deployed.set(true);
      return Future.succeededFuture();
    }

    synchronized Future<Void> begin(KeyedWorker<?> worker, Settings settings) {
      return ended
          ? Future.failedFuture(KeyedRuntime.exceptionOf(KeyedMember.closedEarly(name)))
          : runtime.addWorker(id, worker, settings);
    }

    private synchronized Future<Void> end() {
      ended = true;
      return runtime.removeWorker(id);
    }

    @Override
    public Future<?> stop() {
      deployed.set(false);
      return end();
    }

    Future<Void> close() {
      Vertx owner = BusKeyedService.this.vertx;
      Promise<Void> done = KeyedTracing.promise(owner.getOrCreateContext());
      end()
          .compose(
              drained ->
                  deployed.getAndSet(false)
                      ? owner.undeploy(deploymentID())
                      : Future.<Void>succeededFuture())
          .onComplete(any -> done.tryComplete());
      return done.future();
    }
  }

  @Override
  public <T> Future<T> request(String key, @Nullable Object body, DeliveryOptions options) {
    given("key", key);
    given("options", options);
    Context caller = vertx.getOrCreateContext();
    MultiMap headers = MultiMap.caseInsensitiveMultiMap();
    if (options.getHeaders() != null) {
      headers.addAll(options.getHeaders());
    }
    TracingPolicy policy =
        Objects.requireNonNullElse(options.getTracingPolicy(), TracingPolicy.PROPAGATE);
    Consumer<@Nullable Throwable> endSpan = KeyedTracing.sending(caller, name, policy, headers);
    Promise<Result> result = KeyedTracing.promise(caller);
    try {
      checkKey(key);
      Bytes payload = bodies.encodeRequest(body, options.getCodecName(), headers);
      long timeout = Math.min(options.getSendTimeout(), LONGEST_TIMEOUT_MILLIS);
      runtime.request(key, payload, timeout, KeyedTracing.taskOf(caller), result::complete);
    } catch (RuntimeException e) {
      result.complete(KeyedWorker.failure(Result.Kind.NOT_RUN, e));
    }
    return result
        .future()
        .<T>compose(this::toResponse)
        .andThen((response, cause) -> endSpan.accept(cause));
  }

  private static void checkKey(String key) {
    Bytes bytes = Bytes.ofText(key);
    if (bytes.isEmpty() || bytes.length() > Settings.MAX_KEY_BYTES || !bytes.text().equals(key)) {
      throw OptionRule.broken(
          "key",
          "be valid Unicode of 1 to " + Settings.MAX_KEY_BYTES + " bytes",
          Printable.of(key));
    }
  }

  @SuppressWarnings("unchecked") // The caller states the type, as on the event bus.
  private <T> Future<T> toResponse(Result result) {
    return switch (result.kind()) {
      case SUCCEEDED -> {
        try {
          yield Future.succeededFuture((T) bodies.decode(result.payload()).body());
        } catch (RuntimeException e) {
          yield failure(
              Outcome.FAILED,
              FailureCode.INTERNAL.code(),
              "ran, but its response is unreadable: " + e);
        }
      }
      case FAILED -> failure(Outcome.FAILED, result.code(), "failed: " + result.payload().text());
      case NOT_RUN ->
          failure(Outcome.NOT_RUN, result.code(), "did not run: " + result.payload().text());
      case UNKNOWN ->
          failure(
              Outcome.UNKNOWN,
              result.code(),
              "may have run; its outcome is unknown: " + result.payload().text());
    };
  }

  private <T> Future<T> failure(Outcome outcome, int code, String text) {
    return Future.failedFuture(
        new KeyedException(outcome, code, "the request to service " + name + " " + text));
  }
}

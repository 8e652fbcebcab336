package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedBodies;
import io.gossip.keyed.Result;
import io.gossip.keyed.Task;
import io.gossip.member.Bytes;
import io.gossip.member.LimitExceeded;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs the functions of one {@code serve} call, and the codecs of their messages, on the context of
 * that call. Its futures complete on any thread.
 */
@NullMarked
record KeyedWorker<S>(
    String service,
    Context context,
    KeyedBodies bodies,
    Function<ActiveKey, Future<S>> loader,
    BiFunction<S, KeyedRequest, Future<?>> handler,
    BiFunction<ActiveKey, S, Future<?>> releaser) {

  Future<S> load(Task task) {
    Promise<S> done = Promise.promise();
    context.runOnContext(now -> call("load", () -> loader.apply(keyOf(task))).onComplete(done));
    return done.future();
  }

  Future<Void> release(Task task) {
    Promise<Void> done = Promise.promise();
    context.runOnContext(
        now ->
            call("release", () -> releaser.apply(keyOf(task), stateOf(task)))
                .<Void>mapEmpty()
                .onComplete(done));
    return done.future();
  }

  void handle(Task task, Bytes payload, Consumer<Result> done) {
    Context own = KeyedTracing.forRequest(context);
    own.runOnContext(
        now ->
            call("decode", () -> Future.succeededFuture(bodies.decode(payload)))
                .onComplete(
                    content -> run(own, task, content, done),
                    cause -> done.accept(undecodable(cause))));
  }

  private void run(Context own, Task task, KeyedBodies.Content content, Consumer<Result> done) {
    KeyedRequest request = new KeyedRequest(keyOf(task), content.body(), content.headers());
    Consumer<@Nullable Throwable> endSpan = KeyedTracing.receiving(own, service, content.headers());
    // The response may be part of the instance, so it is encoded before the next request runs.
    call("handle", () -> handler.apply(stateOf(task), request))
        .map(this::encode)
        .onComplete(
            (response, cause) -> {
              done.accept(
                  cause == null ? Result.success(response) : failure(Result.Kind.FAILED, cause));
              endSpan.accept(cause);
            });
  }

  private static Result undecodable(Throwable cause) {
    ReplyException failure = FailureCode.of(cause);
    return Result.failure(
        Result.Kind.NOT_RUN,
        failure.failureCode(),
        "the key's owner cannot decode it: " + failure.getMessage());
  }

  /** A response without a codec is not the sender's fault. */
  private Bytes encode(@Nullable Object response) {
    try {
      return bodies.encodeResponse(response);
    } catch (LimitExceeded e) {
      throw e;
    } catch (IllegalArgumentException e) {
      throw FailureCode.INTERNAL.failure(
          "the key's owner cannot encode the response: " + e.getMessage());
    }
  }

  /** Converts an exception to the result of a request, with the code of {@link FailureCode#of}. */
  static Result failure(Result.Kind kind, Throwable cause) {
    ReplyException failure = FailureCode.of(cause);
    return Result.failure(kind, failure.failureCode(), String.valueOf(failure.getMessage()));
  }

  private static ActiveKey keyOf(Task task) {
    return new ActiveKey(task.key(), task.token());
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // It is what this worker's loader has returned.
  private S stateOf(Task task) {
    return (S) task.state();
  }

  private static <T> Future<T> call(String name, Supplier<@Nullable Future<T>> function) {
    try {
      Future<T> result = function.get();
      return result != null
          ? result
          : Future.failedFuture(
              new IllegalStateException(name + " must return a future, was null"));
    } catch (Throwable e) {
      return Future.failedFuture(e);
    }
  }
}

package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedBodies;
import io.gossip.isolation.ContextScheduler;
import io.gossip.member.Bytes;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.services.keyed.Ending;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Task;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import java.util.function.BiConsumer;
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
    Function<Task, Future<S>> loader,
    BiFunction<S, KeyedRequest, Future<?>> handler,
    BiFunction<Task, S, Future<?>> releaser) {
  private static final String TOO_LATE = "it timed out while it waited for the verticle's thread";

  Future<?> load(Task task) {
    return run(task, "load", () -> loader.apply(task));
  }

  Future<?> release(Task task) {
    return run(task, "release", () -> releaser.apply(task, stateOf(task)));
  }

  Future<?> run(Task task, String name, Supplier<Future<?>> function) {
    Promise<Object> done = Promise.promise();
    task.queue();
    KeyedTracing.forTask(context, task)
        .runOnContext(
            turn -> {
              if (task.start(ContextScheduler.millis())) {
                call(name, function).onComplete(done::complete, done::fail);
              } else {
                done.fail(FailureCode.NO_ANSWER.failure(TOO_LATE));
              }
            });
    return done.future();
  }

  /** Runs a request, and passes on its result with the exception that it describes, if any. */
  void handle(Task task, Bytes payload, BiConsumer<Result, @Nullable Throwable> done) {
    Context own = KeyedTracing.forTask(context, task);
    task.queue();
    own.runOnContext(turn -> runRequest(own, task, payload, done));
  }

  private void runRequest(
      Context own, Task task, Bytes payload, BiConsumer<Result, @Nullable Throwable> done) {
    if (!task.start(ContextScheduler.millis())) {
      done.accept(
          Result.failure(Result.Kind.NOT_RUN, FailureCode.NO_ANSWER.code(), TOO_LATE), null);
      return;
    }
    KeyedBodies.Content content;
    try {
      content = bodies.decode(payload);
    } catch (Throwable e) {
      done.accept(undecodable(e), e);
      return;
    }
    KeyedRequest request = new KeyedRequest(keyOf(task), content.body(), content.headers());
    Consumer<@Nullable Throwable> endSpan = KeyedTracing.receiving(own, service, content.headers());
    // The response may be part of the instance, so it is encoded before the next request runs.
    call("handle", () -> handler.apply(stateOf(task), request))
        .map(this::encode)
        .onComplete(
            (response, cause) -> {
              done.accept(
                  cause == null ? Result.success(response) : failure(Result.Kind.FAILED, cause),
                  cause);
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

  static ReleaseReason reasonOf(Ending ending) {
    return switch (ending) {
      case IDLE -> ReleaseReason.IDLE;
      case MOVED -> ReleaseReason.MOVED;
      case SUPERSEDED -> ReleaseReason.SUPERSEDED;
      case ENDED, DISCARDED -> ReleaseReason.ENDED;
    };
  }

  static ActiveKey keyOf(Task task) {
    return new ActiveKey(task.key(), task.token());
  }

  @SuppressWarnings({"unchecked", "NullAway"}) // The state comes from this worker's loader.
  private S stateOf(Task task) {
    return (S) task.state();
  }

  private static Future<?> call(String name, Supplier<? extends @Nullable Future<?>> function) {
    try {
      Future<?> result = function.get();
      return result != null
          ? result
          : Future.failedFuture(
              new IllegalStateException(name + " must return a future, was null"));
    } catch (Throwable e) {
      return Future.failedFuture(e);
    }
  }
}

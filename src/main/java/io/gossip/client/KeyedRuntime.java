package io.gossip.client;

import io.gossip.assembly.LocalKeyed;
import io.gossip.assembly.LocalMember;
import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.isolation.ContextScheduler;
import io.gossip.member.Bytes;
import io.gossip.services.Failure;
import io.gossip.services.keyed.KeyedHost;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Settings;
import io.gossip.services.keyed.Task;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the {@link KeyedMember} of one service to the application's workers. It runs on the
 * service's thread, which outlasts the verticles that use it and runs none of their code. The
 * package-private methods are thread-safe.
 */
@NullMarked
final class KeyedRuntime implements KeyedHost {
  private static final Logger LOG = LoggerFactory.getLogger(KeyedService.class);
  private static final Settings SENDER = new KeyedOptions().setExclusive(false).toSettings();

  /** The services of a process often share a store, so a drain counts the progress of all. */
  private static final AtomicLong LAST_RELEASE = new AtomicLong(Long.MIN_VALUE);

  private final LocalKeyed local;
  private final KeyedService api;
  private final AtomicInteger lastWorkerId = new AtomicInteger();
  private final Map<Integer, KeyedWorker<?>> workers = new HashMap<>();

  private KeyedRuntime(Vertx vertx, String service, LocalKeyed local) {
    this.local = local;
    this.api = new BusKeyedService(vertx, service, this);
  }

  static KeyedService service(Vertx vertx, String prefix, String name) {
    LocalKeyed service =
        LocalMember.servicesIn(vertx, prefix)
            .running()
            .keyed(
                KeyedAnnouncement.checkService(name),
                SENDER,
                local -> new KeyedRuntime(vertx, name, local),
                (_, problem, cause) -> LOG.warn("Keyed service {}: {}", name, problem, cause));
    return ((KeyedRuntime) service.application()).api;
  }

  void request(
      String key, Bytes payload, long timeoutMillis, @Nullable Task caller, Consumer<Result> done) {
    local.run(() -> local.member().request(key, payload, timeoutMillis, caller, done));
  }

  void end(Task load, boolean release) {
    local.run(() -> local.member().end(load, release));
  }

  void setTimer(
      Task load, long id, long millis, boolean periodic, String code, Supplier<Future<?>> action) {
    KeyedMember.TimerAction onWorker =
        (task, done) -> report(workerOf(task).run(task, "a timer", action), done);
    local.run(() -> local.member().setTimer(load, id, millis, periodic, code, onWorker));
  }

  void cancelTimer(Task load, long id) {
    local.run(() -> local.member().cancelTimer(load, id));
  }

  private KeyedWorker<?> workerOf(Task task) {
    return Objects.requireNonNull(workers.get(task.worker()));
  }

  int newWorkerId() {
    return lastWorkerId.incrementAndGet();
  }

  /** Succeeds once this member serves, or is known to be unable to for now. */
  Future<Void> addWorker(int id, KeyedWorker<?> worker, Settings settings) {
    Promise<Void> done = Promise.promise();
    local.run(
        () -> {
          workers.put(id, worker);
          local.member().addWorker(id, settings, failure -> complete(done, failure));
        });
    return done.future();
  }

  /** Succeeds once the worker has no instances and, if it was the last, this member has drained. */
  Future<Void> removeWorker(int id) {
    Promise<Void> done = Promise.promise();
    Runnable removed =
        () -> {
          workers.remove(id);
          complete(done, null);
        };
    local.run(() -> local.member().removeWorker(id, removed));
    return done.future();
  }

  /** The caller may read the statistics next, so they must show the change. */
  private void complete(Promise<Void> done, @Nullable Failure failure) {
    local.updateStats();
    done.complete(null, failure == null ? null : exceptionOf(failure));
  }

  static ReplyException exceptionOf(Failure failure) {
    ReplyFailure type =
        failure.cause() instanceof ReplyException reply
            ? reply.failureType()
            : ReplyFailure.RECIPIENT_FAILURE;
    return new ReplyException(type, failure.code(), failure.message());
  }

  private static Failure failureOf(Throwable cause) {
    ReplyException failure = FailureCode.of(cause);
    return new Failure(
        failure.failureCode(),
        String.valueOf(failure.getMessage()),
        cause,
        HandlerCalls.deliberate(cause));
  }

  private <T> void whenDone(Future<T> future, Completable<T> input) {
    future.onComplete((result, cause) -> local.run(() -> input.complete(result, cause)));
  }

  private void report(Future<?> future, Consumer<@Nullable Failure> done) {
    whenDone(future, (any, cause) -> done.accept(cause == null ? null : failureOf(cause)));
  }

  private <T> void report(
      Future<T> future, Consumer<? super T> done, Consumer<? super Failure> failed) {
    whenDone(
        future,
        (result, cause) -> {
          if (cause == null) {
            done.accept(result);
          } else {
            failed.accept(failureOf(cause));
          }
        });
  }

  @Override
  public void load(Task task, Consumer<@Nullable Object> loaded, Consumer<Failure> failed) {
    report(workerOf(task).load(task), loaded, failed);
  }

  @Override
  public void handle(Task task, Bytes request, Consumer<Result> done) {
    workerOf(task)
        .handle(
            task,
            request,
            (result, cause) ->
                local.run(
                    () -> {
                      if (cause != null) {
                        local.member().handlerFailed(task, failureOf(cause));
                      }
                      done.accept(result);
                    }));
  }

  @Override
  public void release(Task task, Consumer<@Nullable Failure> done) {
    report(workerOf(task).release(task), done);
  }

  @Override
  public void noteRelease() {
    LAST_RELEASE.set(ContextScheduler.millis());
  }

  @Override
  public long lastRelease() {
    return LAST_RELEASE.get();
  }
}

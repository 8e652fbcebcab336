package io.gossip.stack;

import io.gossip.assembly.KeyedStats;
import io.gossip.assembly.LocalKeyed;
import io.gossip.bus.FailureCode;
import io.gossip.client.KeyedOptions;
import io.gossip.client.SimulatedOptions;
import io.gossip.member.Bytes;
import io.gossip.services.Failure;
import io.gossip.services.keyed.KeyedHost;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Settings;
import io.gossip.services.keyed.Task;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the verticles of the carts in a simulated process, in place of KeyedRuntime. */
final class KeyedLayer implements KeyedHost {
  private static final String SERVICE = "carts";

  /** The key whose loads and releases are logged, as in {@code -Dkey=cart-7}. */
  private static final String FOLLOWED = System.getProperty("key");

  final KeyedMember member;

  private final AppProcess process;
  private final Cluster cluster;
  private final LocalKeyed local;

  /** The verticles that serve the carts, oldest first. */
  private final Deque<Integer> workers = new ArrayDeque<>();

  private final Set<Integer> undeployed = new HashSet<>();
  private Future<?> replaced = Future.succeededFuture();
  private int lastWorker;
  private long lastRelease = Long.MIN_VALUE;

  KeyedLayer(AppProcess process) {
    this.process = process;
    this.cluster = process.cluster;
    Settings sender = SimulatedOptions.settings(new KeyedOptions().setExclusive(false));
    local =
        process.services.keyed(
            SERVICE,
            sender,
            _ -> this,
            (_, problem, _) -> cluster.journal.note(process + " warns: " + problem));
    member = local.member();
  }

  /** Deploys one verticle or two. */
  Future<Void> serve() {
    return cluster.noise.nextBoolean() ? deploy() : Future.join(deploy(), deploy()).mapEmpty();
  }

  /** Deploys another verticle, and then undeploys the oldest. */
  void redeploy() {
    int oldest = workers.remove();
    replaced = Future.join(replaced, deploy().compose(serving -> undeploy(oldest)));
  }

  private Future<Void> deploy() {
    int worker = ++lastWorker;
    workers.add(worker);
    KeyedOptions options =
        new KeyedOptions()
            .setExclusive(cluster.setup.exclusive())
            .setIdleMillis(cluster.setup.idleMillis())
            .setMaxActiveKeys(cluster.setup.maxActiveKeys());
    Promise<Void> done = Promise.promise();
    later(
        () ->
            member.addWorker(
                worker,
                SimulatedOptions.settings(options),
                failure -> {
                  if (failure != null && process.active()) {
                    cluster.journal.broken(Rule.NO_EXCEPTION, process + ": " + failure);
                  }
                  local.updateStats();
                  later(done::complete);
                }));
    return done.future();
  }

  /**
   * Sends a request.
   *
   * @param caller the task whose handler sends it; null if none does
   */
  void request(String key, Bytes payload, Task caller, Consumer<Result> done) {
    Consumer<Result> unlessClosed =
        result -> {
          if (!process.busClosed) {
            done.accept(result);
          }
        };
    later(() -> member.request(key, payload, Carts.TIMEOUT_MILLIS, caller, unlessClosed));
  }

  void setTimer(Task load, long millis, boolean periodic, Supplier<Future<?>> action) {
    KeyedMember.TimerAction run = (task, done) -> report(action.get(), done);
    later(() -> member.setTimer(load, 1, millis, periodic, action.getClass().getName(), run));
  }

  KeyedStats stats() {
    return local.stats();
  }

  /** Ends the instance of a task without a release. */
  void discard(Task task) {
    later(() -> member.end(task, false));
  }

  Future<?> undeploy() {
    return Future.join(replaced, Future.join(workers.stream().map(this::undeploy).toList()));
  }

  private Future<Void> undeploy(int worker) {
    Promise<Void> done = Promise.promise();
    Runnable removed =
        () -> {
          undeployed.add(worker);
          later(done::complete);
        };
    later(() -> member.removeWorker(worker, removed));
    return done.future();
  }

  private void checkWorker(Task task) {
    if (undeployed.contains(task.worker())) {
      cluster.journal.broken(
          Rule.ONE_AT_A_TIME, process + " runs " + task.key() + " on an undeployed verticle");
    }
  }

  private static Failure failureOf(Throwable cause) {
    ReplyException failure = FailureCode.of(cause);
    return new Failure(
        failure.failureCode(),
        String.valueOf(failure.getMessage()),
        cause,
        SimulatedOptions.deliberate(cause));
  }

  private void report(Future<?> step, Consumer<Failure> done) {
    report(step, any -> done.accept(null), done);
  }

  private <T> void report(Future<T> step, Consumer<? super T> done, Consumer<Failure> failed) {
    step.onComplete(
        result -> later(() -> done.accept(result)),
        cause -> later(() -> failed.accept(failureOf(cause))));
  }

  private void later(Runnable action) {
    local.run(action);
  }

  @Override
  public void load(Task task, Consumer<Object> loaded, Consumer<Failure> failed) {
    checkWorker(task);
    follow(task, "loads");
    report(cluster.carts.load(process, task), loaded, failed);
  }

  @Override
  public void handle(Task task, Bytes request, Consumer<Result> done) {
    checkWorker(task);
    report(
        cluster.carts.handle(task, request),
        handled -> done.accept(Result.success(request)),
        failure -> {
          member.handlerFailed(task, failure);
          done.accept(Result.failure(Result.Kind.FAILED, failure.code(), failure.message()));
        });
  }

  @Override
  public void release(Task task, Consumer<Failure> done) {
    checkWorker(task);
    follow(task, "releases (" + task.ending() + ")");
    report(cluster.carts.release(task), done);
  }

  private void follow(Task task, String event) {
    if (task.key().equals(FOLLOWED)) {
      cluster.journal.note(process + " " + event + " " + task.key() + ", token " + task.token());
    }
  }

  @Override
  public void noteRelease() {
    lastRelease = process.monotonicTime();
  }

  @Override
  public long lastRelease() {
    return lastRelease;
  }
}

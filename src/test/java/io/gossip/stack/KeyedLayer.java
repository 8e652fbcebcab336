package io.gossip.stack;

import io.gossip.assembly.KeyedStats;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.StateJson;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.bus.internal.KeyedRosters;
import io.gossip.client.KeyedOptions;
import io.gossip.client.SimulatedOptions;
import io.gossip.member.Bytes;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.node.runtime.NodeListener;
import io.gossip.services.Failure;
import io.gossip.services.SeedSearch;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.keyed.Announcement;
import io.gossip.services.keyed.KeyedHost;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Roster;
import io.gossip.services.keyed.Status;
import io.gossip.services.keyed.Task;
import io.gossip.services.keyed.Transfer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs the {@link KeyedMember} of the carts in a simulated process, in place of KeyedRuntime. */
final class KeyedLayer implements KeyedHost, NodeListener {
  private static final String SERVICE = "carts";
  private static final String KEY = KeyedAnnouncement.key(SERVICE);

  /** The key whose loads and releases are logged, as in {@code -Dkey=cart-7}. */
  private static final String FOLLOWED = System.getProperty("key");

  final KeyedMember member;

  private final AppProcess process;
  private final Cluster cluster;
  private final GossipLayer gossip;

  /** The verticles that serve the carts, oldest first. */
  private final Deque<Integer> workers = new ArrayDeque<>();

  private final Set<Integer> undeployed = new HashSet<>();
  private Future<?> replaced = Future.succeededFuture();
  private int lastWorker;
  private long lastRelease = Long.MIN_VALUE;

  KeyedLayer(AppProcess process) {
    this.process = process;
    this.cluster = process.cluster;
    this.gossip = process.gossip;
    member =
        new KeyedMember(
            SERVICE, SimulatedOptions.settings(new KeyedOptions().setExclusive(false)), this);
    member.start();
    gossip.afterEvents(
        () -> {
          member.members(gossip.members());
          member.announcements(announcements());
          gossip.listen(this);
          member.filled();
        });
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
    return KeyedStats.of(SERVICE, member);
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

  @Override
  public void changed(MemberEvent event) {
    member.changed(event);
  }

  @Override
  public void stateChanged(StateEntry entry) {
    if (entry.key().equals(KEY)) {
      member.announcement(entry.peer(), announcement(entry).orElse(null));
    }
  }

  private List<Announcement> announcements() {
    return gossip.entries().stream().flatMap(entry -> announcement(entry).stream()).toList();
  }

  private static Optional<Announcement> announcement(StateEntry entry) {
    return KeyedAnnouncement.of(entry)
        .map(found -> new Announcement(found.status(), found.exclusive(), found.activeKeys()));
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

  @Override
  public long now() {
    return process.monotonicTime();
  }

  @Override
  public long wallTime() {
    // It is compared only with the times of members, which the model leaves on the peer's clock.
    return gossip.now();
  }

  @Override
  public Runnable after(long millis, Runnable action) {
    return process.after(Math.max(1, millis), action);
  }

  @Override
  public void later(Runnable action) {
    process.run(action);
  }

  @Override
  public long newSession() {
    return cluster.noise.nextLong();
  }

  @Override
  public long connect() {
    return 1;
  }

  @Override
  public void checkPeer(Consumer<Failure> done) {
    later(() -> done.accept(gossip.peer().leaving() ? KeyedMember.NOT_RUNNING : null));
  }

  @Override
  public void call(
      String to,
      String via,
      Bytes payload,
      long timeoutMillis,
      Consumer<Bytes> response,
      Consumer<Transfer.Failure> failed) {
    Function<AppProcess, Future<Bytes>> endpoint =
        other ->
            other.keyed == null
                ? Network.notDelivered()
                : Future.succeededFuture(other.keyed.member.receive(process.name(), payload));
    Network network = cluster.network;
    (via == null
            ? network.call(process, to, timeoutMillis, endpoint)
            : network.call(
                process,
                via,
                timeoutMillis,
                relay -> network.call(relay, to, timeoutMillis, endpoint)))
        .onComplete(
            response::accept,
            cause ->
                failed.accept(
                    cause instanceof NotDeliveredException
                        ? Transfer.Failure.NOT_DELIVERED
                        : Transfer.Failure.UNKNOWN));
  }

  @Override
  public void announce(Announcement own, Consumer<Failure> done) {
    JsonObject value =
        new KeyedAnnouncement(SERVICE, own.status(), own.exclusive(), own.activeKeys()).toJson();
    report(gossip.set(KEY, StateJson.bytes(value)), done);
  }

  @Override
  public void withdraw(long timeoutMillis, Runnable done) {
    report(gossip.delete(KEY), any -> done.run());
  }

  @Override
  public SeedSearch seedSearch() {
    return process.seedSearch();
  }

  @Override
  public void catchUp(Consumer<Boolean> done) {
    process.catchUp().onSuccess(done::accept);
  }

  @Override
  public void awaitEverywhere(Consumer<Failure> done) {
    report(gossip.everywhere(GossipLayer.EVERYWHERE_MILLIS), done);
  }

  @Override
  public void listAnnouncements(Consumer<List<Announcement>> listed, Consumer<Failure> failed) {
    gossip.afterEvents(() -> listed.accept(announcements()));
  }

  @Override
  public void readRoster(long timeoutMillis, Consumer<Roster> stored, Consumer<Failure> failed) {
    report(roster(KeyedRosters.read(SERVICE), timeoutMillis), stored, failed);
  }

  @Override
  public void changeRoster(
      long token,
      List<Status> servers,
      long timeoutMillis,
      Consumer<Roster> stored,
      Consumer<Failure> failed) {
    report(roster(KeyedRosters.change(SERVICE, token, servers), timeoutMillis), stored, failed);
  }

  private Future<Roster> roster(JsonObject request, long timeoutMillis) {
    return process
        .within(timeoutMillis, process.node.relay.roster(request))
        .map(KeyedRosters::decode);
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
    lastRelease = now();
  }

  @Override
  public long lastRelease() {
    return lastRelease;
  }

  @Override
  public CallRecorder calls() {
    return process.monitoring.calls();
  }

  @Override
  public void warn(String problem, Throwable cause) {
    cluster.journal.note(process + " warns: " + problem);
  }
}

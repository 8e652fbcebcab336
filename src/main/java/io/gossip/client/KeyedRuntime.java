package io.gossip.client;

import io.gossip.bus.FailureCode;
import io.gossip.bus.LocalBus;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.internal.Contexts;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.bus.internal.KeyedRosters;
import io.gossip.bus.internal.KeyedStats;
import io.gossip.bus.internal.MemberCalls;
import io.gossip.bus.internal.PeerLifecycle;
import io.gossip.keyed.BatchCodec;
import io.gossip.keyed.KeyedEffects;
import io.gossip.keyed.KeyedEndpoint;
import io.gossip.keyed.Phase;
import io.gossip.keyed.Result;
import io.gossip.keyed.Settings;
import io.gossip.keyed.Status;
import io.gossip.keyed.Task;
import io.gossip.keyed.Transfer;
import io.gossip.member.Bytes;
import io.gossip.member.Printable;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the {@link KeyedEndpoint} of one service to the peer, the clock and the workers. It runs
 * on an event loop context of its own, which outlasts the verticles that use it and runs none of
 * their code. The package-private methods are thread-safe.
 */
@NullMarked
final class KeyedRuntime {
  private static final Logger LOG = LoggerFactory.getLogger(KeyedService.class);
  private static final SecureRandom SESSIONS = new SecureRandom();
  private static final long TRANSFER_MILLIS = 5_000;
  private static final long ROSTER_MILLIS = 3_000;
  private static final long JOIN_MILLIS = 5_000;
  private static final long RETRY_MILLIS = 1_000;
  private static final long REFRESH_MILLIS = 5_000;
  private static final long WARNING_PAUSE_MILLIS = 1_000;

  private record Waiter(BooleanSupplier condition, Runnable action) {}

  /** Work that needs the peer, and what to do if there is none. */
  private record Deferred(Consumer<KeyedEndpoint> action, Consumer<ReplyException> refusal) {}

  private final Vertx vertx;
  private final Context context;
  private final GossipClient client;
  private final String prefix;
  private final String service;
  private final KeyedMembership membership;
  private final AtomicInteger lastWorkerId = new AtomicInteger();

  /** The workers that can have instances, including removed ones that still release theirs. */
  private final Map<Integer, KeyedWorker<?>> workers = new HashMap<>();

  private final Set<Integer> activeWorkers = new LinkedHashSet<>();
  private final Map<Integer, Promise<Void>> starting = new HashMap<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private final List<Deferred> deferred = new ArrayList<>();
  private Settings settings = new KeyedOptions().toSettings();
  private Session session = new Session("");
  private @Nullable MemberCalls calls;
  private Runnable stopReceiving = () -> {};
  private boolean filled;
  private boolean checkingPeer;
  private boolean flushScheduled;
  private int drains;
  private int withdrawals;
  private long lastWarning = Long.MIN_VALUE;
  private int suppressedWarnings;
  private volatile KeyedStats stats;

  private KeyedRuntime(Vertx vertx, GossipClient client, String prefix, String service) {
    this.vertx = vertx;
    this.context = Contexts.detached(vertx);
    this.client = client;
    this.prefix = prefix;
    this.service = service;
    this.membership = new KeyedMembership(service, this::membersChanged);
    this.stats = KeyedStats.of(service, session.endpoint, settings);
  }

  static KeyedRuntime start(Vertx vertx, GossipClient client, String prefix, String service) {
    KeyedRuntime runtime = new KeyedRuntime(vertx, client, prefix, service);
    runtime.run(runtime::open);
    KeyedStats.register(vertx, prefix, service, () -> runtime.stats);
    PeerLifecycle.of(vertx, prefix).beforeLeave(runtime::drainUntil);
    Contexts.onClose(vertx, () -> runtime.drainUntil(Promise.promise().future()));
    return runtime;
  }

  private void open() {
    vertx.setPeriodic(KeyedEndpoint.TICK_MILLIS, due -> run(this::tick));
    client.onConflict(
        conflict -> {
          if (conflict.lost()) {
            membership.lost(notRunning());
          }
        });
    after(
        new GroupFeed(context, client, membership).filled(),
        (done, never) -> {
          filled = true;
          membersChanged();
        });
  }

  void request(String key, Bytes payload, long timeoutMillis, Consumer<Result> done) {
    run(
        () ->
            withPeer(
                endpoint -> endpoint.request(now(), key, payload, timeoutMillis, done),
                cause -> done.accept(KeyedWorker.failure(Result.Kind.NOT_RUN, cause))));
  }

  int newWorkerId() {
    return lastWorkerId.incrementAndGet();
  }

  /** Succeeds once this member serves, or is known to be unable to for now. */
  Future<Void> addWorker(int id, KeyedWorker<?> worker, Settings given) {
    Promise<Void> done = Promise.promise();
    run(
        () -> {
          starting.put(id, done);
          done.future().onComplete(any -> starting.remove(id));
          withPeer(endpoint -> activate(id, worker, given, done), done::tryFail);
        });
    return done.future();
  }

  private void activate(int id, KeyedWorker<?> worker, Settings given, Promise<Void> done) {
    if (!activeWorkers.isEmpty() && !given.equals(settings)) {
      done.tryFail(
          FailureCode.CONFLICT.failure(
              "options must be those with which this member already serves %s, %s, were %s"
                  .formatted(service, settings, given)));
    } else if (starting.containsKey(id)) {
      settings = given;
      workers.put(id, worker);
      activeWorkers.add(id);
      session.endpoint.addWorker(id, given);
      when(
          () ->
              !starting.containsKey(id)
                  || session.endpoint.status().phase() == Phase.SERVING
                  || suspended(),
          done::tryComplete);
    }
  }

  /** Succeeds once the worker has no instances and, if it was the last, this member has drained. */
  Future<Void> removeWorker(int id) {
    Promise<Void> done = Promise.promise();
    run(
        () -> {
          Promise<Void> unfinished = starting.get(id);
          if (unfinished != null) {
            unfinished.tryFail(closedEarly(service));
          }
          if (activeWorkers.remove(id)) {
            session.endpoint.removeWorker(now(), id);
            session.endpoint.flush(now());
          }
          when(
              () ->
                  !workers.containsKey(id)
                      || (withdrawals == 0 && session.endpoint.finished(now(), id)),
              () -> {
                workers.remove(id);
                done.complete();
              });
        });
    return done.future();
  }

  static ReplyException closedEarly(String service) {
    return FailureCode.NOT_STARTED.failure(
        "the verticle was undeployed before it could serve " + service);
  }

  /** Gives up all keys until the given future completes, and succeeds once they are handed over. */
  private Future<Void> drainUntil(Future<?> end) {
    Promise<Void> done = Promise.promise();
    run(
        () -> {
          drains++;
          when(() -> withdrawals == 0 && session.endpoint.drained(now()), done::complete);
          after(end, (any, cause) -> drains--);
        });
    return done.future();
  }

  private boolean suspended() {
    return drains > 0 || !ready() || !membership.mayServe();
  }

  private boolean ready() {
    return filled && calls != null && session.member.equals(membership.self());
  }

  private void withPeer(Consumer<KeyedEndpoint> action, Consumer<ReplyException> refusal) {
    if (ready() && deferred.isEmpty()) {
      action.accept(session.endpoint);
    } else if (deferred.size() >= Settings.MAX_REQUESTS) {
      refusal.accept(
          FailureCode.TOO_MANY.failure(Settings.MAX_REQUESTS + " requests wait for the peer"));
    } else {
      deferred.add(new Deferred(action, refusal));
      checkPeer();
    }
  }

  /** Fails the deferred work unless the peer is running, and so about to be reported. */
  private void checkPeer() {
    if (checkingPeer || deferred.isEmpty()) {
      return;
    }
    checkingPeer = true;
    int asked = deferred.size();
    after(
        client.self(),
        (self, cause) -> {
          checkingPeer = false;
          if (cause != null || !self.state().present() || MemberCalls.of(vertx, prefix) == null) {
            ReplyException refusal = cause == null ? notRunning() : FailureCode.of(cause);
            List<Deferred> refused = deferred.subList(0, Math.min(asked, deferred.size()));
            refused.forEach(each -> each.refusal.accept(refusal));
            refused.clear();
          }
        });
  }

  private static ReplyException notRunning() {
    return FailureCode.NOT_STARTED.failure("this peer has stopped or left the cluster");
  }

  private void membersChanged() {
    connect();
    String self = membership.self();
    // A peer that was redeployed under another name is another member.
    boolean renamed = self != null && !self.equals(session.member);
    boolean replace = renamed && session.endpoint.status().phase() == Phase.IDLE;
    if (self == null || renamed || calls == null) {
      session.endpoint.abort(String.valueOf(notRunning().getMessage()));
    }
    if (self != null && replace) {
      session = new Session(self);
      activeWorkers.forEach(id -> session.endpoint.addWorker(id, settings));
    }
    membership.applyTo(session.endpoint, now(), replace);
    if (ready()) {
      deferred.forEach(each -> each.action.accept(session.endpoint));
      deferred.clear();
    }
    scheduleFlush();
  }

  /** Follows a redeployment of the peer, and returns whether there was one. */
  private boolean connect() {
    MemberCalls current = MemberCalls.of(vertx, prefix);
    if (Objects.equals(current, calls)) {
      return false;
    }
    stopReceiving.run();
    calls = current;
    stopReceiving =
        current == null ? () -> {} : current.serve(KeyedAnnouncement.key(service), this::receive);
    return true;
  }

  private Future<Bytes> receive(String from, Bytes batch, long timeoutMillis) {
    Promise<Bytes> ack = Promise.promise();
    run(
        () -> {
          try {
            ack.complete(
                BatchCodec.encode(
                    session.endpoint.received(now(), from, BatchCodec.decodeBatch(batch))));
          } catch (RuntimeException e) {
            warn("cannot process a batch from " + Printable.of(from), e);
            ack.fail(e);
          }
        });
    return ack.future();
  }

  private void tick() {
    if (connect() || (membership.self() != null && !ready())) {
      membersChanged();
    }
    checkPeer();
    session.endpoint.tick(now());
    session.refresh();
    stats = KeyedStats.of(service, session.endpoint, settings);
  }

  /** Runs an input on this context. All inputs that are already queued share one flush. */
  private void run(Runnable input) {
    context.runOnContext(
        now -> {
          scheduleFlush();
          input.run();
        });
  }

  private <T> void after(Future<T> future, Completable<T> input) {
    future.onComplete((result, cause) -> run(() -> input.complete(result, cause)));
  }

  private void scheduleFlush() {
    if (!flushScheduled) {
      flushScheduled = true;
      context.runOnContext(now -> flush());
    }
  }

  private void flush() {
    flushScheduled = false;
    session.endpoint.suspend(suspended());
    session.endpoint.flush(now());
    if (!waiters.isEmpty()) {
      List<Waiter> due = waiters.stream().filter(each -> each.condition.getAsBoolean()).toList();
      if (!due.isEmpty()) {
        waiters.removeAll(due);
        stats = KeyedStats.of(service, session.endpoint, settings);
        due.forEach(each -> each.action.run());
      }
    }
  }

  private void when(BooleanSupplier condition, Runnable action) {
    waiters.add(new Waiter(condition, action));
  }

  private void warn(String problem, @Nullable Throwable cause) {
    if (lastWarning > now() - WARNING_PAUSE_MILLIS) {
      suppressedWarnings++;
      return;
    }
    String suppressed =
        suppressedWarnings == 0 ? "" : " (" + suppressedWarnings + " earlier warnings suppressed)";
    LOG.warn("Keyed service {}: {}{}", service, problem, suppressed, cause);
    lastWarning = now();
    suppressedWarnings = 0;
  }

  private static long now() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** An endpoint with its effects. */
  private final class Session implements KeyedEffects {
    final String member;
    final KeyedEndpoint endpoint;
    private int announcedKeys;
    private long refreshAt = Long.MAX_VALUE;
    private boolean announcementFailed;

    Session(String member) {
      this.member = member;
      this.endpoint = new KeyedEndpoint(member, SESSIONS.nextLong(), this);
    }

    @Override
    public void send(Transfer transfer) {
      Future<Bytes> response =
          calls == null
              ? Future.failedFuture(new NotDeliveredException(FailureCode.NOT_STARTED, "no peer"))
              : calls.call(
                  transfer.member(),
                  KeyedAnnouncement.key(service),
                  BatchCodec.encode(transfer.batch()),
                  TRANSFER_MILLIS);
      after(
          response.map(BatchCodec::decodeAck),
          (ack, cause) -> {
            if (cause == null) {
              endpoint.acknowledged(now(), transfer, ack);
            } else {
              endpoint.transferFailed(now(), transfer, failureOf(cause));
            }
          });
    }

    private static Transfer.Failure failureOf(Throwable cause) {
      if (cause instanceof NotDeliveredException failure) {
        return failure.failureCode() == FailureCode.CONFLICT.code()
            ? Transfer.Failure.UNSUPPORTED
            : Transfer.Failure.NOT_DELIVERED;
      }
      return Transfer.Failure.UNKNOWN;
    }

    @Override
    public void announce(Status status) {
      announcementFailed = false;
      refreshAt = now() + REFRESH_MILLIS;
      announcedKeys = endpoint.activeKeys();
      String key = KeyedAnnouncement.key(service);
      if (status.phase() == Phase.IDLE) {
        // A peer that has left has deleted the key itself.
        withdrawals++;
        after(
            client.state().delete(key).timeout(RETRY_MILLIS, TimeUnit.MILLISECONDS),
            (any, cause) -> withdrawals--);
        return;
      }
      JsonObject value =
          new KeyedAnnouncement(service, status, settings.exclusive(), announcedKeys).toJson();
      Future<Void> written = client.state().set(key, value).mapEmpty();
      after(
          status.phase() == Phase.JOINING ? written.compose(set -> exchange()) : written,
          (any, cause) -> {
            if (cause == null) {
              endpoint.announced(status);
            } else if (status.equals(endpoint.status()) && !suspended()) {
              announcementFailed = true;
              refreshAt = now() + RETRY_MILLIS;
              failStart("cannot announce this member in shared state", cause);
            }
          });
    }

    /**
     * Waits until the others have this member's announcement, and it has theirs. Members that do
     * not respond in time are treated as being behind a partition.
     */
    private Future<Void> exchange() {
      Promise<Void> joined = KeyedTracing.promise(context);
      PeerLifecycle.of(vertx, prefix).joined(JOIN_MILLIS).onComplete(any -> joined.complete());
      return joined
          .future()
          .compose(ready -> client.everywhere())
          .compose(missing -> client.state().list())
          .map(
              list -> {
                list.entries().forEach(membership::state);
                return null;
              });
    }

    /** Repeats a failed announcement, and updates the number of keys in the current one. */
    void refresh() {
      if (now() >= refreshAt && (announcementFailed || announcedKeys != endpoint.activeKeys())) {
        announce(endpoint.status());
      }
    }

    private void failStart(String problem, Throwable cause) {
      ReplyException failure = FailureCode.of(cause);
      if (starting.isEmpty()) {
        warn(problem + ": " + failure.getMessage());
      }
      String text = "cannot serve " + service + ": " + problem + ": " + failure.getMessage();
      for (Promise<Void> start : List.copyOf(starting.values())) {
        start.tryFail(new ReplyException(failure.failureType(), failure.failureCode(), text));
      }
    }

    @Override
    public void load(Task task) {
      after(
          workerOf(task).load(task),
          (state, cause) -> {
            if (cause == null) {
              endpoint.loaded(now(), task, state);
            } else {
              ReplyException failure = FailureCode.of(cause);
              endpoint.loadFailed(
                  task, failure.failureCode(), String.valueOf(failure.getMessage()));
            }
          });
    }

    @Override
    public void handle(Task task, Bytes request) {
      workerOf(task)
          .handle(task, request, result -> run(() -> endpoint.handled(now(), task, result)));
    }

    @Override
    public void release(Task task) {
      after(
          workerOf(task).release(task),
          (done, cause) -> {
            if (cause != null) {
              KeyedRuntime.this.warn("cannot release key " + Printable.of(task.key()), cause);
            }
            endpoint.released(now(), task, cause == null);
          });
    }

    private KeyedWorker<?> workerOf(Task task) {
      return Objects.requireNonNull(workers.get(task.worker()));
    }

    @Override
    public void readRoster() {
      askRoster(KeyedRosters.read(service));
    }

    @Override
    public void changeRoster(long token, List<Status> servers) {
      askRoster(KeyedRosters.change(service, token, servers));
    }

    private void askRoster(JsonObject request) {
      after(
          new LocalBus(vertx)
              .request(KeyedRosters.address(prefix), request, ROSTER_MILLIS)
              .map(KeyedRosters::decode),
          (roster, cause) -> {
            if (cause == null) {
              endpoint.roster(now(), roster);
            } else {
              endpoint.rosterFailed();
              rosterFailed(FailureCode.of(cause));
            }
          });
    }

    private void rosterFailed(ReplyException failure) {
      if (suspended() || activeWorkers.isEmpty()) {
        return;
      }
      String rule = "exclusive requires the shared data of GossipClusterManager";
      if (failure.failureCode() == FailureCode.NOT_STARTED.code()) {
        failStart(rule, FailureCode.CONFLICT.failure("it does not manage this Vert.x instance"));
      } else if (failure.failureCode() == FailureCode.CONFLICT.code()) {
        failStart(rule, failure);
      } else {
        warn("cannot confirm ownership in shared data: " + failure.getMessage());
      }
    }

    @Override
    public void warn(String problem) {
      KeyedRuntime.this.warn(problem, null);
    }
  }
}

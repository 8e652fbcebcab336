package io.gossip.testing;

import io.gossip.assembly.LocalJobs;
import io.gossip.assembly.LocalMember;
import io.gossip.assembly.ServiceData;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.integration.cluster.Agreement;
import io.gossip.isolation.ContextLoop;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.gossip.services.jobs.JobRecord;
import io.gossip.services.singleton.MandateService;
import io.gossip.services.singleton.Marker;
import io.gossip.shareddata.encoding.LengthLimit;
import io.gossip.shareddata.encoding.SummedCounter;
import io.gossip.shareddata.sessions.PendingSaves;
import io.gossip.shareddata.sessions.SessionHost;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The shared data of a fake cluster. Counters are local ones of Vert.x, under names that neither
 * the application nor another fake uses. Guarded by the fake peer's lock.
 */
@NullMarked
final class FakeData implements SessionHost.Source, Agreement, ServiceData.Source {
  private static final String CLOSED = "This node has left its cluster";

  private final String prefix = "io.gossip.testing/" + UUID.randomUUID() + "/";
  private final Object peerLock;
  private final Vertx vertx;
  private final FakeMembers members;
  private final FakeState state;
  private final FakeRaft raft;
  private final ServiceData services;
  private final FakeLocks locks;
  private final FakeClock clock;
  private final SessionHost sessions = new SessionHost.Alone(this, new PendingSaves());
  private final Map<String, Map<Bytes, FakeMap.Stored>> maps = new ConcurrentHashMap<>();

  /** Belongs to no verticle, because an undeployment would cancel the timers of TTLs and locks. */
  private final Context context;

  private volatile boolean electsLeaders;
  private boolean closed;

  FakeData(
      Object peerLock,
      Vertx vertx,
      LocalMember member,
      FakeMembers members,
      FakeState state,
      FakeRaft raft) {
    this.peerLock = peerLock;
    this.vertx = vertx;
    this.members = members;
    this.state = state;
    this.raft = raft;
    this.context = Contexts.detached(vertx);
    this.locks = new FakeLocks(this, vertx, raft::nextToken);
    this.clock = new FakeClock(context, () -> electsJobs(member));
    this.services = new ServiceData(new ContextLoop(context), this);
    services.open();
  }

  @Override
  public SessionHost sessions() {
    return sessions;
  }

  ServiceData services() {
    return services;
  }

  @Override
  public Agreement agreement() {
    return this;
  }

  /** Whether {@code GossipClient.leader} finds shared data. Singletons and jobs always do. */
  boolean electsLeaders() {
    return electsLeaders;
  }

  void electLeaders() {
    electsLeaders = true;
  }

  @Override
  public Future<Lock> lockWithin(String name, long timeoutMillis) {
    if (!name.startsWith(MandateService.LOCK_PREFIX)) {
      return lock(name, timeoutMillis);
    }
    return electsLeaders || name.startsWith(MandateService.LOCK_PREFIX + Marker.PREFIX)
        ? lock(name, timeoutMillis)
        : Future.failedFuture(new UnsupportedOperationException("consensus is not enabled"));
  }

  @Override
  public Future<OptionalLong> origin() {
    return Future.succeededFuture(OptionalLong.of(0));
  }

  /** Whether a lock is a mandate that this peer cannot have now. */
  boolean withheld(String lock) {
    if (!lock.startsWith(MandateService.LOCK_PREFIX)) {
      return false;
    }
    synchronized (peerLock) {
      return refusal() != null
          || state.all(lock.substring(MandateService.LOCK_PREFIX.length())).stream()
              .filter(entry -> !entry.peer().equals(FakeGossip.SELF) && members.live(entry.peer()))
              .anyMatch(entry -> SingletonMarker.of(entry).isPresent());
    }
  }

  /** Applies a change that may affect which mandates are {@link #withheld}. */
  void checkMandates() {
    run(locks::checkMandates);
  }

  private boolean electsJobs(LocalMember member) {
    String prefix = MandateService.LOCK_PREFIX + Marker.PREFIX + JobRecord.PREFIX;
    return LocalJobs.inactive(member).stream().anyMatch(job -> !withheld(prefix + job));
  }

  @Override
  public FakeClock clock() {
    return clock;
  }

  @Override
  public <K, V> Future<AsyncMap<K, V>> map(String name) {
    return LengthLimit.<K, V>map(
        name,
        () ->
            Future.succeededFuture(
                new FakeMap<>(this, name, maps.computeIfAbsent(name, _ -> new HashMap<>()))));
  }

  @Override
  public Future<Counter> counter(String name) {
    return LengthLimit.counter(
        name,
        () ->
            vertx
                .sharedData()
                .getLocalCounter(prefix + name)
                .map(counter -> new FakeCounter(this, counter)));
  }

  @Override
  public Future<Long> increment(String name, long ttlMillis) {
    return LengthLimit.name("counter name", name, () -> Agreement.super.increment(name, ttlMillis));
  }

  @Override
  public Future<Lock> lock(String name, long timeoutMillis) {
    return LengthLimit.name(
        "lock name", name, () -> call(() -> locks.acquire(name, timeoutMillis)));
  }

  /**
   * Runs an operation on the data's context, and completes on the caller's. Without a quorum, it
   * fails at once, so that a test does not wait for the real timeout.
   */
  <T> Future<T> call(Supplier<Future<T>> operation) {
    Future<T> result;
    synchronized (peerLock) {
      Exception refusal = refusal();
      result =
          refusal != null
              ? Future.failedFuture(refusal)
              : Contexts.after(context, Future.succeededFuture()).compose(turn -> operation.get());
    }
    return Contexts.after(vertx.getOrCreateContext(), result).compose(arrived -> result);
  }

  /** Runs an action on the data's context, after all earlier calls. */
  void run(Runnable action) {
    if (!Contexts.closing(vertx)) {
      context.runOnContext(turn -> action.run());
    }
  }

  private @Nullable Exception refusal() {
    if (closed || !members.self().state().present()) {
      return new IllegalStateException(CLOSED);
    }
    return raft.hasQuorum()
        ? null
        : new TimeoutException("Shared data call timed out: " + FakeRaft.NO_MAJORITY);
  }

  /** No lock can be granted without a quorum. Only leaders lose theirs before the recovery. */
  void quorumLost() {
    run(locks::timeOutWaiters);
    checkMandates();
  }

  /** Locks belong to one run of a member. The other members keep the maps and counters. */
  void endRun() {
    run(() -> locks.releaseAll(new IllegalStateException(CLOSED)));
  }

  void close() {
    closed = true;
    services.resignAll();
    endRun();
  }

  private record FakeCounter(FakeData data, Counter counter) implements SummedCounter {
    @Override
    public Future<Long> get() {
      return data.call(counter::get);
    }

    @Override
    public Future<Long> addAndGet(long value) {
      return data.call(() -> counter.addAndGet(value));
    }

    @Override
    public Future<Boolean> compareAndSet(long expected, long value) {
      return data.call(() -> counter.compareAndSet(expected, value));
    }
  }
}

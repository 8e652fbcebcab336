package io.gossip.integration.cluster;

import static io.gossip.Futures.within;

import io.gossip.integration.cluster.CallHistory.Call;
import io.gossip.integration.cluster.DataMembers.Member;
import io.gossip.integration.cluster.ModelOperation.Kind;
import io.gossip.integration.cluster.RecordingCaller.Role;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;

/**
 * Five members that use PostgreSQL. Two each have four writers, hold a lock throughout and offer a
 * singleton. The third writes with a short timeout, the fourth only reads, and the fifth is idle.
 */
final class FailoverLoad {
  static final long LEASE_MILLIS = 60_000;

  /** Shorter than the outage, so that some calls are reported as not applied. */
  private static final long SHORT_TIMEOUT_MILLIS = 1_000;

  private static final String SINGLETON = "singleton";

  enum Connections {
    OWN,
    POOL
  }

  final Map<String, FencedLock> heldLocks = new HashMap<>();
  final Queue<String> lostLocks = new ConcurrentLinkedQueue<>();
  private final PgConnectOptions database;
  private final Connections connections;
  private final CallHistory history;
  private final DataMembers members = new DataMembers();
  private final List<RecordingCaller> callers = new ArrayList<>();
  private Member idle;

  FailoverLoad(PgConnectOptions database, Connections connections, CallHistory history) {
    this.database = database;
    this.connections = connections;
    this.history = history;
  }

  void start() throws Exception {
    for (String name : List.of("a", "b")) {
      Member member = startMember(agreement -> agreement);
      String lock = "held-by-" + name;
      heldLocks.put(lock, (FencedLock) within(30, member.data().getLock(lock)));
      within(
          30,
          member.gossip().client().exclusiveSingleton(SINGLETON, token -> singleton(name, token)));
      for (int i = 1; i <= 4; i++) {
        callers.add(new RecordingCaller(name + i, Role.WRITER, member.data(), history));
      }
    }
    Member impatient = startMember(agreement -> agreement.timeoutMillis(SHORT_TIMEOUT_MILLIS));
    callers.add(new RecordingCaller("appender", Role.APPENDER, impatient.data(), history));
    Member reader = startMember(agreement -> agreement);
    callers.add(new RecordingCaller("reader", Role.READER, reader.data(), history));
    idle = startMember(agreement -> agreement);
    callers.forEach(RecordingCaller::start);
  }

  private Member startMember(UnaryOperator<PostgresAgreement> options) throws Exception {
    Vertx vertx = members.vertx();
    return members.start(
        vertx,
        members.managers.withoutRaft(),
        () -> options.apply(agreement(vertx).leaseMillis(LEASE_MILLIS).onLockLost(lostLocks::add)));
  }

  private PostgresAgreement agreement(Vertx vertx) {
    return switch (connections) {
      case OWN -> new PostgresAgreement(database);
      case POOL ->
          new PostgresAgreement(PgBuilder.pool().connectingTo(database).using(vertx).build());
    };
  }

  /** Each run enters the history as the holder of a lock, so an overlap is a violation. */
  private VerticleBase singleton(String member, long token) {
    return new VerticleBase() {
      @Override
      public Future<?> start() {
        history.succeeded(member, ModelOperation.lock(SINGLETON, token), history.now(), null);
        return Future.succeededFuture();
      }

      @Override
      public Future<?> stop() {
        history.succeeded(member, ModelOperation.release(SINGLETON, token), history.now(), null);
        return Future.succeededFuture();
      }
    };
  }

  /** Makes the first call of the member that has only connected, and returns its count. */
  long incrementOnIdleMember() throws Exception {
    return idle.increment();
  }

  void stop() throws Exception {
    for (RecordingCaller caller : callers) {
      caller.stop();
    }
  }

  /** Reads each object that had a failed write, so that the history shows any effect of it. */
  void readFailedWrites() throws Exception {
    List<String> objects =
        history.calls().stream()
            .filter(call -> !call.succeeded() && call.operation().writesDespiteFailure())
            .map(call -> call.operation().object())
            .distinct()
            .toList();
    for (String object : objects) {
      callers.getLast().read(object);
    }
  }

  void close() {
    members.close();
  }

  /** The callers and kinds without a successful call that began and ended in this period. */
  List<String> unserved(long from, long until) {
    Map<String, Long> first = firstSuccesses(from);
    return expectedCalls().stream()
        .filter(call -> !first.containsKey(call) || first.get(call) > until)
        .toList();
  }

  private List<String> expectedCalls() {
    return callers.stream()
        .flatMap(caller -> caller.role.kinds().stream().map(kind -> caller.name + " " + kind))
        .toList();
  }

  /**
   * For each of {@link #expectedCalls}, the end of the first success that began after this time.
   */
  Map<String, Long> firstSuccesses(long from) {
    Map<String, Long> first = new HashMap<>();
    for (Call call : history.calls()) {
      if (call.succeeded() && call.called() >= from) {
        first.putIfAbsent(call.caller() + " " + call.operation().kind(), call.answered());
      }
    }
    first.keySet().retainAll(expectedCalls());
    return first;
  }

  long successesSince(long time) {
    return history.calls().stream()
        .filter(call -> call.succeeded() && call.called() >= time)
        .count();
  }

  List<Call> singletonEvents() {
    return history.calls().stream()
        .filter(call -> call.operation().object().equals(SINGLETON))
        .toList();
  }

  boolean singletonRuns() {
    List<Call> events = singletonEvents();
    return !events.isEmpty() && events.getLast().operation().kind() == Kind.LOCK;
  }
}

package io.gossip.client;

import io.gossip.assembly.KeyedStats;
import io.gossip.assembly.LocalMember;
import io.gossip.assembly.LocalServices;
import io.gossip.assembly.LocalServices.Keyed;
import io.gossip.assembly.MemberCalls;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.bus.internal.KeyedAnnouncement;
import io.gossip.bus.internal.KeyedRosters;
import io.gossip.bus.internal.LocalBus;
import io.gossip.client.internal.GroupFeed;
import io.gossip.client.internal.GroupFollower;
import io.gossip.isolation.ContextScheduler;
import io.gossip.isolation.Contexts;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.gossip.services.Failure;
import io.gossip.services.SeedSearch;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.keyed.Announcement;
import io.gossip.services.keyed.Departure;
import io.gossip.services.keyed.KeyedEndpoint;
import io.gossip.services.keyed.KeyedHost;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Roster;
import io.gossip.services.keyed.Settings;
import io.gossip.services.keyed.Status;
import io.gossip.services.keyed.Task;
import io.gossip.services.keyed.Transfer;
import io.vertx.core.Completable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the {@link KeyedMember} of one service to the peer, the clock and the workers. It runs
 * on an event loop context of its own, which outlasts the verticles that use it and runs none of
 * their code. The package-private methods are thread-safe.
 */
@NullMarked
final class KeyedRuntime implements Keyed {
  private static final Logger LOG = LoggerFactory.getLogger(KeyedService.class);
  private static final SecureRandom SESSIONS = new SecureRandom();

  /** The services of a process often share a store, so a drain counts the progress of all. */
  private static final AtomicLong LAST_RELEASE = new AtomicLong(Long.MIN_VALUE);

  private final Vertx vertx;
  private final Context context;
  private final GossipClient client;
  private final String prefix;
  private final String service;
  private final String stateKey;
  private final KeyedMember member;
  private final KeyedService api;
  private final AtomicInteger lastWorkerId = new AtomicInteger();
  private final Map<Integer, KeyedWorker<?>> workers = new HashMap<>();
  private volatile KeyedStats stats;

  private KeyedRuntime(Vertx vertx, GossipClient client, String prefix, String service) {
    this.vertx = vertx;
    this.context = Contexts.detached(vertx);
    this.client = client;
    this.prefix = prefix;
    this.service = service;
    this.stateKey = KeyedAnnouncement.key(service);
    Settings sender = new KeyedOptions().setExclusive(false).toSettings();
    this.member = new KeyedMember(service, sender, new Host());
    this.stats = KeyedStats.of(service, member);
    this.api = new BusKeyedService(vertx, service, this);
  }

  static KeyedService service(Vertx vertx, GossipClient client, String prefix, String name) {
    LocalServices services = LocalMember.servicesIn(vertx, prefix);
    Supplier<Keyed> start = () -> new KeyedRuntime(vertx, client, prefix, name).start();
    return ((KeyedRuntime) services.keyed(KeyedAnnouncement.checkService(name), start)).api;
  }

  private KeyedRuntime start() {
    run(this::open);
    return this;
  }

  @Override
  public KeyedMember member() {
    return member;
  }

  @Override
  public KeyedStats stats() {
    return stats;
  }

  @Override
  public Departure.Service departing(Executor callbacks) {
    return new Departing(this, member, callbacks);
  }

  private void open() {
    member.start();
    vertx.setPeriodic(KeyedEndpoint.TICK_MILLIS, due -> updateStats());
    client.onConflict(
        conflict -> {
          if (conflict.lost()) {
            member.lost();
          }
        });
    whenDone(
        new GroupFeed(context, client, new Follower(), member::changed).filled(),
        (done, never) -> member.filled());
  }

  void request(
      String key, Bytes payload, long timeoutMillis, @Nullable Task caller, Consumer<Result> done) {
    run(() -> member.request(key, payload, timeoutMillis, caller, done));
  }

  void end(Task load, boolean release) {
    run(() -> member.end(load, release));
  }

  void setTimer(
      Task load, long id, long millis, boolean periodic, String code, Supplier<Future<?>> action) {
    KeyedMember.TimerAction onWorker =
        (task, done) -> report(workerOf(task).run(task, "a timer", action), done);
    run(() -> member.setTimer(load, id, millis, periodic, code, onWorker));
  }

  void cancelTimer(Task load, long id) {
    run(() -> member.cancelTimer(load, id));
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
    run(
        () -> {
          workers.put(id, worker);
          member.addWorker(id, settings, failure -> complete(done, failure));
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
    run(() -> member.removeWorker(id, removed));
    return done.future();
  }

  /** The caller may read the statistics next, so they must show the change. */
  private void complete(Promise<Void> done, @Nullable Failure failure) {
    updateStats();
    done.complete(null, failure == null ? null : exceptionOf(failure));
  }

  private void updateStats() {
    stats = KeyedStats.of(service, member);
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

  @Override
  public void run(Runnable input) {
    context.runOnContext(now -> input.run());
  }

  private <T> void whenDone(Future<T> future, Completable<T> input) {
    future.onComplete((result, cause) -> run(() -> input.complete(result, cause)));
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

  private List<Announcement> announcementsIn(List<StateEntry> entries) {
    return entries.stream()
        .filter(entry -> entry.key().equals(stateKey))
        .flatMap(entry -> announcementIn(entry).stream())
        .toList();
  }

  private static Optional<Announcement> announcementIn(StateEntry entry) {
    return KeyedAnnouncement.of(entry)
        .map(found -> new Announcement(found.status(), found.exclusive(), found.activeKeys()));
  }

  private record Departing(KeyedRuntime runtime, KeyedMember member, Executor callbacks)
      implements Departure.Service {
    @Override
    public void drain(Runnable done) {
      Runnable drained =
          () -> {
            runtime.updateStats();
            callbacks.execute(done);
          };
      runtime.run(() -> member.drain(drained));
    }

    @Override
    public void awaitRequests(Consumer<Boolean> done) {
      runtime.run(() -> member.awaitRequests(quiet -> callbacks.execute(() -> done.accept(quiet))));
    }

    @Override
    public void refuseRequests() {
      runtime.run(member::refuseRequests);
    }

    @Override
    public void endDrain() {
      runtime.run(member::endDrain);
    }
  }

  private final class Follower implements GroupFollower {
    @Override
    public void members(Collection<Member> all) {
      member.members(all);
    }

    // KeyedMember receives these two changes as member events, which include the evidence.
    @Override
    public void member(Member changed) {}

    @Override
    public void forget(String name) {}

    @Override
    public void state(List<StateEntry> entries) {
      member.announcements(announcementsIn(entries));
    }

    @Override
    public void state(StateEntry entry) {
      if (entry.key().equals(stateKey)) {
        member.announcement(entry.peer(), announcementIn(entry).orElse(null));
      }
    }

    @Override
    public void lost(Throwable why) {
      member.lost();
    }
  }

  private final class Host extends ContextScheduler implements KeyedHost {

    private @Nullable MemberCalls calls;
    private Runnable stopReceiving = () -> {};
    private long deployments;

    @Override
    public long wallTime() {
      return System.currentTimeMillis();
    }

    @Override
    public void later(Runnable action) {
      run(action);
    }

    @Override
    public long newSession() {
      return SESSIONS.nextLong();
    }

    @Override
    public long connect() {
      MemberCalls current = LocalMember.of(vertx, prefix).calls();
      if (!Objects.equals(current, calls)) {
        stopReceiving.run();
        calls = current;
        deployments++;
        stopReceiving = current == null ? () -> {} : current.serve(stateKey, this::receive);
      }
      return calls == null ? 0 : deployments;
    }

    private Future<Bytes> receive(String from, Bytes batch, long timeoutMillis) {
      Promise<Bytes> ack = Promise.promise();
      run(
          () -> {
            try {
              ack.complete(member.receive(from, batch));
            } catch (RuntimeException e) {
              ack.fail(e);
            }
          });
      return ack.future();
    }

    @Override
    public void checkPeer(Consumer<@Nullable Failure> done) {
      report(
          client.self(),
          self -> {
            boolean running =
                self.state().present() && LocalMember.of(vertx, prefix).calls() != null;
            done.accept(running ? null : KeyedMember.NOT_RUNNING);
          },
          done);
    }

    @Override
    public void call(
        String to,
        @Nullable String via,
        Bytes payload,
        long timeoutMillis,
        Consumer<Bytes> response,
        Consumer<Transfer.Failure> failed) {
      if (calls == null) {
        run(() -> failed.accept(Transfer.Failure.NOT_DELIVERED));
      } else {
        report(
            via == null
                ? calls.call(to, stateKey, payload, timeoutMillis)
                : calls.relay(via, to, stateKey, payload, timeoutMillis),
            response,
            failure -> failed.accept(outcomeOf(failure)));
      }
    }

    private static Transfer.Failure outcomeOf(Failure failure) {
      if (failure.cause() instanceof NotDeliveredException) {
        return failure.code() == FailureCode.CONFLICT.code()
            ? Transfer.Failure.UNSUPPORTED
            : Transfer.Failure.NOT_DELIVERED;
      }
      return Transfer.Failure.UNKNOWN;
    }

    @Override
    public void announce(Announcement own, Consumer<@Nullable Failure> done) {
      JsonObject value =
          new KeyedAnnouncement(service, own.status(), own.exclusive(), own.activeKeys()).toJson();
      report(client.state().set(stateKey, value), done);
    }

    @Override
    public void withdraw(long timeoutMillis, Runnable done) {
      report(
          client.state().delete(stateKey).timeout(timeoutMillis, TimeUnit.MILLISECONDS),
          any -> done.run());
    }

    @Override
    public SeedSearch seedSearch() {
      return LocalMember.of(vertx, prefix).monitoring().seedSearch();
    }

    @Override
    public void catchUp(Consumer<Boolean> done) {
      report(LocalMember.of(vertx, prefix).joined(), failure -> done.accept(failure == null));
    }

    @Override
    public void awaitEverywhere(Consumer<@Nullable Failure> done) {
      report(client.everywhere(), done);
    }

    @Override
    public void listAnnouncements(Consumer<List<Announcement>> listed, Consumer<Failure> failed) {
      // Without a further hop, so that no later change of an entry overtakes the list.
      client
          .state()
          .list()
          .onComplete(
              list -> listed.accept(announcementsIn(list.entries())),
              cause -> run(() -> failed.accept(failureOf(cause))));
    }

    @Override
    public void readRoster(long timeoutMillis, Consumer<Roster> stored, Consumer<Failure> failed) {
      report(askRoster(KeyedRosters.read(service), timeoutMillis), stored, failed);
    }

    @Override
    public void changeRoster(
        long token,
        List<Status> servers,
        long timeoutMillis,
        Consumer<Roster> stored,
        Consumer<Failure> failed) {
      report(
          askRoster(KeyedRosters.change(service, token, servers), timeoutMillis), stored, failed);
    }

    private Future<Roster> askRoster(JsonObject request, long timeoutMillis) {
      return new LocalBus(vertx)
          .request(KeyedRosters.address(prefix), request, timeoutMillis)
          .map(KeyedRosters::decode);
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
                  run(
                      () -> {
                        if (cause != null) {
                          member.handlerFailed(task, failureOf(cause));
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
      LAST_RELEASE.set(now());
    }

    @Override
    public long lastRelease() {
      return LAST_RELEASE.get();
    }

    @Override
    public CallRecorder calls() {
      return LocalMember.of(vertx, prefix).monitoring().calls();
    }

    @Override
    public void warn(String problem, @Nullable Throwable cause) {
      LOG.warn("Keyed service {}: {}", service, problem, cause);
    }
  }
}

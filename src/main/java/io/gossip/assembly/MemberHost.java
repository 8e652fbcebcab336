package io.gossip.assembly;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.gossip.services.Answer;
import io.gossip.services.Arrival;
import io.gossip.services.Failure;
import io.gossip.services.KeyListing;
import io.gossip.services.Loop;
import io.gossip.services.SeedSearch;
import io.gossip.services.ServiceHost;
import io.gossip.services.ServiceLock;
import io.gossip.services.ServiceLog;
import io.gossip.services.calls.CallRecorder;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ServiceHost} of production, the fake and the simulation. It passes each operation to
 * the member's current peer or data, and the result back to its thread. Its tasks and its calls of
 * shared data hold its clock, so that a fake advances only while a job waits.
 */
@NullMarked
final class MemberHost implements ServiceHost {
  private static final long EVERYWHERE_MILLIS = 5_000;
  private static final long DELETE_MILLIS = 1_000;
  private static final String NOT_RUNNING =
      "no peer is running; start a member with Gossip.start, and wait for its result";

  private final RunningServices services;
  private final Loop loop;
  private final MemberClock clock;
  private final ServiceLog log;
  private @Nullable MemberCalls served;
  private Runnable stopServing = () -> {};
  private long deployments;

  MemberHost(RunningServices services, Loop loop, MemberClock clock, ServiceLog log) {
    this.services = services;
    this.loop = loop;
    this.clock = clock;
    this.log = log;
  }

  @Override
  public long now() {
    return loop.now();
  }

  @Override
  public Runnable after(long millis, Runnable action) {
    return loop.after(millis, action);
  }

  @Override
  public void later(Runnable task) {
    Runnable release = clock.hold();
    loop.later(
        () -> {
          try {
            task.run();
          } finally {
            release.run();
          }
        });
  }

  @Override
  public long wallTime() {
    return clock.now();
  }

  @Override
  public Runnable at(long time, Runnable action) {
    // The timer can fire, and be cancelled before its task has its turn.
    AtomicBoolean cancelled = new AtomicBoolean();
    Runnable unlessCancelled =
        () -> {
          if (!cancelled.get()) {
            action.run();
          }
        };
    Runnable cancel = clock.at(loop, time, () -> later(unlessCancelled));
    return () -> {
      cancelled.set(true);
      cancel.run();
    };
  }

  @Override
  public long random() {
    return services.platform.random();
  }

  @Override
  public boolean stopping() {
    return services.platform.stopping();
  }

  @Override
  public ServiceHost detached() {
    return services.host(services.platform.newLoop(), log);
  }

  @Override
  public Runnable follow(String key, Follower follower) {
    return services.view.follow(this, key, follower);
  }

  @Override
  public void read(String key, Consumer<KeyListing> done, Consumer<Failure> failed) {
    onPeer(peer -> peer.read(key, listing -> later(() -> done.accept(listing))), _ -> {}, failed);
  }

  @Override
  public SeedSearch seedSearch() {
    ServiceLink link = services.member().link();
    return link == null ? SeedSearch.NONE : link.peer.seedSearch();
  }

  @Override
  public void catchUp(Consumer<Boolean> done) {
    Runnable late = () -> done.accept(false);
    Consumer<Runnable> first = firstOf(Arrival.CATCH_UP_MILLIS, late);
    onPeer(
        MemberPeer::catchUp, _ -> first.accept(() -> done.accept(true)), _ -> first.accept(late));
  }

  @Override
  public void write(String key, Bytes value, Consumer<@Nullable Failure> done) {
    onPeer(peer -> peer.set(key, value), _ -> done.accept(null), done);
  }

  @Override
  public void delete(String key, Runnable done) {
    Runnable ended = within(DELETE_MILLIS, done);
    onPeer(peer -> peer.delete(key), _ -> ended.run(), _ -> ended.run());
  }

  @Override
  public int countWriters(String key, int change) {
    return services.countWriters(key, change);
  }

  @Override
  public void everywhere(Consumer<List<String>> missing, Consumer<Failure> failed) {
    onPeer(peer -> peer.everywhere(EVERYWHERE_MILLIS), missing, failed);
  }

  @Override
  public long serve(String endpoint, BiFunction<String, Bytes, Bytes> handler) {
    MemberCalls current = services.member().calls();
    if (!Objects.equals(current, served)) {
      stopServing.run();
      served = current;
      deployments++;
      MemberCalls.Endpoint onLoop =
          (from, payload, _) -> {
            Promise<Void> turn = Promise.promise();
            Future<Bytes> response = turn.future().map(_ -> handler.apply(from, payload));
            later(turn::complete);
            return response;
          };
      stopServing = current == null ? () -> {} : current.serve(endpoint, onLoop);
    }
    return served == null ? 0 : deployments;
  }

  @Override
  public void call(
      String member,
      @Nullable String via,
      String endpoint,
      Bytes payload,
      long timeoutMillis,
      Consumer<Bytes> response,
      Consumer<Failure> failed) {
    if (served == null) {
      later(() -> failed.accept(new Failure(Failure.UNAVAILABLE, NOT_RUNNING)));
      return;
    }
    report(
        via == null
            ? served.call(member, endpoint, payload, timeoutMillis)
            : served.relay(via, member, endpoint, payload, timeoutMillis),
        response,
        cause -> failed.accept(callFailure(cause)));
  }

  private static Failure callFailure(Throwable cause) {
    int code = Failure.NO_ANSWER;
    if (cause instanceof NotDeliveredException refusal) {
      code = refusal.failureCode() == Failure.CONFLICT ? Failure.CONFLICT : Failure.UNAVAILABLE;
    }
    return new Failure(code, String.valueOf(cause.getMessage()), cause);
  }

  @Override
  public void get(
      String map, String key, Consumer<@Nullable String> done, Consumer<Failure> failed) {
    holding(
        data().compose(data -> data.map(map)).compose(entries -> entries.get(key)),
        stored -> done.accept(stored == null ? null : stored.toString()),
        failed);
  }

  @Override
  public void compareAndSet(
      String map,
      String key,
      @Nullable String expected,
      String value,
      Consumer<Boolean> written,
      Consumer<Failure> failed) {
    holding(
        data()
            .compose(data -> data.map(map))
            .compose(
                entries ->
                    expected == null
                        ? entries.putIfAbsent(key, value).map(Objects::isNull)
                        : entries.replaceIfPresent(key, expected, value)),
        written,
        failed);
  }

  @Override
  public void lock(
      String name, long waitMillis, Consumer<ServiceLock> done, Consumer<Failure> failed) {
    holding(
        data().compose(data -> data.lock(name, waitMillis)),
        lock -> done.accept(new ServiceData.Held(lock, this::holding)),
        failed);
  }

  @Override
  public void origin(Consumer<OptionalLong> done, Consumer<Failure> failed) {
    holding(data().compose(ServiceData::origin), done, failed);
  }

  @Override
  public void ask(String task, String id, long timeoutMillis, Consumer<Answer> done) {
    Failure late = new Failure(Failure.NO_ANSWER, "no answer in time");
    Consumer<Runnable> first = firstOf(timeoutMillis, () -> done.accept(Answer.failed(late)));
    Consumer<Answer> answered = answer -> first.accept(() -> done.accept(answer));
    report(
        data().compose(data -> data.ask(task, id)),
        answered,
        cause -> answered.accept(Answer.failed(ServiceData.failureOf(cause))));
  }

  @Override
  public void resign(String id, Runnable done) {
    report(data().compose(data -> data.resign(id)), _ -> done.run(), _ -> done.run());
  }

  @Override
  public CallRecorder calls() {
    return services.member().monitoring().calls();
  }

  @Override
  public void log(Level level, String message, @Nullable Throwable cause) {
    log.log(level, message, cause);
  }

  private Future<ServiceLink> link() {
    ServiceLink link = services.member().link();
    return link == null
        ? Future.failedFuture(new IllegalStateException(NOT_RUNNING))
        : Future.succeededFuture(link);
  }

  private Future<ServiceData> data() {
    return link()
        .compose(
            link -> link.data == null ? ServiceData.none() : Future.succeededFuture(link.data));
  }

  private <T> void onPeer(
      Function<MemberPeer, Future<? extends T>> operation,
      Consumer<T> done,
      Consumer<Failure> failed) {
    report(
        link().compose(link -> operation.apply(link.peer)),
        done::accept,
        cause -> failed.accept(peerFailure(cause)));
  }

  private static Failure peerFailure(Throwable cause) {
    int code =
        cause instanceof IllegalStateException
            ? Failure.UNAVAILABLE
            : FailureCode.of(cause).failureCode();
    return new Failure(code, String.valueOf(cause.getMessage()), cause);
  }

  private <T> void holding(Future<T> call, Consumer<T> done, Consumer<Failure> failed) {
    Runnable release = clock.hold();
    call.onComplete(
        (result, cause) -> {
          later(
              cause == null
                  ? () -> done.accept(result)
                  : () -> failed.accept(ServiceData.failureOf(cause)));
          release.run();
        });
  }

  private <T> void report(Future<T> call, Consumer<T> done, Consumer<Throwable> failed) {
    call.onComplete(
        result -> later(() -> done.accept(result)), cause -> later(() -> failed.accept(cause)));
  }
}

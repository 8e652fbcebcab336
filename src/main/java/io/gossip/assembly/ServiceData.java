package io.gossip.assembly;

import io.gossip.bus.internal.LeadRequest;
import io.gossip.integration.cluster.Agreement;
import io.gossip.integration.cluster.FencedLock;
import io.gossip.services.Answer;
import io.gossip.services.Failure;
import io.gossip.services.Loop;
import io.gossip.services.ServiceHost;
import io.gossip.services.ServiceLock;
import io.gossip.services.singleton.MandateService;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Lock;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One run of a member's shared data, as its services use it. Their calls are not among the
 * application's in the statistics. Thread-safe.
 */
@NullMarked
public final class ServiceData {
  /** Where the data is. An {@link UnsupportedOperationException} means that no retry can help. */
  public interface Source {
    /** The maps, locks and counters; {@code null} if the member has none. */
    @Nullable Agreement agreement();

    /** Acquires a lock for a service, which expects an answer within the timeout. */
    default Future<Lock> lockWithin(String name, long timeoutMillis) {
      return Objects.requireNonNull(agreement()).lock(name, timeoutMillis);
    }

    /** See {@link ServiceHost#origin}. */
    default Future<OptionalLong> origin() {
      return Future.succeededFuture(OptionalLong.empty());
    }
  }

  private static final Failure LEAVING = new Failure(Failure.NO_ANSWER, "this member is leaving");

  private final Loop loop;
  private final Source source;
  private final MandateService mandates;
  private final Promise<Void> opened = Promise.promise();
  private boolean resigned;

  /**
   * Creates data whose calls wait for {@link #open}.
   *
   * @param loop runs the mandates, which must expire when the thread of their leader is blocked
   */
  public ServiceData(Loop loop, Source source) {
    this.loop = loop;
    this.source = source;
    this.mandates =
        new MandateService(
            loop,
            (name, millis, done, failed) ->
                report(
                    lock(name, millis), lock -> done.accept(new Held(lock, this::report)), failed));
  }

  public void open() {
    opened.tryComplete();
  }

  /** Releases the locks of all leaders, grants no more, and fails the calls that wait to open. */
  public Future<Void> resignAll() {
    opened.tryFail(LEAVING.message());
    return onLoop(
        done -> {
          resigned = true;
          mandates.close();
          done.complete();
        });
  }

  Future<AsyncMap<String, Object>> map(String name) {
    Agreement agreement = source.agreement();
    return agreement == null ? none() : opened.future().compose(_ -> agreement.map(name));
  }

  Future<FencedLock> lock(String name, long timeoutMillis) {
    return opened
        .future()
        .compose(_ -> source.lockWithin(name, timeoutMillis))
        .map(ServiceData::fenced);
  }

  private static FencedLock fenced(Lock lock) {
    if (lock instanceof FencedLock fenced) {
      return fenced;
    }
    lock.release();
    throw new UnsupportedOperationException(
        "the locks of this Agreement must implement FencedLock");
  }

  Future<OptionalLong> origin() {
    return source.origin();
  }

  Future<Answer> ask(String task, String id) {
    return onLoop(
        done -> {
          if (resigned) {
            done.complete(Answer.failed(LEAVING));
          } else {
            mandates.ask(task, id, done::complete);
          }
        });
  }

  Future<Answer> resign(String id) {
    return onLoop(
        done -> {
          mandates.resign(id);
          done.complete(Answer.REFUSED);
        });
  }

  /** Serves {@code gossip.lead}. */
  public Future<JsonObject> lead(Object body) {
    LeadRequest request = LeadRequest.of(body);
    return (request.ends() ? resign(request.id()) : ask(request.task(), request.id()))
        .map(ServiceData::toJson);
  }

  private static JsonObject toJson(Answer answer) {
    Failure failure = answer.failure();
    if (failure != null) {
      throw new ReplyException(
          ReplyFailure.RECIPIENT_FAILURE,
          failure.code(),
          "cannot elect a leader: " + failure.message());
    }
    return answer.kind() == Answer.Kind.GRANTED
        ? JsonObject.of("leads", true, "fence", answer.fence())
        : JsonObject.of("leads", false);
  }

  private <T> Future<T> onLoop(Consumer<Promise<T>> action) {
    return Future.future(done -> loop.later(() -> action.accept(done)));
  }

  private <T> void report(Future<T> call, Consumer<T> done, Consumer<Failure> failed) {
    call.onComplete(
        result -> loop.later(() -> done.accept(result)),
        cause -> loop.later(() -> failed.accept(failureOf(cause))));
  }

  static <T> Future<T> none() {
    return Future.failedFuture(new UnsupportedOperationException("this member has none"));
  }

  static Failure failureOf(Throwable cause) {
    int code =
        cause instanceof UnsupportedOperationException ? Failure.CONFLICT : Failure.NO_ANSWER;
    return new Failure(code, String.valueOf(cause.getMessage()), cause);
  }

  /** Passes the result of a check to the thread of the lock's holder. */
  interface Reporter {
    void report(Future<Boolean> check, Consumer<Boolean> held, Consumer<Failure> failed);
  }

  record Held(FencedLock lock, Reporter reporter) implements ServiceLock {
    @Override
    public long token() {
      return lock.fence();
    }

    @Override
    public void check(Consumer<Boolean> held, Consumer<Failure> failed) {
      reporter.report(Future.succeededFuture(lock).compose(FencedLock::held), held, failed);
    }

    @Override
    public void release() {
      lock.release();
    }
  }
}

package io.gossip.services.keyed;

import io.gossip.services.Failure;
import io.gossip.services.ServiceHost;
import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.calls.CallSeries.LastFailure;
import io.gossip.services.calls.Cause;
import io.gossip.services.keyed.Activity.Figure;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the calls of one keyed service. A server records the outcomes of the application's
 * functions, because only it sees their exceptions. A sender records whether its requests reach a
 * function and get a response.
 */
final class KeyedCalls {
  private final ServiceHost host;
  private final CallSeries requests;
  private final CallSeries handlers;
  private final CallSeries loads;
  private final CallSeries releases;
  private final CallSeries timers;
  private final Map<Result.Kind, Long> errors = new EnumMap<>(Result.Kind.class);
  private final Activity activity;
  private final KeySample keys;
  private long errorResponses;
  private @Nullable LastFailure lastErrorResponse;

  KeyedCalls(String service, ServiceHost host) {
    this.host = host;
    this.requests = host.calls().series(CallKind.KEYED_REQUEST, service);
    this.handlers = host.calls().series(CallKind.KEYED_HANDLER, service);
    this.loads = host.calls().series(CallKind.KEYED_LOAD, service);
    this.releases = host.calls().series(CallKind.KEYED_RELEASE, service);
    this.timers = host.calls().series(CallKind.KEYED_TIMER, service);
    this.activity = new Activity(host.now(), totals());
    this.keys = new KeySample(host.now());
  }

  void tick() {
    long now = host.now();
    if (activity.due(now)) {
      activity.sample(now, totals());
      keys.tick(now);
    }
  }

  private Activity.Totals totals() {
    return new Activity.Totals(requests.durations(), handlers.durations())
        .with(Figure.REQUESTS, requests.totals().calls())
        .with(Figure.REQUEST_MILLIS, requests.totals().millis())
        .with(Figure.FAILED, errors.getOrDefault(Result.Kind.FAILED, 0L))
        .with(Figure.NOT_RUN, errors.getOrDefault(Result.Kind.NOT_RUN, 0L))
        .with(Figure.UNKNOWN, errors.getOrDefault(Result.Kind.UNKNOWN, 0L))
        .with(Figure.HANDLED, handlers.totals().calls())
        .with(Figure.HANDLER_MILLIS, handlers.totals().millis())
        .with(Figure.HANDLER_FAILURES, handlers.totals().failed())
        .with(Figure.ERROR_RESPONSES, errorResponses)
        .with(Figure.LOADS, loads.totals().calls())
        .with(Figure.LOAD_FAILURES, loads.totals().failed())
        .with(Figure.RELEASES, releases.totals().calls())
        .with(Figure.RELEASE_FAILURES, releases.totals().failed());
  }

  Activity.Report activity() {
    return activity.report();
  }

  Optional<LastFailure> lastErrorResponse() {
    return Optional.ofNullable(lastErrorResponse);
  }

  /** Notes that a request for this key is passed to its handler. */
  void handling(String key) {
    keys.add(key);
  }

  Map<String, Double> keyRates() {
    return keys.rates(host.now());
  }

  /** Records a request when the returned consumer receives its result. */
  Consumer<Result> request(long start, Consumer<Result> done) {
    return result -> {
      if (result.kind() != Result.Kind.SUCCEEDED) {
        errors.merge(result.kind(), 1L, Long::sum);
      }
      if (answered(result)) {
        requests.succeeded(start, host.now());
      } else {
        // What follows a colon may quote keys or the application's exception.
        String text = result.payload().text().split(": ", 2)[0];
        requests.failed(start, host.now(), Cause.of(text));
      }
      done.accept(result);
    };
  }

  private static boolean answered(Result result) {
    return switch (result.kind()) {
      case SUCCEEDED, FAILED -> true;
      // Servers that keep restarting never see their loads fail for long enough to report it.
      case NOT_RUN ->
          result.code() / 100 != 5 && result.payload().text().startsWith(Result.LOAD_FAILED);
      case UNKNOWN -> false;
    };
  }

  /** Records the end of a function, unless it has timed out. Call it before the endpoint learns. */
  void ended(Task task, @Nullable Failure failure) {
    if (!task.current()) {
      return;
    }
    if (failure == null || answers(task, failure)) {
      seriesOf(task).succeeded(task.dispatched, host.now());
      if (failure != null && seriesOf(task) == handlers) {
        errorResponses++;
        // The message is meant for the caller, and may quote its data.
        Cause code = Cause.of("error " + failure.code());
        lastErrorResponse = new LastFailure(CallKind.KEYED_HANDLER, code, host.now());
      }
    } else {
      Throwable exception = failure.cause();
      Cause cause = exception == null ? Cause.of("error " + failure.code()) : Cause.of(exception);
      seriesOf(task).failed(task.dispatched, host.now(), cause.without(task.key()));
    }
  }

  /**
   * Whether an error is a deliberate response, as opposed to a fault. No caller receives the error
   * of a release or a timer. An error that costs the key its instance must have a code, or a store
   * that refuses every save would not show in health.
   */
  private static boolean answers(Task task, Failure failure) {
    boolean coded = failure.deliberate() && failure.code() != Failure.INTERNAL;
    return switch (task.slot.stage) {
      case HANDLING -> task.slot.ending == Ending.DISCARDED ? coded : failure.deliberate();
      case LOADING -> coded;
      default -> false;
    };
  }

  void timedOut(Task task, String late) {
    seriesOf(task).failed(task.dispatched, host.now(), Cause.of("the function " + late));
  }

  private CallSeries seriesOf(Task task) {
    return switch (task.slot.stage) {
      case LOADING -> loads;
      case RELEASING -> releases;
      case TIMER -> timers;
      default -> handlers;
    };
  }
}

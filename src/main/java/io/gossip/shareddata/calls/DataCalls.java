package io.gossip.shareddata.calls;

import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import io.gossip.services.calls.CallSeries;
import io.gossip.services.calls.CallSeries.Failing;
import io.gossip.services.calls.Cause;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The part of a node's {@link CallRecorder} that concerns maps, locks and counters. Thread-safe.
 */
public final class DataCalls {
  static final List<CallKind> KINDS = List.of(CallKind.READ, CallKind.WRITE, CallKind.LOCK);

  /** How Vert.x and both backends report that a lock stayed with its holder. */
  private static final String LOCK_BUSY = "Timed out waiting to get lock";

  /** All kinds use one backend, so a success ends the failures of a kind that is this long idle. */
  private static final long SUPERSEDED_MILLIS = 15_000;

  private static final long CALLING_MILLIS = 600_000;

  private final Map<CallKind, CallSeries> series = new EnumMap<>(CallKind.class);
  private volatile Optional<BackendFault> backendFault = Optional.empty();

  public DataCalls(CallRecorder recorder) {
    KINDS.forEach(kind -> series.put(kind, recorder.series(kind, "")));
  }

  CallSeries series(CallKind kind) {
    return Objects.requireNonNull(series.get(kind));
  }

  /** Records a call; {@code failure} is {@code null} for a success. */
  public void ended(CallKind kind, long start, long end, @Nullable Throwable failure) {
    if (failure == null || foundLockTaken(failure)) {
      series(kind).succeeded(start, end);
    } else {
      series(kind).failed(start, end, Cause.of(failure));
    }
  }

  private static boolean foundLockTaken(Throwable failure) {
    return failure.getCause() == null && isLockTimeout(failure);
  }

  /** Whether a lock request has failed because its time was up. */
  public static boolean isLockTimeout(Throwable failure) {
    return String.valueOf(failure.getMessage()).startsWith(LOCK_BUSY);
  }

  /** What the backend itself knows to be wrong, whether or not the application makes calls. */
  public Optional<BackendFault> backendFault() {
    return backendFault;
  }

  public void backendFault(Optional<BackendFault> fault) {
    backendFault = fault;
  }

  /** Whether the application has made a call in the last ten minutes. */
  public boolean calling(long now) {
    return series.values().stream().anyMatch(each -> now - each.endedAt() < CALLING_MILLIS);
  }

  /** The worst kind of calls that keeps failing. */
  public Optional<Failing> failing(long now) {
    return series.values().stream()
        .flatMap(each -> each.failing(now).stream())
        .filter(failing -> !superseded(failing, now))
        .max(Comparator.comparing(Failing::all));
  }

  private boolean superseded(Failing failing, long now) {
    return now - failing.failedAt() >= SUPERSEDED_MILLIS
        && series.values().stream().anyMatch(each -> each.succeededAt() > failing.failedAt());
  }
}

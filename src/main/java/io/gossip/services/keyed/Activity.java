package io.gossip.services.keyed;

import io.gossip.services.calls.CallSeries;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The counts of one keyed service on one member over the last two minutes. It holds no key. */
public final class Activity {
  public static final int STEPS = 24;
  public static final int STEP_SECONDS = 5;

  /** Rates and latencies cover this many of the last steps. */
  public static final int WINDOW_STEPS = 2;

  /** What is counted: the first five by a sender, the others by a server. */
  public enum Figure {
    REQUESTS,
    REQUEST_MILLIS,
    FAILED,
    NOT_RUN,
    UNKNOWN,
    HANDLED,
    HANDLER_MILLIS,
    HANDLER_FAILURES,
    ERROR_RESPONSES,
    LOADS,
    LOAD_FAILURES,
    RELEASES,
    RELEASE_FAILURES
  }

  /**
   * The recent activity.
   *
   * @param steps the increase in each step, oldest first; without the figures that are always 0
   * @param requestMillis the requests of the window, by the upper bound of their duration
   * @param handlerMillis the same for the handlers
   */
  public record Report(
      Map<Figure, List<Long>> steps,
      SortedMap<Long, Long> requestMillis,
      SortedMap<Long, Long> handlerMillis) {}

  /** The totals at one time. */
  static final class Totals {
    private final Map<Figure, Long> figures = new EnumMap<>(Figure.class);
    private final long[] requestDurations;
    private final long[] handlerDurations;

    Totals(long[] requestDurations, long[] handlerDurations) {
      this.requestDurations = requestDurations;
      this.handlerDurations = handlerDurations;
    }

    Totals with(Figure figure, long value) {
      figures.put(figure, value);
      return this;
    }
  }

  /** One for each second, so that the steps of all members end at about the same time. */
  private final Totals[] ring = new Totals[STEPS * STEP_SECONDS + 1];

  private long second;

  Activity(long now, Totals initial) {
    second = secondOf(now);
    Arrays.fill(ring, initial);
  }

  boolean due(long now) {
    return secondOf(now) > second;
  }

  /** Adds the current totals. Seconds that a pause has skipped count as idle. */
  void sample(long now, Totals totals) {
    Totals previous = ago(0);
    long current = secondOf(now);
    for (long each = Math.max(second + 1, current - ring.length); each < current; each++) {
      ring[Math.floorMod(each, ring.length)] = previous;
    }
    second = current;
    // An idle service keeps one object.
    ring[Math.floorMod(second, ring.length)] =
        previous.figures.equals(totals.figures) ? previous : totals;
  }

  Report report() {
    Map<Figure, List<Long>> steps = new EnumMap<>(Figure.class);
    for (Figure figure : Figure.values()) {
      List<Long> increases = new ArrayList<>(STEPS);
      for (int step = STEPS; step > 0; step--) {
        increases.add(increase(step, step - 1, totals -> totals.figures.getOrDefault(figure, 0L)));
      }
      if (increases.stream().anyMatch(each -> each != 0)) {
        steps.put(figure, increases);
      }
    }
    SortedMap<Long, Long> requests = new TreeMap<>();
    SortedMap<Long, Long> handlers = new TreeMap<>();
    for (int i = 0; i < CallSeries.DURATION_BOUNDS.size(); i++) {
      int bucket = i;
      long bound = CallSeries.DURATION_BOUNDS.get(i);
      requests.put(bound, increase(WINDOW_STEPS, 0, totals -> totals.requestDurations[bucket]));
      handlers.put(bound, increase(WINDOW_STEPS, 0, totals -> totals.handlerDurations[bucket]));
    }
    requests.values().removeIf(count -> count == 0);
    handlers.values().removeIf(count -> count == 0);
    return new Report(steps, requests, handlers);
  }

  private long increase(int fromStepsAgo, int toStepsAgo, ToLongFunction<Totals> value) {
    return value.applyAsLong(ago(toStepsAgo)) - value.applyAsLong(ago(fromStepsAgo));
  }

  private Totals ago(int steps) {
    return ring[Math.floorMod(second - (long) steps * STEP_SECONDS, ring.length)];
  }

  private static long secondOf(long millis) {
    return Math.floorDiv(millis, 1_000);
  }
}

package io.gossip.bus.internal;

import io.gossip.services.keyed.Activity;
import io.gossip.services.keyed.Activity.Figure;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The sum of the {@link Activity} that members have reported for one keyed service, and its rates
 * and latencies in the HTTP API.
 */
@NullMarked
public final class KeyedFigures {
  public static final long STEP_MILLIS = Activity.STEP_SECONDS * 1_000L;
  public static final long WINDOW_MILLIS = Activity.WINDOW_STEPS * STEP_MILLIS;

  private final Map<Figure, long[]> steps = new EnumMap<>(Figure.class);
  private final SortedMap<Long, Long> requestMillis = new TreeMap<>();
  private final SortedMap<Long, Long> handlerMillis = new TreeMap<>();
  private long callers;
  private long pending;
  private long waiting;

  /** The form in which a member sends its activity. */
  public static JsonObject encode(Activity.Report report) {
    JsonObject steps = new JsonObject();
    report.steps().forEach((figure, values) -> steps.put(nameOf(figure), new JsonArray(values)));
    return new JsonObject()
        .put("steps", steps)
        .put("requestMillis", encode(report.requestMillis()))
        .put("handlerMillis", encode(report.handlerMillis()));
  }

  private static JsonObject encode(Map<Long, Long> durations) {
    JsonObject json = new JsonObject();
    durations.forEach((bound, count) -> json.put(bound.toString(), count));
    return json;
  }

  private static String nameOf(Figure figure) {
    return figure.name().toLowerCase(Locale.ROOT);
  }

  /** Adds one member's report of the service. */
  public KeyedFigures add(JsonObject report) {
    JsonObject reported = report.getJsonObject("steps");
    for (Figure figure : Figure.values()) {
      JsonArray values = reported.getJsonArray(nameOf(figure), new JsonArray());
      for (int i = 0; i < Math.min(values.size(), Activity.STEPS); i++) {
        of(figure)[i] += values.getLong(i);
      }
    }
    add(requestMillis, report.getJsonObject("requestMillis"));
    add(handlerMillis, report.getJsonObject("handlerMillis"));
    pending += report.getLong("pending");
    waiting += report.getLong("waiting");
    if (reported.containsKey(nameOf(Figure.REQUESTS)) || report.getLong("pending") > 0) {
      callers++;
    }
    return this;
  }

  private static void add(Map<Long, Long> durations, JsonObject reported) {
    for (String bound : reported.fieldNames()) {
      durations.merge(Long.valueOf(bound), reported.getLong(bound), Long::sum);
    }
  }

  /** Whether a member has sent a request recently. */
  public boolean called() {
    return callers > 0;
  }

  /** The requests as their senders saw them ({@code schema/service-calls.json}). */
  public JsonObject calls() {
    long[] errors = new long[Activity.STEPS];
    Arrays.setAll(
        errors, i -> of(Figure.FAILED)[i] + of(Figure.NOT_RUN)[i] + of(Figure.UNKNOWN)[i]);
    return rates(of(Figure.REQUESTS), errors, of(Figure.REQUEST_MILLIS), requestMillis)
        .put("callers", callers)
        .put("pending", pending)
        .put(
            "errors",
            new JsonObject()
                .put("failed", total(Figure.FAILED))
                .put("notRun", total(Figure.NOT_RUN))
                .put("unknown", total(Figure.UNKNOWN)));
  }

  /** The work of the servers ({@code schema/service-work.json}). */
  public JsonObject work() {
    return rates(
            of(Figure.HANDLED),
            of(Figure.HANDLER_FAILURES),
            of(Figure.HANDLER_MILLIS),
            handlerMillis)
        .put("waiting", waiting)
        .put("errors", total(Figure.HANDLER_FAILURES))
        .put("errorResponses", total(Figure.ERROR_RESPONSES))
        .put("loads", total(Figure.LOADS))
        .put("loadFailures", total(Figure.LOAD_FAILURES))
        .put("releases", total(Figure.RELEASES))
        .put("releaseFailures", total(Figure.RELEASE_FAILURES));
  }

  private static JsonObject rates(
      long[] calls, long[] errors, long[] millis, SortedMap<Long, Long> durations) {
    JsonObject json =
        new JsonObject()
            .put("rate", ratio(1_000 * inWindow(calls), WINDOW_MILLIS))
            .put("errorRate", ratio(1_000 * inWindow(errors), WINDOW_MILLIS));
    if (inWindow(calls) > 0) {
      json.put("meanMillis", ratio(inWindow(millis), inWindow(calls)))
          .put("p99Millis", percentile99(durations));
    }
    JsonArray rate = new JsonArray();
    JsonArray errorRate = new JsonArray();
    JsonArray mean = new JsonArray();
    for (int i = 0; i < Activity.STEPS; i++) {
      rate.add(ratio(1_000 * calls[i], STEP_MILLIS));
      errorRate.add(ratio(1_000 * errors[i], STEP_MILLIS));
      mean.add(calls[i] == 0 ? null : ratio(millis[i], calls[i]));
    }
    return json.put("requests", Arrays.stream(calls).sum())
        .put("history", JsonObject.of("rate", rate, "errorRate", errorRate, "meanMillis", mean));
  }

  private static long percentile99(SortedMap<Long, Long> durations) {
    long all = durations.values().stream().mapToLong(Long::longValue).sum();
    long below = 0;
    for (Map.Entry<Long, Long> bucket : durations.entrySet()) {
      below += bucket.getValue();
      if (100 * below >= 99 * all) {
        return bucket.getKey();
      }
    }
    return 0;
  }

  private long[] of(Figure figure) {
    return steps.computeIfAbsent(figure, any -> new long[Activity.STEPS]);
  }

  private long total(Figure figure) {
    return Arrays.stream(of(figure)).sum();
  }

  private static long inWindow(long[] values) {
    return Arrays.stream(values, values.length - Activity.WINDOW_STEPS, values.length).sum();
  }

  /** With two decimals. */
  private static double ratio(long dividend, long divisor) {
    return Math.round(100.0 * dividend / divisor) / 100.0;
  }
}

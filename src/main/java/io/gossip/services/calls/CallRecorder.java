package io.gossip.services.calls;

import io.gossip.services.calls.CallSeries.Failing;
import io.gossip.services.calls.CallSeries.Totals;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Holds the {@link CallSeries} of all calls that one member makes or serves. */
public final class CallRecorder {
  /** Applications choose the subjects, so further ones of a kind share one series. */
  public static final int MAX_SUBJECTS = 100;

  static final String OTHER = "(other)";

  private final Map<CallKind, Map<String, CallSeries>> series = new EnumMap<>(CallKind.class);

  /** The probes of members that have gone. They still count, because counters must not fall. */
  private Totals formerProbes = new Totals(CallKind.BUS_PROBE, "", 0, 0, 0);

  private volatile Absence latest = Absence.NONE;

  /** Notes that this or another member has returned, which explains the failures until then. */
  public synchronized void returned(Absence absence) {
    // The members behind one cut return one by one.
    boolean overlaps = absence.since() <= latest.until();
    latest =
        overlaps
            ? new Absence(Math.min(latest.since(), absence.since()), absence.until())
            : absence;
  }

  /** Returns the series of a kind and subject. A caller on a hot path keeps it. */
  public synchronized CallSeries series(CallKind kind, String subject) {
    Map<String, CallSeries> ofKind = series.computeIfAbsent(kind, first -> new TreeMap<>());
    boolean room =
        kind == CallKind.BUS_PROBE || ofKind.size() < MAX_SUBJECTS || ofKind.containsKey(subject);
    return ofKind.computeIfAbsent(
        room ? subject : OTHER, name -> new CallSeries(kind, name, () -> latest));
  }

  /** Returns the series of a subject, unless it has none of its own. */
  public synchronized Optional<CallSeries> find(CallKind kind, String subject) {
    return Optional.ofNullable(series.getOrDefault(kind, Map.of()).get(subject));
  }

  /** Removes a series whose subject has gone. */
  public synchronized void forget(CallKind kind, String subject) {
    Map<String, CallSeries> ofKind = series.get(kind);
    CallSeries removed = ofKind == null ? null : ofKind.remove(subject);
    if (removed != null && kind == CallKind.BUS_PROBE) {
      formerProbes = formerProbes.plus(removed.totals());
    }
  }

  /** The series that keep failing, by kind and subject. */
  public synchronized List<Failing> failing(long now) {
    List<Failing> failing = new ArrayList<>();
    for (Map<String, CallSeries> ofKind : series.values()) {
      ofKind.values().forEach(each -> each.failing(now).ifPresent(failing::add));
    }
    return failing;
  }

  /** The series that have calls. Probes are added up, because member names never return. */
  public synchronized List<Totals> totals() {
    List<Totals> totals = new ArrayList<>();
    series.forEach(
        (kind, ofKind) -> {
          List<Totals> each = ofKind.values().stream().map(CallSeries::totals).toList();
          if (kind == CallKind.BUS_PROBE) {
            totals.add(each.stream().reduce(formerProbes, Totals::plus));
          } else {
            totals.addAll(each);
          }
        });
    totals.removeIf(each -> each.calls() == 0);
    return totals;
  }
}

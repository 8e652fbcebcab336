package io.gossip.core.peer;

import io.gossip.core.peer.PendingReplacements.Probation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The replacements that are not final yet, each with the size that the cluster must keep. Without
 * them, a short job or a rolling update that starts each successor first would hide a crash.
 */
@NullMarked
final class Probations {
  private final Tenure tenure;

  /** By the name of the failed member, oldest first. */
  private final Map<String, Probation> probations = new LinkedHashMap<>();

  private PendingReplacements reported = PendingReplacements.NONE;
  private Consumer<PendingReplacements> listener = stored -> {};

  Probations(Tenure tenure) {
    this.tenure = tenure;
  }

  /** Restores the recent members, and the probations of those that are still failed. */
  void resume(
      PendingReplacements before, Predicate<String> failed, Consumer<PendingReplacements> changed) {
    reported = before;
    listener = changed;
    before.arrivals().forEach(tenure::resume);
    before.probations().values().stream()
        .filter(probation -> failed.test(probation.name()))
        .sorted(Comparator.comparingLong(Probation::replacedAt))
        .forEach(this::begin);
  }

  void begin(Probation probation) {
    end(probation.name());
    probations.put(probation.name(), probation);
  }

  void end(String name) {
    probations.remove(name);
  }

  /** The oldest first. */
  List<Probation> all() {
    return List.copyOf(probations.values());
  }

  /** Corrects the size of the probations that began at or after a time. */
  void resizeSince(long time, int by) {
    probations.replaceAll(
        (name, probation) -> probation.replacedAt() >= time ? probation.resized(by) : probation);
  }

  /** Tells the store about any change. Recent members matter only during a probation. */
  void report() {
    Map<String, Long> arrivals = new TreeMap<>(probations.isEmpty() ? Map.of() : tenure.recent());
    arrivals.keySet().removeAll(probations.keySet());
    PendingReplacements current = new PendingReplacements(new TreeMap<>(probations), arrivals);
    if (!current.equals(reported)) {
      reported = current;
      listener.accept(current);
    }
  }
}

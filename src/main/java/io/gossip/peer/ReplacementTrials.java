package io.gossip.peer;

import io.gossip.peer.PendingReplacements.Trial;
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
final class ReplacementTrials {
  private final Tenure tenure;

  /** By the name of the failed member, oldest first. */
  private final Map<String, Trial> trials = new LinkedHashMap<>();

  private PendingReplacements reported = PendingReplacements.NONE;
  private Consumer<PendingReplacements> listener = stored -> {};

  ReplacementTrials(Tenure tenure) {
    this.tenure = tenure;
  }

  /** Restores the recent members, and the trials of those that are still failed. */
  void resume(
      PendingReplacements before, Predicate<String> failed, Consumer<PendingReplacements> changed) {
    reported = before;
    listener = changed;
    before.arrivals().forEach(tenure::resume);
    before.trials().values().stream()
        .filter(trial -> failed.test(trial.name()))
        .sorted(Comparator.comparingLong(Trial::replacedAt))
        .forEach(this::begin);
  }

  void begin(Trial trial) {
    end(trial.name());
    trials.put(trial.name(), trial);
  }

  void end(String name) {
    trials.remove(name);
  }

  /** The oldest first. */
  List<Trial> all() {
    return List.copyOf(trials.values());
  }

  /** Corrects the size of the trials that began at or after a time. */
  void resizeSince(long time, int by) {
    trials.replaceAll((name, trial) -> trial.replacedAt() >= time ? trial.resized(by) : trial);
  }

  /** Tells the store about any change. Recent members matter only during a trial. */
  void report() {
    Map<String, Long> arrivals = new TreeMap<>(trials.isEmpty() ? Map.of() : tenure.recent());
    arrivals.keySet().removeAll(trials.keySet());
    PendingReplacements current = new PendingReplacements(new TreeMap<>(trials), arrivals);
    if (!current.equals(reported)) {
      reported = current;
      listener.accept(current);
    }
  }
}

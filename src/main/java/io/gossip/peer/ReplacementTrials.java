package io.gossip.peer;

import io.gossip.protocol.sync.StoredTrials;
import io.gossip.protocol.sync.StoredTrials.Trial;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private StoredTrials reported = StoredTrials.NONE;
  private Consumer<StoredTrials> listener = stored -> {};

  ReplacementTrials(Tenure tenure) {
    this.tenure = tenure;
  }

  /** Restores the trials of those members that are still failed. */
  void resume(StoredTrials before, Predicate<String> failed, Consumer<StoredTrials> changed) {
    reported = before;
    listener = changed;
    tenure.resume(before.recent());
    before.trials().stream().filter(trial -> failed.test(trial.name())).forEach(this::begin);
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

  /** Tells the store about any change. */
  void report() {
    StoredTrials current =
        trials.isEmpty() ? StoredTrials.NONE : new StoredTrials(all(), tenure.recent());
    if (!current.equals(reported)) {
      reported = current;
      listener.accept(current);
    }
  }
}

package io.gossip.peer;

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
 *
 * <p>They are stored as named numbers per member: those of a {@link Trial}, or the arrival time of
 * a recent member.
 */
@NullMarked
final class ReplacementTrials {
  private static final String FAILED_AT = "failedAt";
  private static final String REPLACED_AT = "replacedAt";
  private static final String SIZE = "size";
  private static final String ARRIVED_AT = "arrivedAt";

  /**
   * The replacement of one failed member. Times are epoch milliseconds.
   *
   * @param size the present members and the unreplaced failed ones, when it was replaced
   */
  record Trial(String name, long failedAt, long replacedAt, long size) {
    Trial resized(int by) {
      return new Trial(name, failedAt, replacedAt, size + by);
    }

    Map<String, Long> numbers() {
      return Map.of(FAILED_AT, failedAt, REPLACED_AT, replacedAt, SIZE, size);
    }

    static Trial of(String name, Map<String, Long> numbers) {
      return new Trial(
          name,
          numbers.getOrDefault(FAILED_AT, 0L),
          numbers.getOrDefault(REPLACED_AT, 0L),
          numbers.getOrDefault(SIZE, 0L));
    }
  }

  private final Tenure tenure;

  /** By the name of the failed member, oldest first. */
  private final Map<String, Trial> trials = new LinkedHashMap<>();

  private Map<String, Map<String, Long>> reported = Map.of();
  private Consumer<Map<String, Map<String, Long>>> listener = stored -> {};

  ReplacementTrials(Tenure tenure) {
    this.tenure = tenure;
  }

  /** Restores the recent members, and the trials of those that are still failed. */
  void resume(
      Map<String, Map<String, Long>> before,
      Predicate<String> failed,
      Consumer<Map<String, Map<String, Long>>> changed) {
    reported = before;
    listener = changed;
    before.forEach(
        (name, numbers) -> {
          Long arrivedAt = numbers.get(ARRIVED_AT);
          if (arrivedAt != null) {
            tenure.resume(name, arrivedAt);
          }
        });
    before.entrySet().stream()
        .filter(each -> each.getValue().containsKey(SIZE) && failed.test(each.getKey()))
        .map(each -> Trial.of(each.getKey(), each.getValue()))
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
    Map<String, Map<String, Long>> current = new TreeMap<>();
    if (!trials.isEmpty()) {
      tenure.recent().forEach((name, at) -> current.put(name, Map.of(ARRIVED_AT, at)));
      trials.forEach((name, trial) -> current.put(name, trial.numbers()));
    }
    if (!current.equals(reported)) {
      reported = current;
      listener.accept(current);
    }
  }
}

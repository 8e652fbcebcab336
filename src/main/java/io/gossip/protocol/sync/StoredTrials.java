package io.gossip.protocol.sync;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What the next run needs to know about the replacements that may still be withdrawn.
 *
 * @param trials oldest first
 * @param recent the arrival times of the members that may be only visiting; empty without trials
 */
@NullMarked
public record StoredTrials(List<Trial> trials, Map<String, Long> recent) {
  public static final StoredTrials NONE = new StoredTrials(List.of(), Map.of());

  /**
   * The replacement of one failed member. Times are epoch milliseconds.
   *
   * @param size the present members and the unreplaced failed ones, when it was replaced
   */
  public record Trial(String name, long failedAt, long replacedAt, int size) {
    public Trial resized(int by) {
      return new Trial(name, failedAt, replacedAt, size + by);
    }
  }

  public StoredTrials {
    trials = List.copyOf(trials);
    recent = Map.copyOf(recent);
  }
}

package io.gossip.services.singleton;

import io.gossip.services.singleton.OverlapEvidence.Outlived;
import io.gossip.services.singleton.OverlapEvidence.Overlap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds out afterwards that this member's instance ran at the same time as another.
 *
 * <p>A member publishes that its instance has ended. A member that reads this while its own is
 * running responds with the age of that instance. If the age exceeds the time since the end, both
 * ran at once. Only durations are compared, so the clocks need not agree, and a late message can
 * shorten an overlap but never invent one. A member that has crashed publishes no end.
 */
final class Overlaps {
  /** Keeps the marker small, because the singleton depends on its being written. */
  private static final int MAX_LISTED = 3;

  /** Two clocks are assumed to drift apart by at most one millisecond in this many. */
  private static final long DRIFT_PERIOD_MILLIS = 1_000;

  /** Each of the two durations is rounded to milliseconds. */
  private static final long ROUNDING_MILLIS = 2;

  private record Run(long start, long end) {}

  private final String name;
  private final Consumer<String> warn;
  private final Map<String, Long> knownEnds = new HashMap<>();
  private final List<Outlived> outlived = new ArrayList<>();
  private final List<Overlap> found = new ArrayList<>();
  private OptionalLong runningSince = OptionalLong.empty();
  private @Nullable Run last;

  Overlaps(String name, Consumer<String> warn) {
    this.name = name;
    this.warn = warn;
  }

  void started(long now) {
    runningSince = OptionalLong.of(now);
    outlived.clear();
  }

  /** An instance that has failed to start does not count. */
  void ended(long now) {
    if (runningSince.isPresent()) {
      last = new Run(runningSince.getAsLong(), now);
      runningSince = OptionalLong.empty();
      found.clear();
    }
  }

  /**
   * Takes a live member's evidence, which may be unchanged.
   *
   * @param receivedAt when it arrived, in epoch milliseconds
   */
  void read(long now, String self, String member, long receivedAt, OverlapEvidence evidence) {
    if (member.equals(self)) {
      return;
    }
    evidence.ended().ifPresent(ended -> respond(now, member, ended));
    for (Outlived response : evidence.outlived()) {
      if (last != null && response.member().equals(self) && response.ended() == last.end) {
        long sinceEnd = now - last.end;
        long error = ROUNDING_MILLIS + sinceEnd / DRIFT_PERIOD_MILLIS;
        long millis = Math.min(last.end - last.start, response.ageMillis() - sinceEnd - error);
        if (millis > 0) {
          report(self, new Overlap(member, receivedAt - sinceEnd, millis));
        }
      }
    }
  }

  private void respond(long now, String member, long ended) {
    Long known = knownEnds.put(member, ended);
    if (runningSince.isPresent() && (known == null || known != ended)) {
      outlived.add(new Outlived(member, ended, now - runningSince.getAsLong()));
      if (outlived.size() > MAX_LISTED) {
        outlived.remove(0);
      }
    }
  }

  private void report(String self, Overlap overlap) {
    if (found.size() < MAX_LISTED
        && found.stream().noneMatch(each -> each.member().equals(overlap.member()))) {
      found.add(overlap);
      warn.accept(
          ("Singleton %s ran on both %s and %s for at least %s ms before it stopped here."
                  + " Check for duplicate work")
              .formatted(name, self, overlap.member(), overlap.millis()));
    }
  }

  /** Forgets the members that are no longer listed. */
  void retain(Predicate<String> listed) {
    knownEnds.keySet().removeIf(listed.negate());
  }

  /** Returns what this member publishes. The time of an end serves as its ID. */
  OverlapEvidence evidence() {
    OptionalLong ended = last == null ? OptionalLong.empty() : OptionalLong.of(last.end);
    return new OverlapEvidence(ended, List.copyOf(outlived), List.copyOf(found));
  }
}

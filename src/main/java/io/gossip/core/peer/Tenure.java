package io.gossip.core.peer;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Knows which of the present members are recent, and may thus be only visiting. A restart does not
 * make an established member recent.
 */
@NullMarked
final class Tenure {
  /** A member is established after this time, and remains so during an absence of this length. */
  static final long MILLIS = 5 * 60_000;

  /** The departure time of a stored member, which has not departed as far as this peer knows. */
  private static final long STILL_PRESENT = Long.MAX_VALUE;

  private final Map<String, Long> arrivedAt = new HashMap<>();

  /** Of established members only, so that a job with a fixed name is recent at every visit. */
  private final Map<String, Long> departedAt = new HashMap<>();

  private long nextExpiry = Long.MIN_VALUE;

  /** The member was present when the previous run ended. */
  void expect(String name) {
    departedAt.put(name, STILL_PRESENT);
  }

  /** Restores one entry of {@link #recent}. */
  void resume(String name, long at) {
    arrivedAt.put(name, at);
  }

  /** Returns the time of the member's departure if it was established. */
  OptionalLong arrived(long now, String name) {
    Long departed = departedAt.remove(name);
    if (departed == null) {
      arrivedAt.put(name, now);
      return OptionalLong.empty();
    }
    return OptionalLong.of(departed);
  }

  /**
   * A member has failed, left or been forgotten.
   *
   * @param wasPresent whether this run listed it as present until now
   */
  void gone(long now, String name, boolean wasPresent) {
    if (arrivedAt.remove(name) == null && wasPresent) {
      departedAt.put(name, now);
    } else {
      departedAt.remove(name);
    }
  }

  /** The recent members, with their arrival times. */
  Map<String, Long> recent() {
    return Map.copyOf(arrivedAt);
  }

  int recentCount() {
    return arrivedAt.size();
  }

  void expire(long now) {
    // After a start, all members of a large cluster are recent, and most calls would find nothing.
    if (now < nextExpiry) {
      return;
    }
    // A time that was stored under a fast clock would keep its member recent for hours.
    arrivedAt.replaceAll((name, at) -> Math.min(at, now));
    arrivedAt.values().removeIf(at -> at <= now - MILLIS);
    departedAt.values().removeIf(at -> at <= now - MILLIS);
    nextExpiry =
        MILLIS
            + Stream.concat(arrivedAt.values().stream(), departedAt.values().stream())
                .reduce(now, Math::min);
  }

  void clockSet(long by) {
    nextExpiry = Long.MIN_VALUE;
    arrivedAt.replaceAll((name, at) -> at + by);
    departedAt.replaceAll((name, at) -> at == STILL_PRESENT ? at : at + by);
  }
}

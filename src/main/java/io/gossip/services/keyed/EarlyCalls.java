package io.gossip.services.keyed;

import io.gossip.services.Standing;

/**
 * The rule for calls that nobody can serve while their member is {@linkplain Standing#SEEKING
 * seeking}. That time does not count towards their timeouts: each restart begins a new search, so
 * an application that needs such a call to start would otherwise never start.
 */
public final class EarlyCalls {
  /** A caller with a shorter timeout prefers a quick failure. */
  private static final long MIN_TIMEOUT_MILLIS = 5_000;

  private EarlyCalls() {}

  /** Whether calls with this timeout wait for the end of the search. */
  public static boolean outlastSearch(long timeoutMillis) {
    return timeoutMillis >= MIN_TIMEOUT_MILLIS;
  }
}

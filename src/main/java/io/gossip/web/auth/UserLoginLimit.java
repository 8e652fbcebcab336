package io.gossip.web.auth;

import io.gossip.member.internal.Newest;
import java.util.Map;

/**
 * Throttles password guessing against one user from many addresses. After several failures, logins
 * for that user are admitted at one per second. The delay is capped, and addresses from which the
 * user has logged in are exempt, so an attacker cannot lock a user out. Times are monotonic
 * milliseconds.
 */
public final class UserLoginLimit {
  public static final int FREE_FAILURES = 10;
  static final long LONGEST_WAIT_MILLIS = 5_000;

  private static final int MAX_NAMES = 1_000;
  private static final long TURN_MILLIS = 1_000;

  private static final class Guessed extends FailedLogins {
    long nextTurn;
  }

  private record Place(String name, String source) {}

  private final Map<String, Guessed> byName = Newest.used(MAX_NAMES);
  private final Map<Place, Boolean> known = Newest.used(MAX_NAMES);

  /** Reserves the next login slot and returns the delay until it starts. */
  long waitMillis(String name, String source, long now) {
    Guessed failures = byName.get(name);
    if (failures == null
        || failures.count() < FREE_FAILURES
        || failures.forgiven(now)
        || known.get(new Place(name, source)) != null) {
      return 0;
    }
    long turn = Math.min(Math.max(now, failures.nextTurn), now + LONGEST_WAIT_MILLIS);
    failures.nextTurn = turn + TURN_MILLIS;
    return turn - now;
  }

  /** Records a failed login. */
  void failed(String name, long now) {
    byName.computeIfAbsent(name, first -> new Guessed()).add(now);
  }

  /** Records a successful login from an address. */
  void succeeded(String name, String source) {
    known.put(new Place(name, source), true);
  }
}

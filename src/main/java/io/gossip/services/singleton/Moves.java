package io.gossip.services.singleton;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Derives the last {@link Move} from where a singleton runs. It affects no decision. */
final class Moves {
  /** A member stops its instance before it leaves, so the reason can become known this late. */
  static final long REASON_MILLIS = 10_000;

  private @Nullable String running;
  private volatile @Nullable Move last;

  /**
   * Takes the member that now runs the singleton, or null if none does.
   *
   * @param reasons tells why a member does not run it
   */
  void update(long now, @Nullable String member, Function<String, Move.Reason> reasons) {
    Move move = last;
    if (!Objects.equals(member, running)) {
      if (running != null) {
        move = new Move(now, running, member, Move.Reason.STOPPED);
      } else if (move != null) {
        move = new Move(now, move.from(), member, move.reason());
      }
      running = member;
    }
    if (move != null && now - move.at() <= REASON_MILLIS) {
      Move.Reason reason = reasons.apply(move.from());
      if (reason.compareTo(move.reason()) > 0) {
        move = new Move(move.at(), move.from(), move.to(), reason);
      }
    }
    last = move;
  }

  /** May be called from any thread. */
  Optional<Move> last() {
    return Optional.ofNullable(last);
  }
}

package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.sessions.format.StoredSession;

/**
 * The kinds of data that divide {@code maxDataBytes}. Each may always fill its reserve, and may
 * grow beyond it while the data as a whole is within the limit.
 *
 * <p>Strangers can create sessions and windows, so each is confined to its share. In return, both
 * may exceed the limit by their reserve, so that full maps do not stop them.
 */
public enum DataKind {
  MAPS(1),
  COUNTERS(1),
  LOCKS(1),
  SESSIONS(2),
  WINDOWS(4);

  static final String WINDOWS_MAP = "__vertx.gossip.windows";

  private static final int RESERVE_DIVISOR = 16;
  private static final long MIN_RESERVE_BYTES = 256 * 1024;

  private final int shareDivisor;

  DataKind(int shareDivisor) {
    this.shareDivisor = shareDivisor;
  }

  /** The kind that a refusable write adds to. */
  public static DataKind of(Operation write) {
    return switch (write.kind()) {
      case LOCK -> LOCKS;
      case ADD, SET_IF -> COUNTERS;
      default -> ofMap(write.name());
    };
  }

  private static DataKind ofMap(String name) {
    return switch (name) {
      case StoredSession.MAP, StoredSession.ENDED_MAP -> SESSIONS;
      case WINDOWS_MAP -> WINDOWS;
      default -> MAPS;
    };
  }

  /** The reserve of what comes and goes in routine work, which has a minimum. */
  static long routineReserve(long limit) {
    return Math.max(MIN_RESERVE_BYTES, limit / RESERVE_DIVISOR);
  }

  private long reserve(long limit) {
    return this == MAPS ? limit / RESERVE_DIVISOR : routineReserve(limit);
  }

  /** The most that this kind can take. */
  public long share(long limit) {
    return Math.max(reserve(limit), limit / shareDivisor);
  }

  /**
   * How much this kind may still grow.
   *
   * @param own what it takes now
   * @param total what all kinds take now
   */
  long room(long limit, long own, long total) {
    long reserve = reserve(limit);
    long margin = shareDivisor > 1 ? reserve : 0;
    // The margin is added last, so that the largest limit cannot overflow.
    long free = Math.min(share(limit) - own - margin, limit - total) + margin;
    return Math.max(0, Math.max(reserve - own, free));
  }
}

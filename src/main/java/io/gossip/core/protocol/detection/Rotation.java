package io.gossip.core.protocol.detection;

import io.gossip.core.protocol.Hash64;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Chooses probe targets so that every member is probed in every probe interval. With independent
 * random orders, a silent member can go unprobed for several seconds.
 *
 * <p>All peers sort the present members by name, and probe the member at the same distance from
 * themselves. They derive the distance from the time, and a round uses each distance once. Peers
 * whose clocks or views differ choose unrelated distances, which amounts to SWIM's random order.
 *
 * <p>Peers of different versions only rotate together if they compute the same distances.
 */
final class Rotation {
  /** One distance in 65,536 is left in place by all passes. */
  private static final int SHUFFLE_PASSES = 16;

  private static final long NEVER = Long.MIN_VALUE;

  private final SwimContext context;
  private long previousPeriod = NEVER;

  Rotation(SwimContext context) {
    this.context = context;
  }

  /** Returns the member whose turn it is, or {@code null} if the caller has to choose one. */
  @Nullable Entry next(long now) {
    if (!context.config().departures().everyoneInTurn()) {
      return null;
    }
    long period = Math.floorDiv(now, context.config().probing().intervalMillis());
    // An overloaded peer misses most periods. If it took only the turns that it happens to meet,
    // it could overlook a member for many rounds.
    boolean inStep = previousPeriod == NEVER || period == previousPeriod + 1;
    previousPeriod = period;
    int others = context.members().othersThan(context.self().entry());
    return inStep && others > 0
        ? context.members().successor(context.self().name, distance(period, others))
        : null;
  }

  /**
   * Returns the caller's choice, or the next member if that was the previous target. One of three
   * members that is cut off would otherwise declare that target failed before it suspects the other
   * member, and take itself for part of a majority.
   */
  @Nullable Entry avoiding(@Nullable Entry previous, @Nullable Entry chosen) {
    if (chosen == null
        || !chosen.equals(previous)
        || !context.config().departures().everyoneInTurn()) {
      return chosen;
    }
    Entry next = context.members().successor(chosen.name(), 1);
    return context.self().is(next.name()) ? context.members().successor(chosen.name(), 2) : next;
  }

  /**
   * Returns a distance from 1 to {@code others}. Each round has its own order, because a failed
   * probe takes the next period too: in a fixed order, one lost member would hide its neighbor from
   * all peers. The order is a swap-or-not shuffle, which needs no table.
   */
  static int distance(long period, int others) {
    long round = Math.floorDiv(period, others);
    int index = Math.floorMod(period, others);
    for (int pass = 0; pass < SHUFFLE_PASSES; pass++) {
      Hash64 key = new Hash64().add(round).add(pass);
      int partner = Math.floorMod(Math.floorMod(key.value(), others) - index, others);
      if (key.add(Math.max(index, partner)).value() < 0) {
        index = partner;
      }
    }
    return index + 1;
  }
}

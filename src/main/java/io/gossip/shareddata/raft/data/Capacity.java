package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.List;
import java.util.Set;

/**
 * Enforces {@code maxDataBytes}.
 *
 * <p>A refusal has to go through the log, because another copy of the same request may have been
 * applied already or may still arrive. The leader therefore replaces the request with a write to a
 * counter of refusals, under the same request number. Deduplication lets only one of the two take
 * effect, and replicas of every version can apply it.
 *
 * <p>The caller must recognize the refusal whichever version responds. It is an increment for the
 * requests whose result never has a positive number. A count or a fencing token has one, so these
 * requests are replaced with a compare-and-set that fails.
 */
public final class Capacity {
  /** The name of the counter of refusals. Applications must not write to it. */
  public static final String REFUSALS = "__vertx.gossip.refusedWrites";

  private static final long IMPOSSIBLE_COUNT = -1;

  /**
   * Counters, locks and remembered outcomes may each take this fraction of the limit however full
   * the maps are. They come and go in routine work: a counter that returns to zero is a new one.
   */
  private static final int RESERVE_DIVISOR = 16;

  private static final long MIN_RESERVE_BYTES = 256 * 1024;

  /** The small records of scheduled jobs and exclusive keyed services. */
  private static final Set<String> OWN_MAPS = Set.of("__vertx.gossip.jobs", "gossip.keyed");

  /** The locks of leaders and singletons, scheduled jobs and exclusive keyed services. */
  private static final List<String> OWN_LOCK_PREFIXES =
      List.of("gossip.leader.", "gossip.job.", "gossip.keyed.");

  private Capacity() {}

  /** Returns the operation, or its refusal if it would exceed the limit. */
  public static Operation admit(
      Operation operation, DataStateMachine state, long limit, PendingGrowth pending) {
    if (!operation.isRefusable() || fits(operation, state, limit, pending)) {
      return operation;
    }
    Operation refusal =
        operation.kind() == Kind.ADD || operation.kind() == Kind.LOCK
            ? Operation.setIf(REFUSALS, IMPOSSIBLE_COUNT, IMPOSSIBLE_COUNT)
            : Operation.add(REFUSALS, 1);
    return refusal.from(operation.caller());
  }

  /** Whether this is the compare-and-set of a refusal, which replicas count like the increment. */
  static boolean isRefusal(Operation setIf) {
    return setIf.name().equals(REFUSALS) && setIf.expectedCount() == IMPOSSIBLE_COUNT;
  }

  /** Whether the outcome is that of a refusal. */
  public static boolean refused(Operation operation, Outcome outcome) {
    return switch (operation.kind()) {
      case ADD -> !outcome.done();
      case LOCK -> outcome.equals(Outcome.REFUSED);
      default -> operation.isRefusable() && outcome.number() > 0;
    };
  }

  /** The state is searched only near the limit. */
  private static boolean fits(
      Operation operation, DataStateMachine state, long limit, PendingGrowth pending) {
    long reserve = Math.max(MIN_RESERVE_BYTES, limit / RESERVE_DIVISOR);
    long answers = state.answerBytes() - reserve;
    if (answers > 0) {
      answers -= state.answerBytesConfirmedBy(operation.caller());
    }
    long free = Math.max(0, limit - state.bytes() - pending.bytes() - Math.max(0, answers));
    String name = operation.name();
    return switch (operation.kind()) {
      case LOCK ->
          LockTable.bytes(name, operation.caller())
                  <= Math.max(free, reserve - state.lockBytes() - pending.lockBytes())
              || OWN_LOCK_PREFIXES.stream().anyMatch(name::startsWith);
      case ADD, SET_IF ->
          Counters.bytes(name)
                  <= Math.max(free, reserve - state.counters().bytes() - pending.counterBytes())
              || !pending.createsCounter(operation, state);
      default ->
          MapStore.maxGrowth(operation) <= free
              || OWN_MAPS.contains(name)
              || state.growth(operation) <= free;
    };
  }
}

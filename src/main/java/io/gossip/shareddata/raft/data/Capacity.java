package io.gossip.shareddata.raft.data;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.List;
import java.util.Set;

/**
 * Enforces {@code maxDataBytes}, as {@link DataKind} divides it.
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
    // Remembered outcomes count only beyond their own reserve.
    long answers = state.answerBytes() - DataKind.routineReserve(limit);
    if (answers > 0) {
      answers -= state.answerBytesConfirmedBy(operation.caller());
    }
    DataKind kind = DataKind.of(operation);
    long room =
        kind.room(
            limit,
            state.countedBytes(kind) + pending.bytes(kind),
            state.countedBytes() + pending.bytes() + Math.max(0, answers));
    String name = operation.name();
    return switch (kind) {
      case LOCKS ->
          LockTable.bytes(name, operation.caller()) <= room
              || OWN_LOCK_PREFIXES.stream().anyMatch(name::startsWith);
      case COUNTERS -> Counters.bytes(name) <= room || !pending.createsCounter(operation, state);
      case MAPS, SESSIONS, WINDOWS ->
          MapStore.maxGrowth(operation) <= room
              || OWN_MAPS.contains(name)
              || state.growth(operation) <= room;
    };
  }

  /**
   * The keys of the unconfirmed sessions that exceed the room that is left for sessions, oldest
   * first. Such sessions do not count towards the limit, so that they never cause a refusal.
   */
  public static List<Bytes> evictable(DataStateMachine state, long limit, int most) {
    if (state.countedBytes() == state.bytes()) {
      return List.of();
    }
    DataKind kind = DataKind.SESSIONS;
    return state.unconfirmedBeyond(
        kind.room(limit, state.countedBytes(kind), state.countedBytes()), most);
  }
}

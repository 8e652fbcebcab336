package io.gossip.shareddata.raft.data;

import io.gossip.shareddata.raft.data.DataStateMachine.Waiting;
import io.gossip.shareddata.raft.model.HeapSize;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queues of all held locks. The first request in a queue holds the lock. No operation on a lock
 * searches its queue, because serving all waiters would then take quadratic time on every replica.
 */
final class LockTable {
  /**
   * A request in a queue of its own and in the latest snapshot. Its node may have a replica too, so
   * this includes what that node keeps for the caller.
   */
  private static final int REQUEST_OVERHEAD = 1_000;

  private record RequestId(String node, long life, long number) {
    static RequestId of(Caller owner) {
      return new RequestId(owner.node(), owner.life(), owner.number());
    }

    /**
     * The request that an operation refers to. It includes the caller's life, so that no call can
     * release a lock that was granted in another life.
     */
    static RequestId referredToBy(Operation operation) {
      Caller caller = operation.caller();
      return new RequestId(caller.node(), caller.life(), operation.lockRequest());
    }
  }

  private Consumer<Waiting> granted;

  /**
   * Only the first request of a queue has a token, which is lower than that of any later log entry.
   * Sorted, so that a part of the locks can be listed without visiting the others.
   */
  private final NavigableMap<String, Map<RequestId, Waiting>> queues = new TreeMap<>();

  /** How many locks each node holds. */
  private final Map<String, Integer> holders = new TreeMap<>();

  private long bytes;

  LockTable(Consumer<Waiting> granted) {
    this.granted = granted;
  }

  void onGranted(Consumer<Waiting> listener) {
    granted = listener;
  }

  int size() {
    return queues.size();
  }

  long bytes() {
    return bytes;
  }

  static long bytes(String lock, Caller owner) {
    return REQUEST_OVERHEAD + 2 * HeapSize.of(lock) + HeapSize.of(owner.node());
  }

  Stream<Waiting> held() {
    return queues.values().stream().map(LockTable::first);
  }

  @Nullable Waiting heldAfter(@Nullable String lock) {
    var next = lock == null ? queues.firstEntry() : queues.higherEntry(lock);
    return next == null ? null : first(next.getValue());
  }

  List<String> holders() {
    return List.copyOf(holders.keySet());
  }

  int waiting(String lock) {
    return Objects.requireNonNull(queues.get(lock)).size() - 1;
  }

  /** Visits the requests of each lock in the order of its queue. */
  void forEach(Consumer<Waiting> action) {
    queues.values().forEach(queue -> queue.values().forEach(action));
  }

  /** Appends a request to the queue of its lock. */
  void add(Waiting request) {
    assert request.fence() > 0 != queues.containsKey(request.lock()) : request;
    queues
        .computeIfAbsent(request.lock(), first -> new LinkedHashMap<>(2))
        .put(RequestId.of(request.owner()), request);
    account(request, 1);
  }

  private void account(@Nullable Waiting request, int sign) {
    if (request == null) {
      return;
    }
    bytes += sign * bytes(request.lock(), request.owner());
    if (request.fence() > 0) {
      holders.merge(request.owner().node(), sign, (a, b) -> a + b == 0 ? null : a + b);
    }
  }

  void clear() {
    queues.clear();
    holders.clear();
    bytes = 0;
  }

  Outcome holder(Operation read) {
    Waiting request = queues.getOrDefault(read.name(), Map.of()).get(RequestId.referredToBy(read));
    return request == null
        ? Outcome.of(false, DataStateMachine.NOT_WAITING)
        : Outcome.of(request.fence() > 0, request.fence());
  }

  /** Queues a request. {@code token} is the fencing token of a grant by this log entry. */
  Outcome lock(Operation operation, long token, long now) {
    long fence = queues.containsKey(operation.name()) ? 0 : token;
    add(new Waiting(operation.name(), operation.caller(), fence, now));
    return Outcome.of(fence > 0, fence);
  }

  /** {@code GIVE_UP} only ends the wait: a request that has got the lock meanwhile keeps it. */
  Outcome unlock(Operation operation, long token, long now) {
    Map<RequestId, Waiting> queue = queues.get(operation.name());
    if (queue == null) {
      return Outcome.of(false);
    }
    Waiting holder = first(queue);
    RequestId request = RequestId.referredToBy(operation);
    boolean holds = request.equals(RequestId.of(holder.owner()));
    if (operation.kind() == Kind.GIVE_UP && holds) {
      return Outcome.of(true, holder.fence());
    }
    assert !holds || holder.fence() < token : holder + " is released at " + token;
    account(queue.remove(request), -1);
    grantNext(operation.name(), queue, token, now);
    return Outcome.of(holds);
  }

  /** Removes all requests of a node, and passes its locks on. */
  void removeNode(String node, long token, long now) {
    for (Map<RequestId, Waiting> queue : List.copyOf(queues.values())) {
      String lock = first(queue).lock();
      for (RequestId request : List.copyOf(queue.keySet())) {
        if (request.node.equals(node)) {
          account(queue.remove(request), -1);
        }
      }
      grantNext(lock, queue, token, now);
    }
  }

  private void grantNext(String lock, Map<RequestId, Waiting> queue, long token, long now) {
    if (queue.isEmpty()) {
      queues.remove(lock);
    } else if (first(queue).fence() == 0) {
      Waiting holder = new Waiting(lock, first(queue).owner(), token, now);
      account(queue.put(RequestId.of(holder.owner()), holder), -1);
      account(holder, 1);
      granted.accept(holder);
    }
  }

  private static Waiting first(Map<RequestId, Waiting> queue) {
    return queue.values().iterator().next();
  }
}

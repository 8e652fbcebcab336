package io.gossip.raft.data;

import io.gossip.raft.data.DataStateMachine.Waiting;
import io.gossip.raft.model.Operation;
import io.gossip.raft.model.Operation.Caller;
import io.gossip.raft.model.Operation.Kind;
import io.gossip.raft.model.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The queues of all held locks. The first request in a queue holds the lock. No operation on a lock
 * searches its queue, because serving all waiters would then take quadratic time on every replica.
 */
final class LockTable {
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
  private final Map<String, Map<RequestId, Waiting>> queues = new LinkedHashMap<>();

  LockTable(Consumer<Waiting> granted) {
    this.granted = granted;
  }

  void onGranted(Consumer<Waiting> listener) {
    granted = listener;
  }

  List<Waiting> held() {
    return queues.values().stream().map(LockTable::first).toList();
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
    queues
        .computeIfAbsent(request.lock(), first -> new LinkedHashMap<>(2))
        .put(RequestId.of(request.owner()), request);
  }

  void clear() {
    queues.clear();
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
    queue.remove(request);
    grantNext(operation.name(), queue, token, now);
    return Outcome.of(holds);
  }

  /** Removes all requests of a node, and passes its locks on. */
  void removeNode(String node, long token, long now) {
    for (Map.Entry<String, Map<RequestId, Waiting>> lock : List.copyOf(queues.entrySet())) {
      lock.getValue().keySet().removeIf(request -> request.node.equals(node));
      grantNext(lock.getKey(), lock.getValue(), token, now);
    }
  }

  private void grantNext(String lock, Map<RequestId, Waiting> queue, long token, long now) {
    if (queue.isEmpty()) {
      queues.remove(lock);
    } else if (first(queue).fence() == 0) {
      Waiting holder = new Waiting(lock, first(queue).owner(), token, now);
      queue.put(RequestId.of(holder.owner()), holder);
      granted.accept(holder);
    }
  }

  private static Waiting first(Map<RequestId, Waiting> queue) {
    return queue.values().iterator().next();
  }
}

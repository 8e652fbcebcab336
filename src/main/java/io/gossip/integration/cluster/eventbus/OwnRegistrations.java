package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.internal.Registrations;
import io.gossip.member.Bytes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * This node's consumers. Changes are published in batches, and the next batch accumulates while one
 * is in flight, so that thousands of consumers register quickly. Used only on the peer's context.
 */
public final class OwnRegistrations {
  /** The longest wait for the previous batch, which a dead member would otherwise hold up. */
  private static final long MOST_GATHERING_MILLIS = 10;

  /** The pause before a rejected write is retried, unless another write comes first. */
  private static final long AGAIN_MILLIS = 1_000;

  private final Vertx vertx;
  private final String id;
  private final String run;
  private final BusNodes nodes;
  private final Function<Map<String, Bytes>, Future<Void>> group;
  private final Map<String, Set<RegistrationInfo>> byAddress = new HashMap<>();

  /** The number of cluster-wide handlers of each address, by state key. */
  private final Map<String, TreeMap<String, Integer>> byKey = new HashMap<>();

  /** The keys whose last write was rejected. They are included in the next one. */
  private final Set<String> owed = new TreeSet<>();

  private Batch next = new Batch();
  private boolean writing;

  /** Whether a retry is scheduled. */
  private boolean again;

  private record Change(String address, RegistrationInfo info, Promise<Void> done) {}

  private static final class Batch {
    final Set<String> keys = new TreeSet<>();
    final List<Change> added = new ArrayList<>();
    final List<Change> removed = new ArrayList<>();
  }

  /**
   * Starts without registrations.
   *
   * @param vertx the peer's Vert.x instance
   * @param group writes state keys, and completes when all present members have them
   */
  public OwnRegistrations(
      Vertx vertx,
      String id,
      String run,
      BusNodes nodes,
      Function<Map<String, Bytes>, Future<Void>> group) {
    this.vertx = vertx;
    this.id = id;
    this.run = run;
    this.nodes = nodes;
    this.group = group;
  }

  /** Adds a handler. Completes when all other nodes know of it. */
  public Future<Void> add(String address, RegistrationInfo info) {
    byAddress.computeIfAbsent(address, first -> new HashSet<>()).add(info);
    return changed(address, info, next.added);
  }

  /** Removes a handler. Completes when all other nodes know of the removal. */
  public Future<Void> remove(String address, RegistrationInfo info) {
    forget(address, info);
    return changed(address, info, next.removed);
  }

  private void forget(String address, RegistrationInfo info) {
    Set<RegistrationInfo> left = byAddress.get(address);
    if (left != null && left.remove(info) && left.isEmpty()) {
      byAddress.remove(address);
    }
  }

  private Future<Void> changed(String address, RegistrationInfo info, List<Change> waiting) {
    count(address);
    if (info.localOnly()) {
      return Future.succeededFuture();
    }
    Change change = new Change(address, info, Promise.promise());
    waiting.add(change);
    next.keys.add(Registrations.key(address));
    write();
    return change.done().future();
  }

  private void count(String address) {
    Set<RegistrationInfo> all = byAddress.getOrDefault(address, Set.of());
    nodes.own(id, address, all.size());
    int shared = (int) all.stream().filter(info -> !info.localOnly()).count();
    nodes.localOnly(address, shared == 0 && !all.isEmpty());
    TreeMap<String, Integer> told =
        byKey.computeIfAbsent(Registrations.key(address), first -> new TreeMap<>());
    if (shared == 0) {
      told.remove(address);
    } else {
      told.put(address, shared);
    }
  }

  /** Writes in the next turn of the event loop, so that all changes of this turn share a batch. */
  private void write() {
    if (!writing && !next.keys.isEmpty()) {
      writing = true;
      vertx.runOnContext(later -> writeNow());
    }
  }

  private void writeNow() {
    Batch batch = next;
    next = new Batch();
    batch.keys.addAll(owed);
    owed.clear();
    Map<String, Bytes> values = new TreeMap<>();
    for (String key : batch.keys) {
      values.put(key, Registrations.encode(run, byKey.getOrDefault(key, new TreeMap<>())));
    }
    Future<Void> known = group.apply(values);
    known.onComplete(done -> told(batch), problem -> refused(batch, problem));
    Future<Void> late = vertx.timer(MOST_GATHERING_MILLIS, TimeUnit.MILLISECONDS).mapEmpty();
    Future.any(known.otherwiseEmpty(), late)
        .onComplete(
            either -> {
              writing = false;
              write();
            });
  }

  private void writeOwed() {
    again = false;
    next.keys.addAll(owed);
    owed.clear();
    write();
  }

  private static void told(Batch batch) {
    batch.added.forEach(change -> change.done().complete());
    batch.removed.forEach(change -> change.done().complete());
  }

  /**
   * Handles a write that failed because the state is full or the peer has left. Additions are
   * undone and fail. Removals stay in effect, and are published with the next batch or after a
   * rejoin.
   */
  private void refused(Batch batch, Throwable problem) {
    (batch.added.isEmpty() ? owed : next.keys).addAll(batch.keys);
    if (!again) {
      again = true;
      vertx.setTimer(AGAIN_MILLIS, due -> writeOwed());
    }
    for (Change change : batch.added) {
      forget(change.address(), change.info());
      count(change.address());
      change.done().fail(problem);
    }
    batch.removed.forEach(change -> change.done().complete());
  }
}

package io.gossip.integration.cluster.eventbus;

import io.gossip.bus.Registrations;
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
  /** No batch waits longer for the one before it: somebody may have died who should answer. */
  private static final long MOST_GATHERING_MILLIS = 10;

  /** Until a refused write is tried again, should nothing else be written before. */
  private static final long AGAIN_MILLIS = 1_000;

  private final Vertx vertx;
  private final String id;
  private final String run;
  private final ClusterNodes nodes;
  private final Function<Map<String, Bytes>, Future<Void>> group;
  private final Map<String, Set<RegistrationInfo>> byAddress = new HashMap<>();

  /** By state key, how many handlers others may reach at each address. */
  private final Map<String, TreeMap<String, Integer>> byKey = new HashMap<>();

  /** Keys whose last write was refused: they go with the next. */
  private final Set<String> owed = new TreeSet<>();

  private Batch next = new Batch();
  private boolean writing;

  /** Whether a timer runs for what was refused. */
  private boolean again;

  private record Change(String address, RegistrationInfo info, Promise<Void> done) {}

  private static final class Batch {
    final Set<String> keys = new TreeSet<>();
    final List<Change> added = new ArrayList<>();
    final List<Change> removed = new ArrayList<>();
  }

  /**
   * Nothing yet.
   *
   * @param vertx whose context the peer runs on
   * @param group writes state keys; done when all who are present hold them
   */
  public OwnRegistrations(
      Vertx vertx,
      String id,
      String run,
      ClusterNodes nodes,
      Function<Map<String, Bytes>, Future<Void>> group) {
    this.vertx = vertx;
    this.id = id;
    this.run = run;
    this.nodes = nodes;
    this.group = group;
  }

  /** Adds a handler; done when all other nodes know of it. */
  public Future<Void> add(String address, RegistrationInfo info) {
    byAddress.computeIfAbsent(address, first -> new HashSet<>()).add(info);
    return changed(address, info, next.added);
  }

  /** Removes a handler; done when all other nodes know of it. */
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

  /** In the next turn, so that whatever comes in this one goes along. */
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
   * What could not be told, because there is no room for more or the peer has left its group, was
   * never added. A removal counts all the same, and others hear of it with the next batch, or as
   * soon as the peer is back in its group.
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

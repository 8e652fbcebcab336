package io.gossip.stack;

import io.gossip.client.KeyedOptions;
import io.gossip.keyed.Result;
import io.gossip.keyed.Task;
import io.gossip.stack.Carts.Cart;
import io.gossip.stack.Carts.Request;
import io.gossip.stack.Faults.Fault;
import io.gossip.stack.Faults.Kind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Judges keyed services by the calls of the application's functions and by its store. */
final class CartOracle {
  /** The time after a fault in which its effects may still fail a request or unseat an instance. */
  private static final long AFTERMATH_MILLIS = 30_000;

  /** It includes the wait for an answer of the other servers, on connections that may break. */
  private static final long PUNCTUAL_MILLIS = 2_000;

  private final Cluster cluster;
  private final Journal journal;
  private final Faults faults;

  /** The instances of each key, in the order of their loads. */
  private final Map<String, List<Cart>> instances = new HashMap<>();

  /** For each sender and key, the latest judged request that is known to have run. */
  private final Map<List<Object>, Request> lastRun = new HashMap<>();

  private int turns;

  CartOracle(Cluster cluster) {
    this.cluster = cluster;
    this.journal = cluster.journal;
    this.faults = cluster.faults;
  }

  void loading(Cart cart) {
    List<Cart> earlier = instances.computeIfAbsent(cart.key, first -> new ArrayList<>());
    if (!earlier.isEmpty() && cluster.setup.exclusive()) {
      checkToken(earlier.get(earlier.size() - 1), cart);
    }
    for (Cart other : earlier) {
      if (other.endedAt == Long.MAX_VALUE
          && other.process.up()
          && !other.process.equals(cart.process)) {
        checkSecondInstance(other, cart);
      }
    }
    earlier.add(cart);
  }

  private void checkToken(Cart previous, Cart cart) {
    boolean rises =
        cart.token > previous.token
            || (cart.token == previous.token && cart.process.equals(previous.process));
    // A member that is paused after its confirmation loads late, with the token from before.
    if (!rises && !previous.diverged && !cart.diverged && !justResumed(cart.process)) {
      journal.broken(
          Rule.TOKENS_RISE,
          "%s loads %s with %d after %s with %d"
              .formatted(cart.process, cart.key, cart.token, previous.process, previous.token));
    }
  }

  private void checkSecondInstance(Cart first, Cart second) {
    String evidence = second.process + " loads " + second.key + ", which is on " + first.process;
    // The minority may load its own keys, of which the majority had no instance before the cut.
    if (faults
        .cutBetween(second.process, first.process)
        .filter(cut -> first.loadedAt < cut.start)
        .isPresent()) {
      journal.broken(Rule.MINORITY_WAITS, evidence);
    } else if (faults.between(first.loadedAt - AFTERMATH_MILLIS, second.loadedAt).stream()
        .allMatch(each -> each.kind == Kind.OVERLOAD)) {
      journal.broken(Rule.ONE_INSTANCE, evidence);
    }
  }

  /** Runs a function of an instance. Only one that has exceeded its time limit may be overtaken. */
  Future<Void> function(Cart cart, Task task, Supplier<Future<Void>> body) {
    long start = cart.process.now();
    if (task.worker() != cart.worker
        || (cart.busySince >= 0 && start - cart.busySince < KeyedOptions.DEFAULT_TIMEOUT_MILLIS)) {
      journal.broken(Rule.ONE_AT_A_TIME, cart.process + " runs " + cart.key + " out of turn");
    }
    cart.busySince = start;
    return body.get()
        .andThen(
            done -> {
              cart.busySince = -1;
              cart.tickFrom += cart.process.now() - start;
            });
  }

  /** Runs a quick timer. The time that its key has spent in other functions does not count. */
  Future<Void> tick(Cart cart, Task task) {
    long late = cart.process.now() - cart.tickFrom;
    if (late > PUNCTUAL_MILLIS
        && !faults.recently(late + AFTERMATH_MILLIS, CartOracle::maySilenceAServer)) {
      journal.broken(
          Rule.TIMERS_PUNCTUAL,
          "%s runs a timer of %s %d ms late".formatted(cart.process, cart.key, late));
    }
    cart.tickFrom = cart.process.now() + Carts.TICK_MILLIS;
    return function(cart, task, Future::succeededFuture);
  }

  private static boolean maySilenceAServer(Fault fault) {
    return fault.kind == Kind.KILL || (fault.kind.separates() && fault.kind != Kind.SILENT_CLIENTS);
  }

  /** Checks a process that was told to stop this long ago. Only a pause excuses it. */
  void graceEnded(AppProcess process, long millis) {
    long unreleased = liveOn(process).filter(cart -> cart.releasedAt == Long.MAX_VALUE).count();
    if (unreleased > 0 && faults.pausedMillis(process.machine, process.now() - millis) == 0) {
      journal.broken(Rule.RELEASED_IN_TIME, process + " has not released " + unreleased + " keys");
    }
  }

  void running(Request request, Cart cart) {
    request.turn = ++turns;
    if (request.cart != null) {
      journal.broken(Rule.AT_MOST_ONCE, "request " + request.id + " runs twice");
    }
    long late = cart.process.now() - request.call.start - Carts.TIMEOUT_MILLIS;
    // A process that is paused as it makes a request counts the timeout from its resumption.
    if (late > 0 && late > faults.pausedMillis(request.call.caller.machine, request.call.start)) {
      journal.broken(
          Rule.DEADLINE, "request " + request.id + " runs " + late + " ms after its timeout");
    }
    if (cluster.setup.exclusive()) {
      checkExclusive(cart);
    }
  }

  /** An instance starts no request after another member has loaded its key. */
  private void checkExclusive(Cart cart) {
    List<Cart> all = instances.get(cart.key);
    for (Cart later : all.subList(all.lastIndexOf(cart) + 1, all.size())) {
      if (later.token > cart.token
          && cart.process.now() - later.loadedAt > 0
          && !later.diverged
          && !cluster.copies.groupsMayDiverge()) {
        journal.broken(
            Rule.ONE_INSTANCE,
            "%s still serves %s, which %s has loaded"
                .formatted(cart.process, cart.key, later.process));
      }
    }
  }

  private boolean justResumed(AppProcess process) {
    return faults.pausedMillis(process.machine, process.now() - 100) > 0;
  }

  void ended(Request request, Result result) {
    if (request.result != null) {
      journal.broken(Rule.AT_MOST_ONCE, "request " + request.id + " ends again: " + result.kind());
    }
  }

  void killed(AppProcess process) {
    liveOn(process).forEach(cart -> cart.killed = true);
  }

  private Stream<Cart> liveOn(AppProcess process) {
    return instances.values().stream()
        .flatMap(List::stream)
        .filter(cart -> cart.process.equals(process) && cart.endedAt == Long.MAX_VALUE);
  }

  void judge(Request request, boolean stored, boolean selfHealing) {
    Result.Kind outcome = request.result == null ? Result.Kind.UNKNOWN : request.result.kind();
    if (outcome != Result.Kind.UNKNOWN
        && (outcome == Result.Kind.NOT_RUN) != (request.cart == null)) {
      journal.broken(
          Rule.AT_MOST_ONCE,
          "request %d ended as %s, and has run: %b"
              .formatted(request.id, outcome, request.cart != null));
    }
    if (outcome != Result.Kind.UNKNOWN && request.cart != null) {
      Request earlier = lastRun.put(List.of(request.call.caller, request.cart.key), request);
      if (earlier != null && earlier.turn > request.turn) {
        journal.broken(Rule.IN_ORDER, "request " + request.id + " ran before " + earlier.id);
      }
    }
    if (outcome == Result.Kind.SUCCEEDED && request.cart != null) {
      Fate fate = stored ? Fate.SERVED : excuse(request.cart);
      journal.updates.merge(fate, 1, Integer::sum);
      if (fate == Fate.LOST) {
        journal.broken(
            Rule.UPDATE_KEPT,
            "the store lacks an update of %s that %s ran at %s"
                .formatted(request.cart.key, request.cart.process, journal.at(request.call.end)));
      }
    }
    // Accidents that need an operator can stop an exclusive service for any length of time.
    Calls.Call call = request.call;
    if (call.failure != null
        && (selfHealing || !cluster.setup.exclusive())
        && faults
            .between(call.start - AFTERMATH_MILLIS, call.start + Carts.TIMEOUT_MILLIS)
            .isEmpty()) {
      journal.broken(Rule.NO_FAILED_REQUEST, call.toString());
    }
  }

  private Fate excuse(Cart cart) {
    if (!cluster.setup.writeBehind()) {
      return Fate.LOST;
    }
    if (cart.killed) {
      return Fate.UNSAVED_AT_KILL;
    }
    long end = Math.min(cart.endedAt, cart.process.endedAt());
    if (faults.between(Math.min(cart.releasedAt, end), end).stream()
        .anyMatch(each -> each.kind == Kind.STORE_DOWN)) {
      return Fate.STORE_DOWN_AT_RELEASE;
    }
    List<Fault> separations =
        faults.between(cart.loadedAt - AFTERMATH_MILLIS, end).stream()
            .filter(each -> each.kind.separates())
            // Clients may be voters, which an exclusive service needs.
            .filter(
                each ->
                    each.kind != Kind.SILENT_CLIENTS
                        || (cluster.setup.exclusive() && cluster.setup.raft()))
            .toList();
    boolean inMajority =
        separations.isEmpty()
            || (separations.size() == 1 && sparedBy(separations.get(0), cart.process.machine));
    // A token from another Raft group can be higher than those that this instance's group has.
    boolean outbid =
        cluster.setup.exclusive()
            && instances.get(cart.key).stream()
                .anyMatch(
                    other -> other.diverged && other.token > cart.token && other.loadedAt <= end);
    return inMajority && !outbid ? Fate.LOST : Fate.INSTANCE_CUT_OFF;
  }

  private static boolean sparedBy(Fault fault, Machine machine) {
    return (fault.kind == Kind.CUT || fault.kind == Kind.PAUSE)
        && fault.millis() <= Faults.SHORT_CUT_MILLIS
        && !fault.affected.contains(machine);
  }
}

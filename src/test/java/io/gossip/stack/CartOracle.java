package io.gossip.stack;

import io.gossip.client.KeyedOptions;
import io.gossip.services.keyed.Result;
import io.gossip.services.keyed.Task;
import io.gossip.stack.Carts.Cart;
import io.gossip.stack.Carts.Request;
import io.gossip.stack.Faults.Kind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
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
  private final Groups groups;
  final Sides sides;

  /** The instances of each key, in the order of their loads. */
  private final Map<String, List<Cart>> instances = new HashMap<>();

  /** For each sender and key, the latest judged request that is known to have run. */
  private final Map<List<Object>, Request> lastRun = new HashMap<>();

  /** The moments at which an exclusive service may have lacked its shared data. */
  private final NavigableSet<Long> withoutData = new TreeSet<>();

  private int seenCalls;
  private int turns;

  /** Timeouts exclude a caller's search for seeds, which is over when one of its requests runs. */
  private final Map<AppProcess, Long> searchEnds = new HashMap<>();

  CartOracle(Cluster cluster) {
    this.cluster = cluster;
    this.journal = cluster.journal;
    this.faults = cluster.faults;
    this.groups = cluster.groups;
    this.sides = new Sides(cluster);
    declareChecks(journal.coverage);
  }

  private void declareChecks(Coverage coverage) {
    coverage.addWithoutExcuse(Rule.AT_MOST_ONCE, Rule.IN_ORDER, Rule.ONE_AT_A_TIME);
    coverage.add(Rule.DEADLINE, process -> process.pausedWithin(Carts.TIMEOUT_MILLIS));
    coverage.add(
        Rule.RELEASED_IN_TIME, process -> process.pausedWithin(KeyedAccidents.GRACE_MILLIS));
    coverage.add(Rule.TIMERS_PUNCTUAL, process -> timerMayWait(process, PUNCTUAL_MILLIS));
    coverage.add(
        Rule.NO_FAILED_REQUEST,
        process -> requestMayFail(process.now(), process.now(), any -> true));
    coverage.add(Rule.ONE_INSTANCE, "loads of keys", this::mayHaveTwin);
    coverage.add(
        Rule.MINORITY_WAITS,
        "in a short cut",
        process ->
            cluster.running().stream()
                .allMatch(other -> faults.cutBetween(process, other).isEmpty()));
    coverage.add(
        Rule.UPDATE_KEPT,
        process ->
            cluster.setup.writeBehind()
                && (cluster.store.down
                    || unprotected(process, process.now())
                    || (cluster.setup.exclusive() && groups.diverged())));
    if (cluster.setup.exclusive()) {
      coverage.add(Rule.ONE_INSTANCE, "exclusive keys", groups::apartFromAny);
      coverage.add(Rule.TOKENS_RISE, "keys", process -> justResumed(process) || groups.diverged());
    }
  }

  void loading(Cart cart) {
    List<Cart> earlier = instances.computeIfAbsent(cart.key, first -> new ArrayList<>());
    for (Cart other : earlier) {
      if (cluster.setup.exclusive()) {
        checkToken(other, cart);
      }
      if (other.endedAt == Long.MAX_VALUE
          && other.process.up()
          && !other.process.equals(cart.process)) {
        checkSecondInstance(other, cart);
        other.contestedAt = Math.min(other.contestedAt, cart.loadedAt);
        cart.contestedAt = cart.loadedAt;
      } else if (sides.apartSince(cart.process, other.process, other.loadedAt)) {
        // The other instance has ended, but its process has yet to report the key as taken.
        cart.contestedAt = cart.loadedAt;
      }
    }
    earlier.add(cart);
  }

  private void checkToken(Cart previous, Cart cart) {
    boolean rises =
        cart.token > previous.token
            || (cart.token == previous.token && cart.process.equals(previous.process));
    // A member that is paused after its confirmation loads late, with the token from before.
    if (!rises && !justResumed(cart.process) && !groups.unrelated(previous.source, cart.source)) {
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
    } else if (!mayHaveTwin(first.process) && !mayHaveTwin(second.process)) {
      journal.broken(Rule.ONE_INSTANCE, evidence);
    }
  }

  /** Whether a key may be loaded here and elsewhere, without a release in between. */
  private boolean mayHaveTwin(AppProcess process) {
    return cluster.reach.disturbed(process, AFTERMATH_MILLIS)
        || (cluster.setup.exclusive() && groups.apartFromAny(process));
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
    if (late > PUNCTUAL_MILLIS && !timerMayWait(cart.process, late)) {
      journal.broken(
          Rule.TIMERS_PUNCTUAL,
          "%s runs a timer of %s %d ms late".formatted(cart.process, cart.key, late));
    }
    cart.tickFrom = cart.process.now() + Carts.TICK_MILLIS;
    return function(cart, task, Future::succeededFuture);
  }

  /** A server holds its timers while other servers are silent. */
  private boolean timerMayWait(AppProcess process, long late) {
    long millis = late + AFTERMATH_MILLIS;
    return faults.recently(
        millis,
        fault ->
            fault.kind == Kind.KILL
                ? fault.affected.get(0).server
                : fault.kind.separates()
                    && fault.kind != Kind.SILENT_CLIENTS
                    && cluster.reach.disturbed(process, millis));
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
    long searchEnd =
        searchEnds.computeIfAbsent(
            request.call.caller,
            caller -> Math.min(caller.now(), caller.startedAt + Faults.SHORT_CUT_MILLIS));
    long start = Math.max(request.call.start, searchEnd);
    long late = cart.process.now() - start - Carts.TIMEOUT_MILLIS;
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
          && !groups.unrelated(later.source, groups.source(cart.process))) {
        journal.broken(
            Rule.ONE_INSTANCE,
            "%s still serves %s, which %s has loaded"
                .formatted(cart.process, cart.key, later.process));
      }
    }
  }

  private boolean justResumed(AppProcess process) {
    return process.pausedWithin(100);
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

  void judge(Request request, boolean stored) {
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
      if (!stored) {
        journal.lastLostUpdateAt = Math.max(journal.lastLostUpdateAt, request.call.end);
      }
      if (fate == Fate.LOST) {
        journal.broken(
            Rule.UPDATE_KEPT,
            "the store lacks an update of %s that %s ran at %s%s"
                .formatted(
                    request.cart.key,
                    request.cart.process,
                    journal.at(request.call.end),
                    request.cart.rival == null
                        ? ""
                        : "; "
                            + request.cart.rival.process
                            + " overtook it at "
                            + journal.at(request.cart.staleAt)));
      }
    }
    Calls.Call call = request.call;
    if (call.failure != null
        && !(request.cart != null && outbid(request.cart))
        && !requestMayFail(
            call.start,
            call.start + Carts.TIMEOUT_MILLIS,
            fault -> !(request.awaitedByStop && fault.equals(call.caller.downtime)))) {
      journal.broken(Rule.NO_FAILED_REQUEST, call.toString());
    }
  }

  /** Every sender uses keys on every server, so a fault of one member affects all senders. */
  private boolean requestMayFail(long from, long to, Predicate<Faults.Fault> excuses) {
    return faults.between(from - AFTERMATH_MILLIS, to).stream().anyMatch(excuses)
        || !withoutData.subSet(from - Carts.TIMEOUT_MILLIS, to + Carts.TIMEOUT_MILLIS).isEmpty();
  }

  /**
   * Call it if the accidents may leave shared data waiting for an operator. An exclusive service is
   * then excused while the groups diverge or the application's writes fail.
   */
  void allowDataOutages() {
    cluster.every(
        1_000,
        () -> {
          List<Calls.Call> ended = cluster.calls.ended;
          if (groups.diverged()
              || ended.subList(seenCalls, ended.size()).stream()
                  .anyMatch(each -> each.kind == Calls.Kind.SHARED_DATA && each.failure != null)) {
            withoutData.add(cluster.time.now());
          }
          seenCalls = ended.size();
        });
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
    if (outbid(cart)) {
      return Fate.UNRELATED_TOKEN;
    }
    long unseatedAt = Math.min(cart.staleAt, Math.min(cart.releasedAt, end));
    boolean loadedElsewhere =
        cart.contestedAt <= unseatedAt
            || (cart.rival != null && !cart.rival.process.equals(cart.process));
    boolean cutOff = sides.cutOff(cart.process, unseatedAt - AFTERMATH_MILLIS, unseatedAt);
    return (cutOff || loadedElsewhere) && unprotected(cart.process, unseatedAt)
        ? Fate.INSTANCE_CUT_OFF
        : Fate.LOST;
  }

  private boolean unprotected(AppProcess process, long moment) {
    return cluster.reach.unprotected(process, moment - AFTERMATH_MILLIS, moment);
  }

  /** Whether the store refuses an instance because of a token from another Raft group. */
  private boolean outbid(Cart cart) {
    if (!cluster.setup.exclusive() || cart.rival == null) {
      return false;
    }
    return cart.rival.loadedAt < cart.loadedAt
        ? groups.unrelated(cart.rival.source, cart.source)
        : groups.unrelated(cart.source, cart.rival.source);
  }
}

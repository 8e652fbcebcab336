package io.gossip.keyed;

import io.gossip.keyed.KeyedMessage.Cleared;
import io.gossip.keyed.KeyedMessage.Released;
import io.gossip.keyed.KeyedMessage.Request;
import io.gossip.keyed.KeyedMessage.Waiting;
import io.gossip.keyed.Slot.Stage;
import io.gossip.keyed.Timers.Timer;
import io.gossip.member.Printable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The serving side of an endpoint: the life cycle of its instances. A key is loaded after the
 * {@link Handover}, once there is room for it and, in an exclusive service, after {@link Fencing}
 * has confirmed it. It then runs its requests and timers one at a time until it is idle or evicted.
 * Loads, timers and releases each follow a {@link Pace}.
 */
final class Instances {
  /** How long a task may wait for its worker. Without a limit, a blocked one would hold a drain. */
  static final long MAX_QUEUE_MILLIS = 60_000;

  /** Spreads consecutive numbers over all longs. */
  private static final long TASK_ID_STEP = 0x9e3779b97f4a7c15L;

  private final Peers peers;
  private final Fencing fencing;
  private final Takeovers takeovers;
  private final KeyedEffects effects;
  private final Counts counts;
  private final Handover handover;
  private final Mailboxes mailboxes = new Mailboxes();
  private final Timers timers = new Timers();
  private final Pace loadPace = new Pace();
  private final Pace timerPace = new Pace();
  private final Pace releasePace = new Pace();
  private final Map<String, Slot> slots = new HashMap<>();

  /** The instances without a request. A timer leaves them in their place. */
  private final SlotList idle = new SlotList();

  /** The instances that load or handle a request, or that end after their timer. */
  private final SlotList busy = new SlotList();

  private final SlotList retired = new SlotList();

  /** The retired instances for whose release a request waits, here or on another server. */
  private final SlotList wanted = new SlotList();

  /** In the order in which the releases began. */
  private final SlotList inRelease = new SlotList();

  private final Map<Slot, Timer> inTimer = new LinkedHashMap<>();

  /** The slots that wait for room. */
  private final Set<Slot> admitting = new LinkedHashSet<>();

  /** The slots that have room, with the roster read that each waits for, if any. */
  private final Map<Slot, Long> admitted = new LinkedHashMap<>();

  /** The slots whose keys a server that cannot be asked may still run, with its name. */
  private final Map<Slot, String> reserved = new LinkedHashMap<>();

  /** The claimed keys that a removed server may still run. The claimant may not know of it. */
  private final Set<String> withheld = new LinkedHashSet<>();

  /** The slots without an instance for which a load or a release waits. */
  private final Set<Slot> hurried = new LinkedHashSet<>();

  private final List<Integer> workers = new ArrayList<>();
  private final Map<Integer, Integer> instancesByWorker = new HashMap<>();
  private Settings settings = new Settings(false, 1, 1, 1);
  private int nextWorker;
  private int active;
  private int evicted;

  /** The instances that are retired or in their release. */
  private int ending;

  private long lastTaskId;
  private long lastRelease = Long.MIN_VALUE;

  Instances(
      Peers peers, Fencing fencing, Takeovers takeovers, KeyedEffects effects, Counts counts) {
    this.peers = peers;
    this.fencing = fencing;
    this.takeovers = takeovers;
    this.effects = effects;
    this.counts = counts;
    this.handover = new Handover(peers);
    this.lastTaskId = peers.self.status.session();
  }

  Settings settings() {
    return settings;
  }

  int active() {
    return active;
  }

  @Nullable Slot slot(String key) {
    return slots.get(key);
  }

  int waitingRequests() {
    return mailboxes.count();
  }

  boolean hasWorkers() {
    return !workers.isEmpty();
  }

  boolean uses(int worker) {
    return instancesByWorker.containsKey(worker);
  }

  void addWorker(int worker, Settings given) {
    settings = given;
    workers.add(worker);
  }

  void removeWorker(long now, int worker) {
    workers.remove(Integer.valueOf(worker));
    evict(now, Ending.MOVED, slot -> slot.worker == worker);
  }

  void deliver(long now, Peer sender, Request request, long deadline) {
    Delivery delivery = new Delivery(sender, sender.channel, request, deadline);
    Slot slot = slots.get(request.key());
    if (request.receiverVersion() != peers.self.version()
        || sender.redirectedKeys.contains(request.key())
        || !owns(request.key())) {
      redirect(delivery);
    } else if (deadline <= now) {
      delivery.respond(
          Result.notRun(Result.NO_ANSWER, "it timed out on its way to member " + self()));
    } else if (!mailboxes.fits(slot, delivery)) {
      counts.add(KeyedCounter.REFUSED);
      delivery.respond(
          Result.notRun(
              Result.TOO_MANY,
              "member %s has reached the limit of %d waiting requests or %d bytes%s"
                  .formatted(self(), Settings.MAX_REQUESTS, Settings.MAX_BYTES, Settings.SHARE)));
    } else {
      enqueue(now, slot == null ? slots.computeIfAbsent(request.key(), Slot::new) : slot, delivery);
    }
  }

  private void enqueue(long now, Slot slot, Delivery delivery) {
    boolean first = slot.mailbox == null;
    mailboxes.add(slot, delivery);
    if (slot.stage == Stage.IDLE) {
      runNext(now, slot);
    } else if (slot.stage == Stage.RETIRED) {
      want(slot);
    } else if (slot.stage == Stage.WAITING && first) {
      acquire(slot);
    }
  }

  private boolean owns(String key) {
    return peers.ranking().owns(peers.self.status.session(), key);
  }

  private void redirect(Delivery delivery) {
    counts.add(KeyedCounter.REDIRECTED);
    delivery.redirect(peers.ranking().owner(delivery.request().key()));
  }

  /**
   * Applies a change of the servers. The promises that waiting keys have collected no longer count.
   *
   * @param lostKeys whether this endpoint may have lost keys
   */
  void serversChanged(long now, boolean lostKeys) {
    for (Slot slot : mailboxes.slots()) {
      if (!owns(slot.key)) {
        mailboxes.clear(slot, this::redirect);
      }
      if (slot.stage == Stage.WAITING) {
        restart(slot);
      }
    }
    if (lostKeys) {
      evict(now, Ending.MOVED, slot -> !owns(slot.key));
    }
  }

  /** Releases the matching instances as soon as their current tasks have ended. */
  void evict(long now, Ending reason, Predicate<Slot> selected) {
    for (SlotList list : List.of(inRelease, wanted, retired, busy, idle)) {
      for (Slot slot : list.toList()) {
        if (selected.test(slot)) {
          evict(now, reason, slot);
        }
      }
    }
  }

  private void evict(long now, Ending reason, Slot slot) {
    markEvicted(slot, reason);
    if (slot.stage == Stage.IDLE || slot.stage == Stage.TIMER) {
      retireIdle(now, slot);
    } else if (slot.stage == Stage.RETIRED && reason == Ending.DISCARDED) {
      vacate(slot);
    }
  }

  private void markEvicted(Slot slot, Ending reason) {
    evicted += slot.evicted ? 0 : 1;
    slot.evicted = true;
    slot.ending = reason.compareTo(slot.ending) > 0 ? reason : slot.ending;
  }

  /** Ends the instance to which a task belongs, at its own request. */
  void end(long now, Task task, boolean release) {
    if (task.instanceAlive()) {
      if (!release && settings.exclusive()) {
        // A write whose result it does not know may still arrive, and must not pass as the next's.
        fencing.spend(now, task.token());
      }
      evict(now, release ? Ending.ENDED : Ending.DISCARDED, task.slot);
    }
  }

  void claimed(long now, Peer from, String key) {
    Slot slot = slots.get(key);
    handover.claimed(from, key);
    if (slot == null || slot.stage == Stage.WAITING) {
      if (!answerClaims(now, key)) {
        withheld.add(key);
      }
    } else if (slot.stage == Stage.RETIRED) {
      want(slot);
    }
  }

  /** Returns false if the claims for a key must wait for the lease of a removed server. */
  private boolean answerClaims(long now, String key) {
    Slot slot = slots.get(key);
    boolean free = fencing.leaseHolder(now, key) == null;
    if (free && (slot == null || slot.stage == Stage.WAITING)) {
      handover.vacated(key);
    }
    return free;
  }

  /** Ends the instance of a key that another server has loaded in the meantime. */
  void taken(long now, String key) {
    Slot slot = slots.get(key);
    if (slot != null && slot.stage != Stage.WAITING) {
      evict(now, Ending.SUPERSEDED, slot);
    }
  }

  /**
   * Exempts a key from the paces, because a load or a release waits for it. That call would
   * otherwise hold the place in the pace that the key needs.
   */
  void hurry(String key) {
    Slot slot = slots.get(key);
    if (slot == null || slot.hurried) {
      return;
    }
    slot.hurried = true;
    if (slot.task != null) {
      slot.task.hurry();
    } else if (slot.stage == Stage.WAITING) {
      hurried.add(slot);
      handover.hurry(key);
    } else if (slot.stage == Stage.RETIRED) {
      wanted.addFirst(slot);
    }
  }

  /**
   * Follows the edges of the wait-for graph (Chandy, Misra and Haas), and fails a request that
   * waits behind a task that waits for it. Only the highest ID passes the mailboxes of a cycle, so
   * only one of its requests fails.
   */
  void waiting(Peer from, Waiting message) {
    Slot slot = slots.get(message.key());
    Task task = slot == null ? null : slot.task;
    if (slot == null || task == null) {
      return;
    }
    boolean running = slot.running != null && slot.running.is(from, message.id());
    if (running || !message.tasks().contains(task.id)) {
      message.tasks().stream().filter(id -> running || id > task.id).forEach(task::addWaiter);
      return;
    }
    Delivery victim = mailboxes.remove(slot, delivery -> delivery.is(from, message.id()));
    if (victim != null) {
      counts.add(KeyedCounter.CYCLES);
      String cycle = "key " + Printable.of(slot.key) + " is busy with a call that waits for it";
      effects.warn("a request has failed because of a call cycle: " + cycle);
      victim.respond(Result.notRun(Failure.CONFLICT, "it is part of a call cycle: " + cycle));
    }
  }

  void promised(Peer from, Released message) {
    if (handover.released(from, message)) {
      admitting.add(slots.get(message.key()));
    }
  }

  void promised(Peer from, Cleared message) {
    handover.cleared(from, message).forEach(key -> admitting.add(slots.get(key)));
  }

  /** Begins the wait for an instance again, or removes a slot that no request needs. */
  private void restart(Slot slot) {
    handover.cancel(slot.key);
    admitting.remove(slot);
    admitted.remove(slot);
    reserved.remove(slot);
    if (slot.mailbox == null) {
      hurried.remove(slot);
      slots.remove(slot.key);
    } else {
      acquire(slot);
    }
  }

  private void acquire(Slot slot) {
    if (handover.acquire(slot.key)) {
      admitting.add(slot);
    }
    if (slot.hurried) {
      hurried.add(slot);
      handover.hurry(slot.key);
    }
  }

  /** Starts the loads, timers and releases that have become possible. */
  void advance(long now) {
    if (takeovers.justConfirmed(now)) {
      reviewReserved(now);
    }
    if (hasWorkers()) {
      admit(now);
      startLoads(now);
    }
    if (timers.anyDue(now) && !mayBeStale(now)) {
      startTimers(now);
    }
    if ((wanted.first() != null || retired.first() != null) && !mayBeStale(now)) {
      startReleases(now);
    }
    if (evicted == 0 && !fencing.anyLease(now)) {
      handover.clearAll();
    }
  }

  /**
   * Whether the other side of a cut may have newer instances. A timer or a release would save over
   * their data, which in an exclusive service the token prevents.
   */
  private boolean mayBeStale(long now) {
    return !settings.exclusive() && takeovers.holdsSaves(now);
  }

  private void admit(long now) {
    if (admitting.isEmpty()) {
      return;
    }
    Iterator<Slot> waiting = admitting.iterator();
    while (waiting.hasNext() && active + admitted.size() < settings.maxActiveKeys()) {
      admitted.put(waiting.next(), settings.exclusive() ? fencing.confirmation() : 0);
      waiting.remove();
    }
    int missing = admitting.size() > ending && !mayBeStale(now) ? admitting.size() - ending : 0;
    for (Slot slot; missing > 0 && (slot = idle.first()) != null && slot.stage == Stage.IDLE; ) {
      retire(now, slot);
      missing--;
    }
  }

  private void startLoads(long now) {
    if (admitted.isEmpty()) {
      return;
    }
    for (Slot slot : List.copyOf(hurried)) {
      Long read = admitted.get(slot);
      if (read != null && confirmed(now, read)) {
        load(now, slot);
      }
    }
    while (!admitted.isEmpty() && loadPace.permits(now, settings.timeoutMillis())) {
      Map.Entry<Slot, Long> next = admitted.entrySet().iterator().next();
      if (!confirmed(now, next.getValue())) {
        return;
      }
      load(now, next.getKey());
    }
  }

  private boolean confirmed(long now, long read) {
    return !settings.exclusive() || fencing.confirms(now, read);
  }

  /** Returns the name of a server that may run this key and cannot be asked, if there is one. */
  private @Nullable String holder(long now, String key) {
    Status holder =
        settings.exclusive() ? fencing.holder(now, key) : takeovers.reservedFor(now, key);
    return holder == null ? null : holder.member();
  }

  private void reviewReserved(long now) {
    reserved.keySet().removeIf(slot -> holder(now, slot.key) == null && admitting.add(slot));
  }

  private void load(long now, Slot slot) {
    admitted.remove(slot);
    String holder = holder(now, slot.key);
    if (holder != null) {
      reserved.put(slot, holder);
      return;
    }
    hurried.remove(slot);
    takeovers.loading(slot.key);
    nextWorker = (nextWorker + 1) % workers.size();
    slot.worker = workers.get(nextWorker);
    slot.token = settings.exclusive() ? fencing.token() : 0;
    instancesByWorker.merge(slot.worker, 1, Integer::sum);
    active++;
    counts.add(KeyedCounter.LOADS);
    enter(now, slot, Stage.LOADING, busy);
    Task task = begin(now, slot, Long.MAX_VALUE);
    task.hurry();
    loadPace.start(now, task);
    effects.load(task);
  }

  private Task begin(long now, Slot slot, long deadline) {
    lastTaskId += TASK_ID_STEP;
    long limit = now + Math.max(MAX_QUEUE_MILLIS, settings.timeoutMillis());
    Task task = new Task(slot, lastTaskId, now, Math.min(deadline, limit));
    if (slot.hurried) {
      task.hurry();
    }
    slot.task = task;
    return task;
  }

  /** Ends a task, and returns false if it had ended already. */
  private static boolean finish(Task task) {
    if (!task.current()) {
      return false;
    }
    task.end();
    task.slot.task = null;
    return true;
  }

  /**
   * Restarts the time limit of the calls that began after one that has completed. They may have
   * been waiting behind it for a connection, and giving them up would only add to that queue.
   */
  private static void credit(SlotList list, Slot completed, long now) {
    Slot later = list.after(completed);
    if (later != null) {
      later.since = now;
    }
  }

  private static void enter(long now, Slot slot, Stage stage, SlotList list) {
    slot.stage = stage;
    slot.since = now;
    list.add(slot);
  }

  void loaded(long now, Task task, @Nullable Object state) {
    if (finish(task)) {
      loadPace.end(now, task, true);
      credit(busy, task.slot, now);
      task.slot.state = state;
      runNext(now, task.slot);
    }
  }

  void loadFailed(long now, Task task, int code, String cause) {
    if (finish(task)) {
      loadPace.end(now, task, true);
      credit(busy, task.slot, now);
      failLoad(task.slot, code, cause);
    }
  }

  private void failLoad(Slot slot, int code, String cause) {
    counts.add(KeyedCounter.LOAD_FAILURES);
    Result failure = Result.notRun(code, Result.LOAD_FAILED + self() + ": " + cause);
    mailboxes.clear(slot, delivery -> delivery.respond(failure));
    vacate(slot);
  }

  /** Continues with an instance that has no task. A timer and a request take turns. */
  private void runNext(long now, Slot slot) {
    if (mustEnd(now, slot)) {
      retire(now, slot);
      return;
    }
    boolean afterTimer = slot.stage == Stage.TIMER;
    Timer timer = afterTimer ? null : nextTimer(now, slot);
    if (timer == null && runRequest(now, slot)) {
      return;
    }
    if (afterTimer) {
      slot.stage = Stage.IDLE;
      timer = nextTimer(now, slot);
    } else {
      enter(now, slot, Stage.IDLE, idle);
    }
    if (timer != null) {
      runTimer(now, timer);
    }
  }

  /** Returns a timer that has waited for this key's turn and may run now. */
  private @Nullable Timer nextTimer(long now, Slot slot) {
    Timer timer = timers.pollWaiting(slot);
    for (; timer != null && mayBeStale(now); timer = timers.pollWaiting(slot)) {
      timers.add(timer, now);
    }
    return timer;
  }

  private boolean mustEnd(long now, Slot slot) {
    if (settings.exclusive() && !fencing.leased(now)) {
      markEvicted(slot, Ending.MOVED);
    }
    return slot.evicted;
  }

  private boolean runRequest(long now, Slot slot) {
    for (Delivery next; (next = mailboxes.poll(slot)) != null; ) {
      // Requests that follow an abandoned one may already have run elsewhere.
      if (next.deadline() > now && next.awaited()) {
        slot.running = next;
        counts.add(KeyedCounter.HANDLED);
        enter(now, slot, Stage.HANDLING, busy);
        effects.handle(begin(now, slot, next.deadline()), next.request().payload());
        return true;
      }
      next.respond(expired(slot));
    }
    slot.hurried = false;
    return false;
  }

  void handled(long now, Task task, Result result) {
    if (finish(task)) {
      credit(busy, task.slot, now);
      respond(task.slot, result);
      runNext(now, task.slot);
    }
  }

  private static void respond(Slot slot, Result result) {
    if (slot.running != null) {
      slot.running.respond(result);
      slot.running = null;
    }
  }

  void setTimer(long now, Task task, long id, long millis, boolean periodic, Consumer<Task> run) {
    if (task.instanceAlive()) {
      timers.add(new Timer(task.slot, id, periodic ? millis : 0, run), now + millis);
    }
  }

  void cancelTimer(Task task, long id) {
    if (task.instanceAlive()) {
      timers.cancel(task.slot, id);
    }
  }

  private void startTimers(long now) {
    Timer timer;
    while (timerPace.permits(now, settings.timeoutMillis())
        && (timer = timers.pollDue(now)) != null) {
      if (timer.slot.stage != Stage.IDLE) {
        timers.awaitTurn(timer);
      } else if (mustEnd(now, timer.slot)) {
        retire(now, timer.slot);
      } else {
        runTimer(now, timer);
      }
    }
  }

  private void runTimer(long now, Timer timer) {
    timer.slot.stage = Stage.TIMER;
    inTimer.put(timer.slot, timer);
    Task task = begin(now, timer.slot, Long.MAX_VALUE);
    timerPace.start(now, task);
    timer.action.accept(task);
  }

  void timerEnded(long now, Task task) {
    if (finish(task)) {
      endTimer(now, task, true);
      runNext(now, task.slot);
    }
  }

  private void endTimer(long now, Task task, boolean completed) {
    timerPace.end(now, task, completed);
    Timer timer = inTimer.remove(task.slot);
    if (timer != null) {
      timers.ran(now, timer);
    }
  }

  /** Retires an instance that has no request, after its timer if one is running. */
  private void retireIdle(long now, Slot slot) {
    if (slot.stage == Stage.TIMER) {
      markEvicted(slot, Ending.IDLE);
      busy.add(slot);
    } else {
      retire(now, slot);
    }
  }

  private void retire(long now, Slot slot) {
    enter(now, slot, Stage.RETIRED, retired);
    ending++;
    if (slot.ending == Ending.DISCARDED) {
      vacate(slot);
    } else if (slot.hurried) {
      wanted.addFirst(slot);
    } else if (slot.mailbox != null || handover.isClaimed(slot.key)) {
      want(slot);
    }
  }

  private void want(Slot slot) {
    if (!slot.wanted && !slot.hurried) {
      slot.wanted = true;
      wanted.add(slot);
    }
  }

  private void startReleases(long now) {
    for (Slot slot; (slot = wanted.first() == null ? retired.first() : wanted.first()) != null; ) {
      if (!slot.hurried && !releasePace.permits(now, settings.timeoutMillis())) {
        return;
      }
      counts.add(KeyedCounter.RELEASES);
      enter(now, slot, Stage.RELEASING, inRelease);
      Task task = begin(now, slot, Long.MAX_VALUE);
      task.hurry();
      releasePace.start(now, task);
      effects.release(task);
    }
  }

  void released(long now, Task task, boolean succeeded) {
    if (finish(task)) {
      progressed(now);
      releasePace.end(now, task, true);
      credit(inRelease, task.slot, now);
      endRelease(task.slot, succeeded);
    }
  }

  /** Notes that a release has completed, of this service or of one that drains with it. */
  void progressed(long time) {
    lastRelease = Math.max(lastRelease, time);
  }

  private void endRelease(Slot slot, boolean succeeded) {
    if (!succeeded) {
      counts.add(KeyedCounter.RELEASE_FAILURES);
    }
    vacate(slot);
  }

  /** Ends an instance. Requests that have arrived in the meantime get a new one. */
  private void vacate(Slot slot) {
    ending -= slot.stage == Stage.LOADING ? 0 : 1;
    evicted -= slot.evicted ? 1 : 0;
    active--;
    instancesByWorker.computeIfPresent(slot.worker, (any, count) -> count == 1 ? null : count - 1);
    timers.cancelAll(slot);
    slot.clear();
    handover.vacated(slot.key);
    restart(slot);
  }

  /**
   * Applies the timeouts.
   *
   * @param resumed the end of this process's last pause, during which no call could complete
   */
  void tick(long now, long resumed) {
    expireTasks(now, busy.toList(), resumed);
    List.copyOf(inTimer.keySet()).forEach(slot -> expireTask(now, slot, resumed));
    boolean draining = peers.phase() == Phase.DRAINING;
    expireTasks(now, inRelease.toList(), draining ? Math.max(resumed, lastRelease) : resumed);
    if (idle.firstSince(now - settings.idleMillis()) != null && !mayBeStale(now)) {
      for (Slot slot; (slot = idle.firstSince(now - settings.idleMillis())) != null; ) {
        retireIdle(now, slot);
      }
    }
    withheld.removeIf(key -> answerClaims(now, key));
    reviewReserved(now);
    if (settings.exclusive() && !fencing.leased(now) && evicted < active) {
      effects.warn(
          "releasing all keys, because shared data has not confirmed their ownership for "
              + Fencing.LEASE_MILLIS
              + " ms");
      evict(now, Ending.MOVED, slot -> true);
    }
    mailboxes.expire(
        now,
        this::expired,
        slot -> {
          if (slot.stage == Stage.WAITING) {
            restart(slot);
          }
        });
  }

  /** The slots are in the order in which their calls began; see {@link #credit}. */
  private void expireTasks(long now, List<Slot> running, long earliestStart) {
    long start = earliestStart;
    for (Slot slot : running) {
      start = Math.max(start, slot.since);
      expireTask(now, slot, start);
    }
  }

  private void expireTask(long now, Slot slot, long earliestStart) {
    Task task = slot.task;
    if (task == null) {
      return;
    }
    if (task.withdraw(now)) {
      if (slot.stage == Stage.HANDLING) {
        String cause = "it timed out on member " + self() + ", waiting for the verticle's thread";
        handled(now, task, Result.notRun(Result.NO_ANSWER, cause));
      } else {
        timeOut(now, task, "did not start, because the verticle's thread was busy");
      }
    } else if (Math.max(earliestStart, task.started()) <= now - settings.timeoutMillis()) {
      if (settings.exclusive()) {
        fencing.spend(now, slot.token);
      }
      timeOut(
          now, task, "did not complete within " + settings.timeoutMillis() + " ms (timeoutMillis)");
    }
  }

  private void timeOut(long now, Task task, String late) {
    Slot slot = task.slot;
    effects.timedOut(task, late);
    finish(task);
    counts.add(KeyedCounter.TIMEOUTS);
    effects.warn(slot.stage.call() + " of key " + Printable.of(slot.key) + " " + late);
    if (slot.stage == Stage.LOADING) {
      loadPace.end(now, task, false);
      failLoad(slot, Result.NO_ANSWER, "it " + late);
    } else if (slot.stage == Stage.RELEASING) {
      releasePace.end(now, task, false);
      endRelease(slot, false);
      if (peers.phase() == Phase.DRAINING && lastRelease <= now - settings.timeoutMillis()) {
        abandonRetired();
      }
    } else {
      if (slot.stage == Stage.TIMER) {
        endTimer(now, task, false);
      }
      respond(slot, Result.unknown("the handler on member " + self() + " " + late));
      // The call may still change the instance, so no request may use it.
      markEvicted(slot, Ending.ENDED);
      retire(now, slot);
    }
  }

  /** Without this, a store that hangs would prolong a drain by one timeout per round of keys. */
  private void abandonRetired() {
    List<Slot> dropped = wanted.toList();
    dropped.addAll(retired.toList());
    if (!dropped.isEmpty()) {
      effects.warnAlways(
          "dropping " + dropped.size() + " keys without a release, because no release completes");
    }
    for (Slot slot : dropped) {
      counts.add(KeyedCounter.RELEASE_FAILURES);
      vacate(slot);
    }
  }

  private Result expired(Slot slot) {
    String cause;
    Long read = admitted.get(slot);
    if (slot.stage != Stage.WAITING) {
      cause = "for an earlier request, load or release of the key";
    } else if (read != null && settings.exclusive() && !fencing.answered(read)) {
      cause = "for shared data to confirm the ownership";
    } else if (read != null) {
      cause = "for the loads of other keys";
    } else if (reserved.containsKey(slot)) {
      cause = "for " + reserved.get(slot) + ", which is unreachable and may still serve the key";
    } else if (admitting.contains(slot)) {
      cause = "for room among " + settings.maxActiveKeys() + " busy keys (maxActiveKeys)";
    } else {
      cause = "for " + String.join(", ", handover.holders(slot.key)) + " to release the key";
    }
    return Result.notRun(
        Result.NO_ANSWER, "it timed out on member " + self() + ", waiting " + cause);
  }

  private String self() {
    return peers.self.status.member();
  }
}

package io.gossip.services.keyed;

import io.gossip.member.internal.Printable;
import io.gossip.services.Failure;
import io.gossip.services.MinorityWait;
import io.gossip.services.keyed.Timers.Timer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes the keys of a server through their {@linkplain Stage life cycle}. {@link Admission}, {@link
 * Timers}, {@link Releases} and {@link Retries} decide whose turn it is, and {@link Tasks} has the
 * running calls.
 */
final class Instances {
  final Workers workers = new Workers();
  final Mailboxes mailboxes = new Mailboxes();
  final Timers timers = new Timers(workers);
  final Handover handover;
  final Reunion reunion;

  private final Peers peers;
  private final Fencing fencing;
  private final Takeovers takeovers;
  private final KeyedEffects effects;
  private final Counts counts;
  private final Admission admission;
  private final Tasks tasks;
  private final Releases releases = new Releases(workers);
  private final Retries retries;
  private final Map<String, Slot> slots = new HashMap<>();

  /** The instances without a request, the longest idle first. A timer leaves them in place. */
  private final SlotList idle = new SlotList();

  /** The claimed keys that a removed server may still run. The claimant may not know of it. */
  private final Set<String> withheld = new LinkedHashSet<>();

  /** The instances that are {@link Slot#evicted}. While there is one, no server is cleared. */
  private int evicted;

  /** The instances that are retired or in their release. */
  private int ending;

  private long lastRelease = Long.MIN_VALUE;

  Instances(
      Peers peers,
      MinorityWait wait,
      Fencing fencing,
      Takeovers takeovers,
      KeyedEffects effects,
      Counts counts) {
    this.peers = peers;
    this.fencing = fencing;
    this.takeovers = takeovers;
    this.effects = effects;
    this.counts = counts;
    this.handover = new Handover(peers);
    this.reunion = new Reunion(peers, wait, this);
    this.admission = new Admission(workers, handover, fencing, takeovers);
    this.retries = new Retries(workers, fencing, takeovers);
    this.tasks = new Tasks(peers.self.status.session(), workers);
  }

  boolean exclusive() {
    return workers.settings().exclusive();
  }

  @Nullable Slot slot(String key) {
    return slots.get(key);
  }

  /** The keys that have an instance, in any stage. */
  List<String> loadedKeys() {
    return slots.values().stream()
        .filter(slot -> slot.stage != Stage.WAITING)
        .map(slot -> slot.key)
        .toList();
  }

  void enqueue(long now, Delivery delivery) {
    Slot slot = slots.computeIfAbsent(delivery.request().key(), Slot::new);
    boolean first = slot.mailbox == null;
    mailboxes.add(slot, delivery);
    releases.want(slot);
    if (slot.stage == Stage.IDLE) {
      runNext(now, slot, true);
    } else if (slot.stage == Stage.WAITING && first) {
      admission.add(slot);
    }
  }

  /** If a key has no instance, begins its admission again, or forgets it if no request waits. */
  void readmit(Slot slot) {
    if (slot.stage == Stage.WAITING) {
      admission.remove(slot);
      if (slot.mailbox == null) {
        slots.remove(slot.key);
      } else {
        admission.add(slot);
      }
    }
  }

  /**
   * Exempts a key from the paces, because a load or a release waits for it. That call would
   * otherwise hold the place in the pace that the key needs.
   */
  void hurry(String key) {
    Slot slot = slots.get(key);
    if (slot != null && !slot.hurried) {
      slot.hurried = true;
      releases.want(slot);
      if (slot.task != null) {
        slot.task.hurry();
      } else if (slot.stage == Stage.WAITING) {
        admission.hurry(slot);
      }
    }
  }

  void claimed(long now, Peer from, String key) {
    handover.claimed(from, key);
    if (!answerClaims(now, key)) {
      withheld.add(key);
    }
  }

  /** Returns false if the claims for a key must wait for the lease of a removed server. */
  private boolean answerClaims(long now, String key) {
    Slot slot = slots.get(key);
    if (slot != null && slot.stage != Stage.WAITING) {
      releases.want(slot);
    } else if (fencing.leaseHolder(now, key) == null) {
      handover.vacated(key);
    } else {
      return false;
    }
    return true;
  }

  /** Starts the loads, timers and releases that have become possible. */
  void advance(long now) {
    if (workers.any()) {
      admission.advance(now, slot -> load(now, slot));
      makeRoom(now);
    }
    if ((timers.firstDue() <= now || releases.next(now) != null) && maySave(now)) {
      for (Timer timer; (timer = timers.poll(now)) != null; ) {
        if (!retireIfEvicted(now, timer.slot)) {
          runTimer(now, timer);
        }
      }
      for (Slot slot; (slot = releases.next(now)) != null; ) {
        release(now, slot);
      }
    }
    if (evicted == 0 && !fencing.anyLease(now)) {
      handover.clearAll();
    }
  }

  /** In an exclusive service, the token keeps a stale instance from saving over newer data. */
  private boolean maySave(long now) {
    return exclusive() || !takeovers.holdsSaves(now);
  }

  private void load(long now, Slot slot) {
    slot.enter(Stage.LOADING);
    slot.worker = workers.assign();
    slot.loadedAt = now;
    reunion.loading(now, slot.key);
    slot.token = exclusive() ? fencing.token() : 0;
    counts.add(KeyedCounter.LOADS);
    effects.load(tasks.begin(now, slot, Long.MAX_VALUE, admission.pace));
  }

  void loaded(long now, Task task, @Nullable Object state) {
    if (!tasks.complete(now, task)) {
      return;
    }
    // An instance that ends itself during its load must still complete or fail a request. That
    // request would otherwise reload the key forever.
    Slot slot = task.slot;
    if (slot.ending == Ending.DISCARDED) {
      effects.warn("the load of key " + Printable.of(slot.key) + " has discarded its instance");
      failLoad(slot, Failure.CONFLICT, "it called discard(), so no instance can run the request");
      return;
    }
    slot.state = state;
    resume(now, slot);
    if (slot.endedInLoad) {
      evict(Ending.ENDED, slot);
    }
  }

  void loadFailed(long now, Task task, int code, String cause) {
    if (tasks.complete(now, task)) {
      failLoad(task.slot, code, cause);
    }
  }

  private void failLoad(Slot slot, int code, String cause) {
    counts.add(KeyedCounter.LOAD_FAILURES);
    Result failure = Result.notRun(code, Result.LOAD_FAILED + self() + ": " + cause);
    mailboxes.clear(slot, delivery -> delivery.respond(failure));
    vacate(slot);
  }

  /**
   * Continues with an instance whose task has ended. Requests and timers take turns, in that order.
   */
  private void resume(long now, Slot slot) {
    Stage ended = slot.stage;
    slot.enter(Stage.IDLE);
    if (ended != Stage.TIMER) {
      slot.idleSince = now;
      idle.add(slot);
    }
    runNext(now, slot, ended != Stage.HANDLING);
  }

  private void runNext(long now, Slot slot, boolean requestFirst) {
    if (retireIfEvicted(now, slot)) {
      return;
    }
    Timer timer = requestFirst ? null : timers.awaitingTurn(now, slot);
    if (timer != null && maySave(now)) {
      runTimer(now, timer);
    } else if (!runRequest(now, slot)) {
      timers.keyIsIdle(slot);
    }
  }

  private boolean runRequest(long now, Slot slot) {
    for (Delivery next; (next = mailboxes.poll(slot)) != null; ) {
      // Requests that follow an abandoned one may already have run elsewhere.
      if (next.deadline() > now && next.awaited()) {
        slot.enter(Stage.HANDLING);
        slot.unlink();
        slot.running = next;
        counts.add(KeyedCounter.HANDLED);
        effects.handle(tasks.begin(now, slot, next.deadline(), null), next.request().payload());
        return true;
      }
      next.respond(expired(slot));
    }
    slot.hurried = false;
    return false;
  }

  void handled(long now, Task task, Result result) {
    if (tasks.complete(now, task)) {
      task.slot.respond(result);
      resume(now, task.slot);
    }
  }

  private void runTimer(long now, Timer timer) {
    timer.slot.enter(Stage.TIMER);
    timer.action.accept(tasks.begin(now, timer.slot, Long.MAX_VALUE, timers.start(timer)));
  }

  void timerEnded(long now, Task task, long id) {
    if (tasks.complete(now, task)) {
      timers.ran(now, task, id);
      resume(now, task.slot);
    }
  }

  /** Ends the instance to which a task belongs, at its own request. */
  void end(long now, Task task, boolean release) {
    if (task.instanceAlive() && release && task.slot.stage == Stage.LOADING) {
      task.slot.endedInLoad = true;
    } else if (task.instanceAlive()) {
      if (!release && exclusive()) {
        // A write of the discarded instance may still reach the store. The next instance needs a
        // higher token, so that the store can reject that write.
        fencing.spend(now, task.token());
      }
      evict(release ? Ending.ENDED : Ending.DISCARDED, task.slot);
    }
  }

  /** Releases the matching instances as soon as their current tasks have ended. */
  void evictAll(Ending reason, Predicate<Slot> selected) {
    loaded().stream().filter(selected).forEach(slot -> evict(reason, slot));
  }

  /** Notes that another server may have loaded any key, so that no failed release is repeated. */
  void contestAll() {
    loaded().forEach(slot -> slot.contested = true);
  }

  private List<Slot> loaded() {
    List<Slot> all = releases.toList();
    all.addAll(retries.toList());
    tasks.running().forEach(task -> all.add(task.slot));
    all.addAll(idle.toList());
    return all;
  }

  /** Releases the instance of a key, if it has one, as soon as its current task has ended. */
  void evict(Ending reason, @Nullable Slot slot) {
    if (slot == null || slot.stage == Stage.WAITING) {
      return;
    }
    evicted += slot.evicted ? 0 : 1;
    slot.evicted = true;
    slot.ending = reason.compareTo(slot.ending) > 0 ? reason : slot.ending;
    if (slot.stage == Stage.IDLE) {
      retire(slot);
    } else if (slot.stage == Stage.TIMER) {
      slot.unlink();
    }
    if (slot.stage == Stage.RETIRED && slot.ending == Ending.DISCARDED) {
      vacate(slot);
    }
  }

  private boolean retireIfEvicted(long now, Slot slot) {
    boolean lapsed = exclusive() && !fencing.leased(now);
    boolean ends = lapsed || slot.evicted;
    if (ends) {
      evict(lapsed ? Ending.MOVED : slot.ending, slot);
    }
    return ends;
  }

  /** A key in a timer is passed over, because that timer may be slow. */
  private void makeRoom(long now) {
    Slot slot = admission.lackingRoom() > ending && maySave(now) ? idle.first() : null;
    for (Slot next; slot != null && admission.lackingRoom() > ending; slot = next) {
      next = idle.after(slot);
      if (slot.stage == Stage.IDLE) {
        retire(slot);
      }
    }
  }

  private void retireIdle(long now) {
    long limit = now - workers.settings().idleMillis();
    for (Slot slot; (slot = idle.first()) != null && slot.idleSince <= limit && maySave(now); ) {
      if (slot.stage == Stage.IDLE) {
        retire(slot);
      } else {
        evict(Ending.IDLE, slot);
      }
    }
  }

  private void retire(Slot slot) {
    ending++;
    queueRelease(slot);
  }

  private void queueRelease(Slot slot) {
    slot.enter(Stage.RETIRED);
    slot.wanted = false;
    releases.add(slot);
    if (slot.hurried || slot.mailbox != null || handover.isClaimed(slot.key)) {
      releases.want(slot);
    }
  }

  private void release(long now, Slot slot) {
    if (!slot.releaseFailed) {
      slot.firstRelease = now;
      counts.add(KeyedCounter.RELEASES);
    } else if (!retries.permits(now, slot)) {
      if (!retries.postpone(now, slot)) {
        abandon(slot);
      }
      return;
    }
    slot.enter(Stage.RELEASING);
    slot.unlink();
    effects.release(tasks.begin(now, slot, Long.MAX_VALUE, releases.pace));
  }

  void released(long now, Task task, boolean succeeded) {
    if (tasks.complete(now, task)) {
      progressed(now);
      if (succeeded) {
        retries.succeeded(now);
        endRelease(task.slot, true);
      } else if (!retries.repeat(now, task.slot)) {
        abandon(task.slot);
      }
    }
  }

  private void abandon(Slot slot) {
    effects.warn(
        "giving up the release of key %s; its unsaved changes are lost"
            .formatted(Printable.of(slot.key)));
    endRelease(slot, false);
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
    workers.instanceEnded(slot.worker);
    timers.cancelAll(slot);
    slot.clear();
    handover.vacated(slot.key);
    reunion.vacated(slot.key);
    readmit(slot);
  }

  /**
   * Applies the timeouts.
   *
   * @param resumed the end of this process's last pause, during which no call could complete
   */
  void tick(long now, long resumed) {
    assert 0 <= evicted && evicted <= workers.instances();
    assert 0 <= ending && ending <= workers.instances();
    tasks.creditProgress();
    tasks.running().forEach(task -> expire(now, task, resumed));
    retireIdle(now);
    for (Slot slot; (slot = retries.due(now)) != null; ) {
      queueRelease(slot);
    }
    reunion.tick(now);
    timers.dropUnusedLanes();
    withheld.removeIf(key -> answerClaims(now, key));
    admission.reviewReserved(now);
    if (exclusive() && !fencing.leased(now) && evicted < workers.instances()) {
      effects.warn(
          "releasing all keys, because shared data has not confirmed their ownership for "
              + Fencing.LEASE_MILLIS
              + " ms");
      evictAll(Ending.MOVED, slot -> true);
    }
    mailboxes.expire(now, this::expired, this::readmit);
  }

  private void expire(long now, Task task, long resumed) {
    long timeout = workers.settings().timeoutMillis();
    boolean drains = task.slot.stage == Stage.RELEASING && peers.phase() == Phase.DRAINING;
    boolean drainMoves = drains && lastRelease > now - timeout;
    if (task.withdraw(now)) {
      if (task.slot.stage == Stage.HANDLING) {
        handled(now, task, timedOut("the verticle's thread"));
      } else {
        giveUp(now, task, "did not start, because the verticle's thread was busy");
      }
    } else if (Math.max(resumed, task.limitStart()) <= now - timeout && !drainMoves) {
      if (exclusive()) {
        fencing.spend(now, task.token());
      }
      giveUp(now, task, "did not complete within " + timeout + " ms (timeoutMillis)");
    }
    if (drains && !drainMoves && !task.current()) {
      abandonRetired();
    }
  }

  private void giveUp(long now, Task task, String late) {
    Slot slot = task.slot;
    effects.timedOut(task, late);
    tasks.giveUp(now, task);
    counts.add(KeyedCounter.TIMEOUTS);
    effects.warn(slot.stage.call() + " of key " + Printable.of(slot.key) + " " + late);
    switch (slot.stage) {
      case LOADING -> failLoad(slot, Result.NO_ANSWER, "it " + late);
      case RELEASING -> endRelease(slot, false);
      default -> {
        slot.respond(Result.unknown("the handler on member " + self() + " " + late));
        // The call may still change the instance, so no request may use it.
        evict(Ending.ENDED, slot);
        resume(now, slot);
      }
    }
  }

  /** Without this, a store that hangs would prolong a drain by one timeout per round of keys. */
  private void abandonRetired() {
    List<Slot> dropped = releases.toList();
    dropped.addAll(retries.toList());
    if (!dropped.isEmpty()) {
      effects.warnAlways(
          "dropping " + dropped.size() + " keys without a release, because no release completes");
    }
    dropped.forEach(slot -> endRelease(slot, false));
  }

  private Result expired(Slot slot) {
    return timedOut(
        slot.stage == Stage.WAITING
            ? admission.obstacle(slot)
            : "an earlier request, load or release of the key");
  }

  private Result timedOut(String obstacle) {
    return Result.notRun(
        Result.NO_ANSWER, "it timed out on member " + self() + ", waiting for " + obstacle);
  }

  private String self() {
    return peers.self.status.member();
  }
}

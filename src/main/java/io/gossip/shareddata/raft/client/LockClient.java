package io.gossip.shareddata.raft.client;

import static io.gossip.shareddata.raft.model.Later.ignore;
import static io.gossip.shareddata.raft.model.Later.then;

import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.model.Held;
import io.gossip.shareddata.raft.model.Host;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and releases locks on behalf of this node.
 *
 * <p>A waiter costs one call to enter the replicated queue of its lock and one to leave it, and
 * nothing in between: the leader notifies it of the grant. A notification may be lost, so the node
 * also polls, but only for its first waiter of each lock, and at a bounded rate.
 */
public final class LockClient {
  private static final long POLL_MILLIS = 500;

  /** Locks that are polled per round. Polls for many locks would otherwise crowd out all calls. */
  private static final int MAX_POLLS = 256;

  /** Concurrent withdrawals per lock. Waiters that time out together must not delay other locks. */
  private static final int MAX_WITHDRAWALS = 32;

  /** Even a short wait needs the leader's response, which says whether the lock was acquired. */
  private static final long RESPONSE_MILLIS = 5_000;

  /** After a longer gap in contact with the leader, this node may have been declared failed. */
  private static final long FRESH_MILLIS = 1_000;

  /** Longer timeouts would overflow a deadline. */
  private static final long FOREVER_MILLIS = Long.MAX_VALUE / 4;

  private static final Comparator<Waiter> BY_ARRIVAL =
      Comparator.comparingLong(each -> each.arrival);

  /** Submits calls to the leader. */
  public interface Calls {
    CompletableFuture<Outcome> ask(Operation operation, long timeoutMillis);
  }

  private final Host host;
  private final Calls calls;
  private final Requests requests;
  private final Map<String, LocalQueue> queues = new HashMap<>();

  /** The locks that this node waits for, in the order of their next polls. */
  private final Set<LocalQueue> pollOrder = new LinkedHashSet<>();

  /** By the number of their {@code LOCK} request. None of these numbers is also {@link #held}. */
  private final Map<Long, Waiter> requested = new HashMap<>();

  private final Set<Long> held = new HashSet<>();

  /** They share one timer. A timer cannot be canceled, and would keep a served waiter in memory. */
  private final NavigableSet<Waiter> deadlines =
      new TreeSet<>(
          Comparator.<Waiter>comparingLong(each -> each.deadline).thenComparing(BY_ARRIVAL));

  private long arrivals;
  private int openPolls;
  private long pollAt = Long.MIN_VALUE;
  private long wakeAt = Long.MAX_VALUE;

  public LockClient(Host host, Calls calls, Requests requests) {
    this.host = host;
    this.calls = calls;
    this.requests = requests;
  }

  public CompletableFuture<Held> lock(String name, long timeoutMillis) {
    return lock(name, timeoutMillis, 0);
  }

  /** The timeout starts with the leader's response, or after {@code graceMillis} at the latest. */
  public CompletableFuture<Held> lock(String name, long timeoutMillis, long graceMillis) {
    RuntimeException refusal = requests.refusal(Operation.of(Kind.LOCK, name));
    if (refusal != null) {
      return CompletableFuture.failedFuture(refusal);
    }
    long timeout = Math.min(FOREVER_MILLIS, Math.max(0, timeoutMillis));
    Waiter waiter =
        new Waiter(queue(name), ++arrivals, timeout, host.now() + graceMillis + timeout);
    if (deadlines.isEmpty()) {
      pollAt = host.now() + POLL_MILLIS;
    }
    deadlines.add(waiter);
    waiter.queue.addUnsent(waiter);
    waiter.queue.advance();
    scheduleWakeup();
    return waiter.result;
  }

  public CompletableFuture<Boolean> unlock(Held lock) {
    held.remove(lock.number());
    return askAbout(lock, Operation.unlock(lock.name(), lock.number()), Long.MAX_VALUE);
  }

  public CompletableFuture<Boolean> holds(Held lock, long timeoutMillis) {
    return askAbout(lock, Operation.holder(lock.name(), lock.number()), timeoutMillis);
  }

  private CompletableFuture<Boolean> askAbout(Held lock, Operation operation, long timeoutMillis) {
    if (lock.life() != requests.life()) {
      return CompletableFuture.completedFuture(false);
    }
    return calls.ask(operation, timeoutMillis).thenApply(Outcome::done);
  }

  public void granted(long number, long fence) {
    Waiter waiter = requested.get(number);
    if (waiter != null && !accept(waiter, fence)) {
      ignore(check(waiter));
    }
  }

  /** Repeats a release that was lost in a recovery. */
  public void releaseIfUnused(Held lock) {
    if (!held.contains(lock.number()) && !requested.containsKey(lock.number())) {
      // Sent even for an earlier life: it shows the leader that this life has ended.
      ignore(calls.ask(Operation.unlock(lock.name(), lock.number()), RESPONSE_MILLIS));
    }
  }

  public void failAll(Exception cause) {
    List.copyOf(deadlines).forEach(waiter -> fail(waiter, cause));
    List.copyOf(requested.values()).forEach(waiter -> fail(waiter, cause));
  }

  private LocalQueue queue(String name) {
    return queues.computeIfAbsent(name, LocalQueue::new);
  }

  // The steps of a waiter

  /** Asks for a place in the replicated queue. */
  private CompletableFuture<?> request(Waiter waiter) {
    assert waiter.number == 0 : "a second request beside " + waiter.number;
    long number = requests.next();
    waiter.number = number;
    waiter.life = requests.life();
    requested.put(number, waiter);
    long timeout = Math.max(waiter.deadline - host.now(), RESPONSE_MILLIS);
    CompletableFuture<?> handled = new CompletableFuture<>();
    then(
        calls.ask(waiter.queue.request, timeout),
        (outcome, problem) -> {
          if (requested.containsKey(number)) {
            if (problem == null) {
              entered(waiter, outcome);
            } else if (problem instanceof Requests.NotSent notSent) {
              // A withdrawal would wait in memory for as long as the quorum is missing.
              requested.remove(number);
              fail(waiter, notSent.failure);
            } else {
              fail(waiter, problem);
            }
          }
          handled.complete(null);
        });
    return handled;
  }

  private void entered(Waiter waiter, Outcome outcome) {
    waiter.queue.entered.add(waiter);
    if (outcome.done() && accept(waiter, outcome.number())) {
      return;
    }
    pollOrder.add(waiter.queue);
    endGrace(waiter);
    if (waiter.overdue) {
      expire(waiter);
    } else if (outcome.done()) {
      ignore(check(waiter));
    }
  }

  private void endGrace(Waiter waiter) {
    long deadline = host.now() + waiter.timeout;
    if (deadline < waiter.deadline && deadlines.remove(waiter)) {
      waiter.deadline = deadline;
      deadlines.add(waiter);
      scheduleWakeup();
    }
  }

  /**
   * Hands the lock to the caller, unless the grant may be stale. A node that was paused can find a
   * grant in its buffers although the leader has declared it failed and passed the lock on.
   */
  private boolean accept(Waiter waiter, long fence) {
    if (waiter.life != requests.life() || !requests.aliveSince(host.now() - FRESH_MILLIS)) {
      return false;
    }
    Held lock = new Held(waiter.queue.name, waiter.life, waiter.number, fence);
    assert !held.contains(lock.number()) && requested.containsKey(lock.number()) : lock;
    held.add(lock.number());
    remove(waiter);
    if (!waiter.result.complete(lock)) {
      ignore(unlock(lock));
    }
    return true;
  }

  /**
   * Asks the leader about a waiter. Completes with whether it had missed a grant or its removal.
   */
  private CompletableFuture<Boolean> check(Waiter waiter) {
    long number = waiter.number;
    long askedIn = requests.life();
    CompletableFuture<Boolean> missed = new CompletableFuture<>();
    then(
        calls.ask(Operation.holder(waiter.queue.name, number), RESPONSE_MILLIS),
        (outcome, problem) ->
            missed.complete(
                problem == null
                    && requested.containsKey(number)
                    && checked(waiter, askedIn, outcome)));
    return missed;
  }

  private boolean checked(Waiter waiter, long askedIn, Outcome outcome) {
    if (outcome.number() == DataStateMachine.NOT_WAITING) {
      // This node was declared failed and lost its place. An open LOCK or GIVE_UP decides instead:
      // a second request beside it could get a lock that nobody releases.
      if (waiter.overdue || !waiter.queue.entered.remove(waiter)) {
        return false;
      }
      requested.remove(waiter.number);
      waiter.number = 0;
      waiter.queue.addUnsent(waiter);
      waiter.queue.advance();
      return true;
    }
    waiter.life = askedIn;
    if (outcome.done() && !accept(waiter, outcome.number())) {
      ignore(check(waiter));
    }
    return outcome.done();
  }

  /** Ends a wait at its deadline. Only this node's first waiter can just have got the lock. */
  private void expire(Waiter waiter) {
    if (!waiter.equals(waiter.queue.first())) {
      fail(waiter, timeout());
      return;
    }
    long number = waiter.number;
    long askedIn = requests.life();
    then(
        calls.ask(Operation.giveUp(waiter.queue.name, number), RESPONSE_MILLIS),
        (outcome, problem) -> {
          if (!requested.containsKey(number)) {
            return;
          }
          if (problem == null && !outcome.done()) {
            remove(waiter);
            waiter.result.completeExceptionally(timeout());
            return;
          }
          waiter.life = askedIn;
          if (problem != null || !accept(waiter, outcome.number())) {
            fail(waiter, timeout());
          }
        });
  }

  private static TimeoutException timeout() {
    return new TimeoutException("Timed out waiting to get lock");
  }

  private void fail(Waiter waiter, Throwable cause) {
    if (requested.containsKey(waiter.number) && !(cause instanceof RejectedExecutionException)) {
      boolean answered = waiter.queue.entered.contains(waiter);
      waiter.queue.withdrawals.add(new Withdrawal(waiter.number, answered));
    }
    remove(waiter);
    waiter.result.completeExceptionally(cause);
  }

  private void remove(Waiter waiter) {
    deadlines.remove(waiter);
    requested.remove(waiter.number);
    waiter.queue.removeUnsent(waiter);
    waiter.queue.entered.remove(waiter);
    waiter.queue.advance();
  }

  /**
   * Takes back a request for a lock. One that got no response may still be on its way, and would
   * get a lock that nobody releases if it arrived after the release. The release is therefore
   * repeated until it also tells the leader to ignore that request.
   */
  private CompletableFuture<?> withdraw(Held lock, boolean answered) {
    boolean last = answered || requests.oldest() > lock.number();
    CompletableFuture<Boolean> release = unlock(lock);
    then(
        release,
        (released, problem) -> {
          if (problem == null && !released && !last && lock.life() == requests.life()) {
            host.after(POLL_MILLIS, () -> ignore(withdraw(lock, false)));
          }
        });
    return release;
  }

  // Deadlines and polls

  private void scheduleWakeup() {
    if (deadlines.isEmpty()) {
      return;
    }
    long due = Math.min(pollAt, deadlines.first().deadline);
    if (due < wakeAt) {
      wakeAt = due;
      host.after(
          Math.max(1, due - host.now()),
          () -> {
            if (wakeAt == due) {
              wakeAt = Long.MAX_VALUE;
              wake();
            }
          });
    }
  }

  private void wake() {
    long now = host.now();
    long lastArrival = arrivals;
    // A caller that retries at once with a timeout of 0 must not keep this loop running.
    while (!deadlines.isEmpty()
        && deadlines.first().deadline <= now
        && deadlines.first().arrival <= lastArrival) {
      Waiter waiter = deadlines.first();
      deadlines.remove(waiter);
      waiter.overdue = true;
      // The response to an open request may still bring the lock.
      if (!requested.containsKey(waiter.number) || waiter.queue.entered.contains(waiter)) {
        expire(waiter);
      }
    }
    if (now >= pollAt) {
      pollAt = now + POLL_MILLIS;
      for (int left = Math.min(pollOrder.size(), MAX_POLLS - openPolls); left > 0; left--) {
        pollNext();
      }
    }
    scheduleWakeup();
  }

  private void pollNext() {
    if (!pollOrder.isEmpty()) {
      LocalQueue queue = pollOrder.iterator().next();
      pollOrder.remove(queue);
      pollOrder.add(queue);
      poll(queue);
    }
  }

  private void poll(LocalQueue queue) {
    Waiter first = queue.first();
    if (first == null || queue.polling || openPolls >= MAX_POLLS) {
      return;
    }
    queue.polling = true;
    openPolls++;
    then(
        check(first),
        (missed, problem) -> {
          queue.polling = false;
          openPolls--;
          // A fault that loses one notification usually loses many, so the next waiters are polled
          // at once instead of one per round.
          if (problem == null && missed) {
            host.soon(
                () -> {
                  poll(queue);
                  pollNext();
                });
          }
        });
  }

  /** One call of {@link #lock}. */
  private static final class Waiter {
    final LocalQueue queue;
    final long arrival;
    final long timeout;
    final CompletableFuture<Held> result = new CompletableFuture<>();

    /** The number of its {@code LOCK} request, of which it has one at most; 0 without one. */
    long number;

    /** The life of this node in which it asked for its place, or last found it. */
    long life;

    long deadline;
    boolean overdue;

    Waiter(LocalQueue queue, long arrival, long timeout, long deadline) {
      this.queue = queue;
      this.arrival = arrival;
      this.timeout = timeout;
      this.deadline = deadline;
    }
  }

  /** A request that must leave the replicated queue, and whether the leader has answered it. */
  private record Withdrawal(long number, boolean answered) {}

  /**
   * This node's waiters for one lock. They send their requests one at a time. Concurrent requests
   * could overtake each other, so that the node would poll for the wrong waiter and never notice a
   * lost grant. A burst for one lock would also delay the calls for all other locks.
   */
  private final class LocalQueue {
    final String name;
    final Operation request;
    final NavigableSet<Waiter> unsent = new TreeSet<>(BY_ARRIVAL);

    /** In the order of the replicated queue. */
    final Set<Waiter> entered = new LinkedHashSet<>();

    final Deque<Withdrawal> withdrawals = new ArrayDeque<>(0);
    boolean polling;
    private boolean requesting;
    private int withdrawing;
    private boolean advancing;

    LocalQueue(String name) {
      this.name = name;
      this.request = Operation.of(Kind.LOCK, name);
    }

    @Nullable Waiter first() {
      return entered.isEmpty() ? null : entered.iterator().next();
    }

    void addUnsent(Waiter waiter) {
      unsent.add(waiter);
      requests.reserve(request);
    }

    void removeUnsent(Waiter waiter) {
      if (unsent.remove(waiter)) {
        requests.unreserve(request);
      }
    }

    /** Makes the calls that are due, and forgets this lock when nothing is left. */
    void advance() {
      // Calls on a closed node fail at once, which would otherwise recurse once per waiter.
      if (advancing) {
        return;
      }
      advancing = true;
      try {
        while (canWithdraw() || (!requesting && !unsent.isEmpty())) {
          if (canWithdraw()) {
            withdrawNext();
          } else {
            requestNext();
          }
        }
      } finally {
        advancing = false;
      }
      if (entered.isEmpty()) {
        pollOrder.remove(this);
        if (!requesting && withdrawing == 0) {
          queues.remove(name, this);
        }
      }
    }

    private boolean canWithdraw() {
      return withdrawing < MAX_WITHDRAWALS && !withdrawals.isEmpty();
    }

    private void withdrawNext() {
      Withdrawal next = withdrawals.remove();
      withdrawing++;
      then(
          withdraw(new Held(name, requests.life(), next.number, 0), next.answered),
          (released, problem) -> {
            withdrawing--;
            advance();
          });
    }

    private void requestNext() {
      Waiter next = unsent.first();
      removeUnsent(next);
      requesting = true;
      then(
          request(next),
          (handled, problem) -> {
            requesting = false;
            advance();
          });
    }
  }
}

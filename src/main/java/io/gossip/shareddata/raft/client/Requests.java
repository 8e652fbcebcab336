package io.gossip.shareddata.raft.client;

import io.gossip.shareddata.raft.data.Answers;
import io.gossip.shareddata.raft.data.Capacity;
import io.gossip.shareddata.raft.data.DataKind;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Caller;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The unanswered calls of this node: a bounded queue in front of a send window. A call keeps its
 * number across retries, so it is never applied twice.
 */
public final class Requests {
  private static final int WINDOW_CALLS = 64;
  private static final int WINDOW_BYTES = 256 * 1024;
  private static final long FIRST_RETRY_MILLIS = 200;
  private static final long MAX_RETRY_MILLIS = 800;

  /** Large calls get extra time before a retry. */
  private static final long BYTES_PER_MILLI = 1_500;

  /** How many of the oldest calls are retried without evidence of a loss. */
  private static final int PROBES = 4;

  private static final int MAX_UNCONFIRMED_BYTES = 64 * 1024;

  // The measured heap of an open call apart from its operation, mostly futures and their listeners.
  private static final int CALL_OVERHEAD = 600;
  private static final int LOCK_OVERHEAD = 1_500;

  /** A lock request that waits behind another of this node, whose operation and queue it shares. */
  private static final int WAITER_BYTES = 900;

  /** Wraps the failure of a {@code LOCK} request that never left this node. */
  static final class NotSent extends Exception {
    private static final long serialVersionUID = 1;

    final Exception failure;

    NotSent(Exception failure) {
      super(failure.getMessage(), failure);
      this.failure = failure;
    }
  }

  /** Transmits requests. */
  interface Sender {
    /** Returns false if the request cannot be sent now. */
    boolean send(Operation operation);
  }

  private static final class Call {
    final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    final Operation operation;
    final long number;
    final long timeout;
    long life;
    long since;
    long retryAt = Long.MIN_VALUE;
    long backoff = FIRST_RETRY_MILLIS;

    // Sequence numbers of its transmissions; 0 if there was none.
    long firstSend;
    long lastSend;

    /** When it entered the window. The leader cannot have seen it earlier. */
    long sentAt;

    /** Whether it must be sent as soon as possible. */
    boolean pending;

    Call(Operation operation, long number, long life, long since, long timeout) {
      this.operation = operation;
      this.number = number;
      this.life = life;
      this.since = since;
      this.timeout = timeout;
    }
  }

  private static final class Lane {
    // Both are in the order of the call numbers.
    final Set<Call> queue = new LinkedHashSet<>();
    final Set<Call> window = new LinkedHashSet<>();
    int reserved;
    long bytes; // 0 without calls and reservations
    long windowBytes; // 0 if the window is empty
    long answeredAt = Long.MIN_VALUE;

    /** Kept per lane, or the small lock calls would hide writes that a blocked TCP port stops. */
    long waitingSince = Long.MAX_VALUE;

    // The latest transmission that has certainly, or possibly, been answered.
    long answeredSend;
    long possiblyAnsweredSend;

    /** Whether a later call has overtaken it. Otherwise the leader may just be slow. */
    boolean seemsLost(Call call, long now) {
      return call.lastSend
          < (answeredAt <= now - FIRST_RETRY_MILLIS ? possiblyAnsweredSend : answeredSend);
    }

    boolean isOldest(Call call) {
      return window.isEmpty() || window.iterator().next().number >= call.number;
    }

    /** Reads can work while no write commits, so a read does not end the wait of a write. */
    long waitingAfter(Call answered, long now) {
      if (answered.operation.kind().reads()) {
        for (Call each : window) {
          if (!each.operation.kind().reads()) {
            return Math.max(waitingSince, each.sentAt);
          }
        }
      }
      return now;
    }

    int size() {
      return queue.size() + window.size();
    }

    boolean canAdvance() {
      return !queue.isEmpty() && window.size() < WINDOW_CALLS && windowBytes < WINDOW_BYTES;
    }
  }

  private final String self;
  private final Limits limits;
  private final Map<Long, Call> open = new LinkedHashMap<>(); // Each is in one queue or window.
  private final Lane data = new Lane();

  /** Separate, so that a burst of writes cannot make a lock holder miss its confirmation. */
  private final Lane locks = new Lane();

  private long life = 1;

  /** A time at which the current life had certainly not ended. */
  private long aliveAt = Long.MIN_VALUE;

  private long last;
  private long sends;
  private boolean advancing;

  // The outcomes of writes that replicas still keep, and the newest of these writes.
  private long unconfirmedBytes;
  private long lastUnconfirmed;

  /** Numbers calls from above {@code last}. */
  public Requests(String self, Limits limits, long last) {
    this.last = last;
    this.self = self;
    this.limits = limits;
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  /**
   * Since when the lock calls, or the other calls, have been waiting without the oldest of them
   * being answered, including calls that have timed out since; {@link Long#MAX_VALUE} if none is.
   */
  public long waitingSince() {
    return Math.min(data.waitingSince, locks.waitingSince);
  }

  private Lane lane(Operation operation) {
    return operation.kind().concernsLock() ? locks : data;
  }

  /** Queues a call. Time in the queue does not count towards the timeout while the queue moves. */
  CompletableFuture<Outcome> add(Operation operation, long now, long timeoutMillis) {
    Call call = new Call(operation.refusable(), ++last, life, now, timeoutMillis);
    RuntimeException refusal = refusal(operation);
    if (refusal != null) {
      return CompletableFuture.failedFuture(refusal);
    }
    if (!operation.kind().reads() && oldest() > lastUnconfirmed) {
      unconfirmedBytes = 0;
    }
    Lane lane = lane(operation);
    lane.waitingSince = Math.min(lane.waitingSince, now);
    open.put(call.number, call);
    lane.queue.add(call);
    lane.bytes += heapBytes(call.operation);
    return call.outcome;
  }

  private static long heapBytes(Operation operation) {
    return operation.heapBytes() + (operation.kind() == Kind.LOCK ? LOCK_OVERHEAD : CALL_OVERHEAD);
  }

  /** Counts a call that waits outside this queue towards its limits. */
  void reserve(Operation operation) {
    lane(operation).reserved++;
    lane(operation).bytes += WAITER_BYTES;
  }

  void unreserve(Operation operation) {
    lane(operation).reserved--;
    lane(operation).bytes -= WAITER_BYTES;
  }

  /** Why a new call would be refused now; {@code null} if it would not. */
  @Nullable RuntimeException refusal(Operation operation) {
    int key = operation.kind().stores() ? operation.key().length() : 0;
    int size = Math.max(key, Math.max(operation.value().length(), operation.expected().length()));
    if (size > limits.maxValueBytes()) {
      return new IllegalArgumentException(
          "Cannot write to map "
              + operation.name()
              + ": a key or value of "
              + size
              + " bytes exceeds maxValueBytes ("
              + limits.maxValueBytes()
              + ")");
    }
    if (operation.kind().concernsLock() && operation.kind() != Kind.LOCK) {
      return null;
    }
    Lane lane = lane(operation);
    if (lane.reserved + lane.size() >= limits.maxQueuedCalls()) {
      return overloaded("maxQueuedCalls", limits.maxQueuedCalls());
    }
    return lane.bytes >= limits.maxQueuedBytes()
        ? overloaded("maxQueuedBytes", limits.maxQueuedBytes())
        : null;
  }

  private static RuntimeException overloaded(String option, long limit) {
    return new RejectedExecutionException(
        "Shared data call refused: the unanswered calls of this node have reached "
            + option
            + " ("
            + limit
            + ")");
  }

  /** Sends queued calls while the window has room. */
  void advance(long now, Sender sender) {
    // A sole voter answers itself synchronously, which would otherwise recurse once per call.
    if (advancing) {
      return;
    }
    advancing = true;
    try {
      while (locks.canAdvance() || data.canAdvance()) {
        Lane lane = locks.canAdvance() ? locks : data;
        Call call = lane.queue.iterator().next();
        lane.queue.remove(call);
        call.since = Math.max(call.since, lane.answeredAt);
        call.life = life;
        call.sentAt = now;
        lane.window.add(call);
        lane.windowBytes += call.operation.size();
        send(call, now, sender);
      }
    } finally {
      advancing = false;
    }
  }

  /** Resends the overdue calls, or the whole window after a change of leader. */
  void retry(long now, boolean all, Sender sender) {
    for (Lane lane : List.of(locks, data)) {
      int position = 0;
      for (Call call : List.copyOf(lane.window)) {
        boolean overdue = (position++ < PROBES || lane.seemsLost(call, now)) && now >= call.retryAt;
        if (open.containsKey(call.number) && (all || overdue || call.pending)) {
          call.backoff = all ? FIRST_RETRY_MILLIS : call.backoff;
          send(call, now, sender);
        }
      }
    }
    advance(now, sender);
  }

  private void send(Call call, long now, Sender sender) {
    call.retryAt = now + call.backoff + call.operation.size() / BYTES_PER_MILLI;
    call.lastSend = ++sends;
    call.pending = false;
    if (sender.send(call.operation.from(new Caller(self, call.life, call.number, oldest())))) {
      call.firstSend = call.firstSend == 0 ? call.lastSend : call.firstSend;
      call.backoff = Math.min(MAX_RETRY_MILLIS, 2 * call.backoff);
    } else {
      call.pending = true;
    }
  }

  /** Handles a response, which may be a duplicate or belong to an earlier life. */
  void answered(long now, long askedIn, long number, Outcome outcome) {
    Call call = open.get(number);
    if (call == null || call.life != askedIn) {
      return;
    }
    Lane lane = lane(call.operation);
    // A small call can overtake large writes that a blocked TCP port stops, and must not hide them.
    if (lane.isOldest(call)) {
      lane.waitingSince = lane.size() == 1 ? Long.MAX_VALUE : lane.waitingAfter(call, now);
    }
    Lane other = lane.equals(data) ? locks : data;
    if (other.size() == 0) {
      // The other lane's calls may have timed out. Without a further call in that lane, it would
      // count as waiting forever.
      other.waitingSince = Long.MAX_VALUE;
    }
    lane.answeredAt = now;
    lane.answeredSend = Math.max(lane.answeredSend, call.firstSend);
    lane.possiblyAnsweredSend = Math.max(lane.possiblyAnsweredSend, call.lastSend);
    if (outcome.equals(Outcome.NOT_DONE)) {
      lifeEnded(askedIn);
      call.life = life;
      call.pending = true;
      return;
    }
    remove(call);
    remember(call, outcome);
    if (askedIn == life && showsLife(call.operation, outcome)) {
      aliveAt = Math.max(aliveAt, call.sentAt);
    }
    if (outcome.equals(Outcome.GONE)) {
      lifeEnded(askedIn);
      call.outcome.completeExceptionally(
          new IllegalStateException(
              "This node was declared failed: its locks were released, and the outcome of the call is unknown"));
    } else if (Capacity.refused(call.operation, outcome)) {
      call.outcome.completeExceptionally(full(call.operation));
    } else {
      call.outcome.complete(outcome);
    }
  }

  /**
   * Health shows this message to other members, and a counter or lock is often named after a user.
   */
  private static RuntimeException full(Operation operation) {
    String full =
        ": the shared data has reached the leader's maxDataBytes. Remove entries, set counters to 0, release locks, or raise the limit";
    String noRoom = " have filled their room in the leader's maxDataBytes. Shorten their ";
    return new RejectedExecutionException(
        switch (DataKind.of(operation)) {
          case COUNTERS -> "Cannot create a counter" + full;
          case LOCKS -> "Cannot request a lock" + full;
          case MAPS -> "Cannot write to map " + operation.name() + full;
          case SESSIONS ->
              "Cannot store a session: sessions" + noRoom + "timeout, or raise the limit";
          case WINDOWS ->
              "Cannot start a window: rate limits" + noRoom + "windows, or raise the limit";
        });
  }

  /** Replicas keep the outcome of a write until a later write shows that it has arrived. */
  private void remember(Call call, Outcome outcome) {
    if (!call.operation.kind().reads()) {
      unconfirmedBytes += Answers.bytes(outcome);
      lastUnconfirmed = Math.max(lastUnconfirmed, call.number);
    }
  }

  /** Whether replicas keep large outcomes for this node, which any further write would free. */
  public boolean owesConfirmation() {
    return unconfirmedBytes >= MAX_UNCONFIRMED_BYTES && oldest() > lastUnconfirmed;
  }

  /** Whether the leader would have answered differently if the caller's life had ended. */
  private static boolean showsLife(Operation operation, Outcome outcome) {
    return operation.kind() == Kind.HOLDER
        ? outcome.number() != DataStateMachine.NOT_WAITING
        : operation.kind().concernsLock() && !outcome.equals(Outcome.GONE);
  }

  private void lifeEnded(long ended) {
    if (ended >= life) {
      life = ended + 1;
      aliveAt = Long.MIN_VALUE;
    }
  }

  /** Whether a response shows that the current life had not ended at the given time. */
  boolean aliveSince(long time) {
    return aliveAt >= time;
  }

  private void remove(Call call) {
    Lane lane = lane(call.operation);
    open.remove(call.number);
    lane.queue.remove(call);
    lane.bytes -= heapBytes(call.operation);
    if (lane.window.remove(call)) {
      lane.windowBytes -= call.operation.size();
    }
    assert open.size() == data.size() + locks.size();
    assert (lane.bytes == 0) == (lane.size() + lane.reserved == 0) : lane.bytes;
    assert (lane.windowBytes == 0) == lane.window.isEmpty() : lane.windowBytes;
  }

  /** Fails the calls that have timed out. */
  public void expire(long now, Supplier<String> cause) {
    List<Call> late = new ArrayList<>();
    for (Lane lane : List.of(locks, data)) {
      lane.window.stream().filter(call -> now - call.since >= call.timeout).forEach(late::add);
      lane.queue.stream()
          .filter(call -> now - Math.max(call.since, lane.answeredAt) >= call.timeout)
          .forEach(late::add);
    }
    if (!late.isEmpty()) {
      fail(late, "Shared data call timed out: " + cause.get(), TimeoutException::new);
    }
  }

  public void failAll(String message) {
    fail(List.copyOf(open.values()), message, IllegalStateException::new);
  }

  private void fail(List<Call> calls, String message, Function<String, Exception> type) {
    // Shared, because a full queue would otherwise allocate tens of thousands of stack traces.
    Exception noEffect = type.apply(message);
    Exception unknown =
        type.apply(message + ". The outcome is unknown: the write may still take effect");
    Exception notSent = new NotSent(noEffect);
    calls.forEach(this::remove);
    for (Call call : calls) {
      Kind kind = call.operation.kind();
      if (call.firstSend == 0) {
        call.outcome.completeExceptionally(kind == Kind.LOCK ? notSent : noEffect);
      } else {
        call.outcome.completeExceptionally(
            kind.reads() || kind.concernsLock() ? noEffect : unknown);
      }
    }
  }

  /** Starts at 1 and rises whenever this node learns that it was declared failed. */
  long life() {
    return life;
  }

  /** The number of the oldest open call. Once it has seen it, the leader applies no earlier one. */
  long oldest() {
    return open.isEmpty() ? next() : open.keySet().iterator().next();
  }

  /** The number that the next call gets. */
  public long next() {
    return last + 1;
  }
}

package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import io.gossip.services.MinorityWait;
import io.gossip.services.Standing;
import io.gossip.services.keyed.KeyedMessage.Hurry;
import io.gossip.services.keyed.KeyedMessage.Redirect;
import io.gossip.services.keyed.KeyedMessage.Request;
import io.gossip.services.keyed.KeyedMessage.Response;
import io.gossip.services.keyed.KeyedMessage.Resume;
import io.gossip.services.keyed.KeyedMessage.Waiting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of an endpoint. It keeps each request until it ends, and sends it again only if
 * it certainly did not run. The requests for one key are at one server at a time, which keeps their
 * order when the key moves.
 */
final class Router {
  /** How long a request waits while the service has no server at all. */
  static final long NO_SERVER_MILLIS = 5_000;

  /** A server gives up this much earlier than the sender, to report that a request did not run. */
  private static final long MAX_REPLY_MARGIN_MILLIS = 500;

  /** Covers the error of a {@link RemoteClock} for a request that is sent just before its end. */
  private static final long CLOCK_MARGIN_MILLIS = 50;

  /**
   * How long a task and a request that it has made must both last before the task counts as waiting
   * for it. A handler may send a request and complete without its response.
   */
  static final long CYCLE_MILLIS = 500;

  private final class Call {
    final Flow flow;
    final Bytes payload;
    final long started;
    final long timeoutMillis;
    final Consumer<Result> done;

    /** The ID of the attempt that is at a server; 0 if there is none. */
    long attempt;

    /** A call ends once, and then counts towards no limit. */
    boolean ended;

    /** The deadline that a server has been given, which must not move afterwards. */
    long sentDeadline = Long.MAX_VALUE;

    /** The task that has made this request, if any. */
    @Nullable Task caller;

    long reportedAt;
    int reportedWaiters;

    Call(Flow flow, Bytes payload, long started, long timeoutMillis, Consumer<Result> done) {
      this.flow = flow;
      this.payload = payload;
      this.started = started;
      this.timeoutMillis = timeoutMillis;
      this.done = done;
    }

    long deadline() {
      long from =
          EarlyCalls.outlastSearch(timeoutMillis) ? Math.max(started, lastSeeking) : started;
      return Math.min(sentDeadline, from + timeoutMillis);
    }
  }

  /** The requests for one key, oldest first. Ended ones are skipped and removed lazily. */
  private static final class Flow {
    final String key;
    final ArrayDeque<Call> sent = new ArrayDeque<>(1);
    final ArrayDeque<Call> held = new ArrayDeque<>(1);
    Peer target;
    long targetVersion = -1;
    int attempts;
    int pending;
    long pendingBytes;

    /** Whether the target has redirected a request and waits for {@link Resume}. */
    boolean redirected;

    Flow(String key, Peer target) {
      this.key = key;
      this.target = target;
    }
  }

  private final Peers peers;
  private final MinorityWait wait;
  private final Counts counts;

  /** Every pending call is in one of these. Otherwise, it would never time out. */
  private final Map<String, Flow> flows = new HashMap<>();

  private final Map<Long, Call> attempts = new HashMap<>();

  /** The flows with requests that can be sent only after a change or a pause. */
  private final Set<Flow> stalled = new LinkedHashSet<>();

  /** The requests that tasks have made. */
  private final Set<Call> nested = new LinkedHashSet<>();

  private long lastAttempt;
  private int pending;
  private long pendingBytes;
  private long nextDeadline = Long.MAX_VALUE;
  private long lastSeenServer = Long.MIN_VALUE;
  private long lastSeeking = Long.MIN_VALUE;
  private Standing standing = Standing.JOINED;

  Router(Peers peers, MinorityWait wait, Counts counts) {
    this.wait = wait;
    this.peers = peers;
    this.counts = counts;
  }

  int pending() {
    return pending;
  }

  void request(
      long now,
      String key,
      Bytes payload,
      long timeoutMillis,
      @Nullable Task caller,
      Consumer<Result> done) {
    counts.add(KeyedCounter.SENT);
    Flow flow = flows.computeIfAbsent(key, any -> new Flow(key, peers.self));
    Call call = new Call(flow, payload, now, timeoutMillis, done);
    pending++;
    pendingBytes += payload.length();
    // A key's own requests count twice, so that a hot key leaves room for the others.
    boolean fits =
        pending + flow.pending <= Settings.MAX_REQUESTS
            && pendingBytes + flow.pendingBytes <= Settings.MAX_BYTES;
    flow.pending++;
    flow.pendingBytes += payload.length();
    if (!fits) {
      refuse(
          call,
          "this member has reached the limit of %d unanswered requests or %d bytes%s"
              .formatted(Settings.MAX_REQUESTS, Settings.MAX_BYTES, Settings.SHARE));
    } else {
      flow.held.add(call);
      nextDeadline = Math.min(nextDeadline, call.deadline());
      if (caller != null && caller.current()) {
        call.caller = caller;
        call.reportedAt = now;
        nested.add(call);
      }
    }
    if (!stalled.contains(flow)) {
      dispatch(now, flow, false);
    }
  }

  void responded(long now, Peer from, Response response) {
    Call call = attempts.get(response.id());
    if (call != null && call.flow.target.equals(from)) {
      end(call, response.result());
      dispatch(now, call.flow, false);
    }
  }

  void redirected(long now, Peer from, Redirect redirect) {
    Flow flow = flows.get(redirect.key());
    if (flow == null || flow.attempts == 0 || !flow.target.equals(from)) {
      from.send(new Resume(redirect.key()));
      return;
    }
    flow.redirected = true;
    Call call = attempts.get(redirect.id());
    if (call != null && call.flow.equals(flow)) {
      withdraw(call);
    }
    dispatch(now, flow, false);
  }

  /** A server that has drained has answered all that it ran, and will run no earlier attempt. */
  void drained(Peer peer, long version) {
    for (Call call : attemptsAt(peer)) {
      if (call.flow.targetVersion < version) {
        withdraw(call);
        stalled.add(call.flow);
      }
    }
  }

  void disconnected(Peer peer, Channel old) {
    for (Call call : attemptsAt(peer)) {
      if (old.exposed(call.attempt)) {
        end(call, Result.unknown("member " + peer.status.member() + " failed or was cut off"));
      } else {
        withdraw(call);
      }
      stalled.add(call.flow);
    }
  }

  private List<Call> attemptsAt(Peer peer) {
    return attempts.values().stream().filter(call -> call.flow.target.equals(peer)).toList();
  }

  /** Sends the requests that have been waiting, where possible. */
  void retry(long now) {
    List<Flow> waiting = List.copyOf(stalled);
    stalled.clear();
    waiting.forEach(flow -> dispatch(now, flow, true));
  }

  /** Notes that the search for seeds goes on, so that the lack of a server proves nothing. */
  void stillSeeking(long now) {
    lastSeeking = now;
    lastSeenServer = now;
  }

  void tick(long now) {
    standing = wait.standing(now);
    if (standing == Standing.SEEKING) {
      stillSeeking(now);
    } else if (!peers.ranking().servers().isEmpty()) {
      lastSeenServer = now;
    } else if (lastSeenServer <= now - NO_SERVER_MILLIS) {
      endAll(call -> call.attempt == 0 && call.started <= now - NO_SERVER_MILLIS, null);
    }
    if (now >= nextDeadline) {
      endAll(call -> call.deadline() <= now, null);
    }
    retry(now);
    nested.removeIf(call -> !reportWaiters(now, call));
  }

  /** Tells a request's server which tasks wait for it. Returns false once none does. */
  private static boolean reportWaiters(long now, Call call) {
    Task caller = call.caller;
    if (caller == null || !caller.current()) {
      return false;
    }
    Peer server = call.flow.target;
    List<Long> waiters = caller.waiters();
    boolean due = now - call.reportedAt >= CYCLE_MILLIS || waiters.size() != call.reportedWaiters;
    if (due
        && now - call.started >= CYCLE_MILLIS
        && call.attempt != 0
        && server.hasAcknowledged()) {
      call.reportedAt = now;
      call.reportedWaiters = waiters.size();
      List<Long> tasks = new ArrayList<>(waiters);
      tasks.add(caller.id);
      server.send(new Waiting(call.attempt, call.flow.key, tasks));
      hurryIfUrgent(call);
    }
    return true;
  }

  private static void hurryIfUrgent(Call call) {
    if (call.caller != null && call.caller.urgent() && call.flow.target.hasAcknowledged()) {
      call.flow.target.send(new Hurry(call.flow.key));
    }
  }

  void failUnsent() {
    if (pending > 0) {
      endAll(call -> call.attempt == 0, null);
    }
  }

  /** Ends all requests, because this endpoint closes. */
  void abort(String reason) {
    endAll(call -> true, reason);
  }

  private void endAll(Predicate<Call> due, @Nullable String reason) {
    nextDeadline = Long.MAX_VALUE;
    List<Call> calls = new ArrayList<>();
    for (Flow flow : flows.values()) {
      calls.addAll(flow.sent);
      calls.addAll(flow.held);
    }
    Set<Flow> affected = new LinkedHashSet<>();
    Map<Channel, Set<Long>> cancelled = new LinkedHashMap<>();
    for (Call call : calls) {
      if (!call.ended && due.test(call)) {
        Channel channel = call.flow.target.channel;
        boolean exposed = call.attempt != 0 && channel.exposed(call.attempt);
        if (call.attempt != 0) {
          cancelled.computeIfAbsent(channel, any -> new HashSet<>()).add(call.attempt);
        }
        String text = reason == null ? delayOf(call, exposed) : reason;
        end(call, exposed ? Result.unknown(text) : Result.notRun(Result.UNAVAILABLE, text));
        affected.add(call.flow);
      } else if (!call.ended) {
        nextDeadline = Math.min(nextDeadline, call.deadline());
      }
    }
    cancelled.forEach(Channel::cancel);
    for (Flow flow : affected) {
      flow.sent.removeIf(call -> call.ended);
      flow.held.removeIf(call -> call.ended);
      stalled.add(flow);
    }
  }

  private String delayOf(Call call, boolean exposed) {
    Peer server = call.attempt == 0 ? peers.owner(call.flow.key) : call.flow.target;
    if (server == null) {
      boolean seedsMissing =
          standing == Standing.SEEKING
              || (standing == Standing.ALONE && call.started <= lastSeeking);
      if (seedsMissing) {
        return "no member serves this service yet: " + wait.describe();
      }
      boolean joining =
          peers.phase() == Phase.JOINING
              || peers.others().stream()
                  .anyMatch(peer -> peer.participates() && peer.status.phase() == Phase.JOINING);
      return "no member serves this service"
          + (joining ? " yet: its servers wait for shared data or for each other" : "");
    }
    return "member %s did not %s within %d ms"
        .formatted(server.status.member(), exposed ? "respond" : "accept it", call.timeoutMillis);
  }

  /**
   * Sends the requests of a flow that may be sent.
   *
   * @param paused whether time has passed or the servers have changed since the last redirection
   */
  private void dispatch(long now, Flow flow, boolean paused) {
    while (!flow.sent.isEmpty() && flow.sent.getFirst().ended) {
      flow.sent.removeFirst();
    }
    boolean wasRedirected = flow.attempts == 0 && flow.redirected;
    if (flow.attempts == 0) {
      takeBack(flow);
    }
    if (!flow.held.isEmpty()) {
      Peer owner = peers.owner(flow.key);
      boolean sameTarget = flow.target.equals(owner) && flow.targetVersion == flow.target.version();
      if (flow.attempts > 0 && (flow.redirected || !sameTarget)) {
        return; // The end of the last attempt continues the flow.
      }
      if (owner == null || !owner.connected || (wasRedirected && sameTarget && !paused)) {
        stalled.add(flow);
        return;
      }
      flow.target = owner;
      flow.targetVersion = owner.version();
      while (!flow.held.isEmpty()) {
        send(now, flow.held.removeFirst());
      }
    }
    if (flow.attempts == 0) {
      assert flow.pending == 0 && flow.pendingBytes == 0;
      flows.remove(flow.key, flow);
    }
  }

  /** Puts the requests that did not run in front of those that were never sent. */
  private void takeBack(Flow flow) {
    if (flow.redirected && flow.target.live()) {
      flow.target.send(new Resume(flow.key));
    }
    flow.redirected = false;
    while (!flow.sent.isEmpty()) {
      Call call = flow.sent.removeLast();
      if (!call.ended) {
        counts.add(KeyedCounter.RETRIED);
        flow.held.addFirst(call);
      }
    }
  }

  private void send(long now, Call call) {
    Flow flow = call.flow;
    long left = call.deadline() - now;
    if (left <= 0) {
      end(call, Result.notRun(Result.UNAVAILABLE, delayOf(call, false)));
    } else if (flow.target.channel.full()) {
      refuse(
          call,
          "the queue to member %s has reached the limit of %d bytes"
              .formatted(flow.target.status.member(), Settings.MAX_BYTES));
    } else {
      call.attempt = ++lastAttempt;
      call.sentDeadline = call.deadline();
      long least = Math.min(call.timeoutMillis / 5, CLOCK_MARGIN_MILLIS);
      long margin = Math.clamp(left / 5, least, MAX_REPLY_MARGIN_MILLIS);
      flow.target.send(
          new Request(
              call.attempt, flow.targetVersion, call.deadline() - margin, flow.key, call.payload));
      hurryIfUrgent(call);
      attempts.put(call.attempt, call);
      flow.attempts++;
      flow.sent.add(call);
    }
  }

  private void withdraw(Call call) {
    if (call.attempt != 0) {
      attempts.remove(call.attempt);
      call.attempt = 0;
      call.flow.attempts--;
    }
  }

  private void refuse(Call call, String reason) {
    counts.add(KeyedCounter.REFUSED);
    end(call, Result.notRun(Result.TOO_MANY, reason));
  }

  private void end(Call call, Result result) {
    assert !call.ended;
    withdraw(call);
    call.ended = true;
    pending--;
    pendingBytes -= call.payload.length();
    call.flow.pending--;
    call.flow.pendingBytes -= call.payload.length();
    if (call.caller != null) {
      nested.remove(call);
    }
    switch (result.kind()) {
      case SUCCEEDED -> {}
      case FAILED -> counts.add(KeyedCounter.FAILED);
      case NOT_RUN -> counts.add(KeyedCounter.NOT_RUN);
      case UNKNOWN -> counts.add(KeyedCounter.UNKNOWN);
    }
    call.done.accept(result);
  }
}

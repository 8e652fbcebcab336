package io.gossip.node.transport;

import io.gossip.assembly.MemberCalls;
import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.member.internal.LimitExceeded;
import io.gossip.node.stats.Counters;
import io.gossip.node.stats.Faults;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a real peer. They travel on request links, which share no buffer with probes or with
 * the links of Raft. Only {@link #call} and {@link #serve} may be used outside the peer's context.
 */
@NullMarked
public final class PeerCalls implements MemberCalls {
  static final int MAX_PENDING = 100_000;

  private static final String NOT_RUNNING = "this peer is not running";
  private static final String STOPPED = "this peer has stopped";

  private final Map<String, Endpoint> handlers = new ConcurrentHashMap<>();
  private final AtomicInteger pending = new AtomicInteger();
  private final long tickMillis;
  private volatile @Nullable Running running;

  public PeerCalls() {
    this(LinkTicker.MILLIS);
  }

  PeerCalls(long tickMillis) {
    this.tickMillis = tickMillis;
    handlers.put(RelayedCalls.ENDPOINT, new RelayedCalls(this, handlers));
  }

  /**
   * Starts to make calls, and returns the receiving side.
   *
   * @param liveMembers returns the address of a member, or null if it is not live
   * @param timeoutMillis how long a connection may be silent while calls wait for it
   */
  public InboundStreams.Upgrade start(
      Context context,
      String self,
      WireOptions wire,
      Counters counters,
      Faults faults,
      Function<String, @Nullable MemberAddress> liveMembers,
      long timeoutMillis) {
    Endpoints endpoints = new Endpoints(context, handlers, counters);
    OutboundCalls outbound =
        new OutboundCalls(context, self, wire, counters, liveMembers, timeoutMillis, tickMillis);
    running = new Running(context, self, counters, faults, endpoints, outbound);
    return new InboundCalls(context, self, wire, counters, endpoints, tickMillis);
  }

  @Override
  public Future<Bytes> call(String member, String endpoint, Bytes payload, long timeoutMillis) {
    checkName(endpoint);
    Running peer = running;
    if (peer == null) {
      return refused(FailureCode.NOT_STARTED, NOT_RUNNING);
    }
    if (payload.length() > MAX_PAYLOAD_BYTES) {
      LimitExceeded excess = new LimitExceeded("request", payload.length(), MAX_PAYLOAD_BYTES);
      return refused(FailureCode.TOO_LARGE, String.valueOf(excess.getMessage()));
    }
    if (pending.incrementAndGet() > MAX_PENDING) {
      pending.decrementAndGet();
      return refused(
          FailureCode.TOO_MANY, MAX_PENDING + " requests are already waiting for a response");
    }
    long timeout = Math.max(1, Math.min(timeoutMillis, Integer.MAX_VALUE));
    Promise<Bytes> response = Promise.promise();
    try {
      peer.context.runOnContext(now -> peer.send(member, endpoint, payload, timeout, response));
    } catch (RejectedExecutionException e) {
      pending.decrementAndGet();
      return refused(FailureCode.NOT_STARTED, STOPPED);
    }
    return response.future();
  }

  @Override
  public Future<Bytes> relay(
      String via, String member, String endpoint, Bytes payload, long timeoutMillis) {
    checkName(endpoint);
    return call(
        via, RelayedCalls.ENDPOINT, RelayedCalls.forward(member, endpoint, payload), timeoutMillis);
  }

  @Override
  public Runnable serve(String endpoint, Endpoint handler) {
    checkName(endpoint);
    if (handlers.putIfAbsent(endpoint, handler) != null) {
      throw new IllegalStateException("the endpoint " + endpoint + " is already registered");
    }
    return () -> handlers.remove(endpoint, handler);
  }

  /** Must be called for each member event. */
  public void changed(MemberEvent event) {
    Running peer = running;
    if (peer != null) {
      Member member = event.member();
      MemberAddress address = member.state().present() ? member.address() : null;
      peer.outbound.memberChanged(member.name(), address, member.state() == MemberState.LEFT);
      if (event.restarted()) {
        peer.outbound.memberRestarted(member.name());
      }
    }
  }

  /** Ends all calls that this peer has made. */
  public void close() {
    Running peer = running;
    running = null;
    if (peer != null) {
      peer.close();
    }
  }

  /** Advances the clock of the calling side by one tick. */
  void tick() {
    Running peer = running;
    if (peer != null) {
      peer.outbound.tick();
    }
  }

  private static void checkName(String endpoint) {
    int bytes = Bytes.ofText(endpoint).length();
    if (bytes == 0 || bytes > CallMessage.MAX_ENDPOINT_BYTES) {
      throw new IllegalArgumentException(
          "endpoint must be 1 to %d bytes long, was %s"
              .formatted(CallMessage.MAX_ENDPOINT_BYTES, endpoint));
    }
  }

  private static Future<Bytes> refused(FailureCode code, String reason) {
    return Future.failedFuture(new NotDeliveredException(code, reason));
  }

  private final class Running {
    /** All calls that have not ended. One timer serves the first of them. */
    private final NavigableSet<Call> byDeadline = new TreeSet<>();

    private final Context context;
    private final String self;
    private final Counters counters;
    private final Counters.Count made;
    private final Faults faults;
    private final Endpoints endpoints;
    private final OutboundCalls outbound;
    private @Nullable Call timed;
    private long timer = -1;
    private long lastId;
    private boolean closed;

    Running(
        Context context,
        String self,
        Counters counters,
        Faults faults,
        Endpoints endpoints,
        OutboundCalls outbound) {
      this.context = context;
      this.self = self;
      this.counters = counters;
      this.faults = faults;
      this.endpoints = endpoints;
      this.outbound = outbound;
      made = counters.count("requests.out");
    }

    void send(
        String member, String endpoint, Bytes payload, long timeout, Promise<Bytes> response) {
      made.add(1);
      Call call =
          new Call(
              ++lastId,
              endpoint,
              payload,
              timeout,
              (ended, result, failure) -> {
                forget(ended, failure);
                faults.guard("request", () -> response.complete(result, failure));
              });
      if (closed) {
        call.refuse(FailureCode.NOT_STARTED, STOPPED);
        return;
      }
      byDeadline.add(call);
      if (timed == null || call.compareTo(timed) < 0) {
        setTimer(call);
      }
      if (member.equals(self)) {
        endpoints.dispatch(self, call.send(), call::answered);
      } else {
        outbound.send(member, call);
      }
    }

    private void forget(Call call, @Nullable Throwable failure) {
      byDeadline.remove(call);
      pending.decrementAndGet();
      if (failure != null) {
        counters.add(
            failure instanceof NotDeliveredException
                ? "requests.not-delivered"
                : "requests.failed");
      }
    }

    private void setTimer(Call first) {
      context.owner().cancelTimer(timer);
      timed = first;
      timer = context.owner().setTimer(Math.max(1, first.leftMillis()), due -> expire());
    }

    private void expire() {
      timed = null;
      while (!byDeadline.isEmpty() && byDeadline.first().leftMillis() == 0) {
        byDeadline.first().expire();
      }
      if (!byDeadline.isEmpty()) {
        setTimer(byDeadline.first());
      }
    }

    void close() {
      closed = true;
      context.owner().cancelTimer(timer);
      outbound.close(STOPPED);
      while (!byDeadline.isEmpty()) {
        byDeadline.first().abort(FailureCode.NOT_STARTED, STOPPED);
      }
    }
  }
}

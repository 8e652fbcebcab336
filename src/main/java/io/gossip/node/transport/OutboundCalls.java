package io.gossip.node.transport;

import io.gossip.bus.FailureCode;
import io.gossip.core.wire.WireOptions;
import io.gossip.member.MemberAddress;
import io.gossip.node.stats.Counters;
import io.vertx.core.Context;
import io.vertx.core.net.NetClientOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The queue of calls to each other member. A call leaves its queue only when the connection can
 * take it, so most calls that a failure affects are known not to have been delivered.
 */
@NullMarked
final class OutboundCalls {
  static final int MAX_QUEUED_BYTES = 128 * 1024 * 1024;
  static final int MAX_QUEUED_BYTES_PER_MEMBER = MAX_QUEUED_BYTES / 2;

  /** How long a member is assumed to lack request links before it is asked again. */
  static final int UNSUPPORTED_TICKS = 10;

  private final Map<String, Destination> destinations = new HashMap<>();
  private final Set<Destination> ticking = new HashSet<>();
  private final Context context;
  private final String self;
  private final LinkDialer dialer;
  private final Function<String, @Nullable MemberAddress> liveMembers;
  private final long timeoutMillis;
  private final LinkTicker ticker;
  private long queuedBytes;

  OutboundCalls(
      Context context,
      String self,
      WireOptions wire,
      Counters counters,
      Function<String, @Nullable MemberAddress> liveMembers,
      long timeoutMillis,
      long tickMillis) {
    this.context = context;
    this.self = self;
    this.liveMembers = liveMembers;
    // A link needs time for its ping.
    this.timeoutMillis = Math.max(timeoutMillis, 3 * CallLink.PING_TICKS * LinkTicker.MILLIS);
    NetClientOptions options = new NetClientOptions().setConnectTimeout((int) this.timeoutMillis);
    dialer = new LinkDialer(context, LinkKind.REQUESTS, wire, counters, options);
    ticker = new LinkTicker(context.owner(), tickMillis, this::tick);
  }

  void send(String member, Call call) {
    Destination destination = destinations.get(member);
    if (destination == null) {
      MemberAddress address = liveMembers.apply(member);
      if (address == null) {
        call.refuse(FailureCode.NOT_FOUND, member + " is not a live member");
        return;
      }
      if (!address.dialable()) {
        call.refuse(FailureCode.NOT_STARTED, "cannot connect to " + address);
        return;
      }
      destination = new Destination(member, address);
      destinations.put(member, destination);
      ticking.add(destination);
      ticker.start();
    }
    destination.add(call);
  }

  /**
   * Ends the calls to a member that has failed, left or moved. They end in a later task, because
   * the peer must not be called while it reports a change.
   *
   * @param address the member's address, or null if it is no longer live
   */
  void memberChanged(String member, @Nullable MemberAddress address, boolean left) {
    Destination destination = destinations.get(member);
    if (destination == null || Objects.equals(destination.address, address)) {
      return;
    }
    destinations.remove(member);
    context.runOnContext(
        later -> {
          if (address != null) {
            destination.close(FailureCode.NOT_STARTED, "the member has moved to " + address, false);
          } else {
            destination.close(FailureCode.NOT_FOUND, "the member has left or failed", left);
          }
        });
  }

  /**
   * After a reboot, the link to the previous run still seems open, and would lose the first call to
   * the new one. It is tested instead of closed, because it may already lead to the new run.
   */
  void memberRestarted(String member) {
    Destination destination = destinations.get(member);
    if (destination != null && destination.current != null) {
      destination.current.retire();
    }
  }

  void close(String reason) {
    ticking.forEach(destination -> destination.close(FailureCode.NOT_STARTED, reason, false));
    ticking.clear();
    destinations.clear();
    ticker.stop();
    dialer.close();
  }

  /** Returns whether another tick is needed. */
  boolean tick() {
    for (Destination destination : List.copyOf(ticking)) {
      if (!destination.tick()) {
        ticking.remove(destination);
        destinations.remove(destination.member, destination);
      }
    }
    return !ticking.isEmpty();
  }

  private final class Destination implements CallLink.Owner {
    private final String member;
    private final MemberAddress address;
    private final Set<Call> queue = new LinkedHashSet<>();

    /** The current link, its spare, and retired ones that still wait for responses. */
    private final List<CallLink> links = new ArrayList<>();

    private final SpareLink spare = new SpareLink(this::connect);
    private @Nullable CallLink current;
    private @Nullable String unsupported;
    private int pauseTicks;
    private long bytes;

    Destination(String member, MemberAddress address) {
      this.member = member;
      this.address = address;
    }

    void add(Call call) {
      int size = call.size();
      if (unsupported != null) {
        call.refuse(FailureCode.CONFLICT, unsupported);
      } else if (bytes + size > MAX_QUEUED_BYTES_PER_MEMBER) {
        call.refuse(FailureCode.TOO_MANY, full("for the member", MAX_QUEUED_BYTES_PER_MEMBER));
      } else if (queuedBytes + size > MAX_QUEUED_BYTES) {
        call.refuse(FailureCode.TOO_MANY, full("for all members", MAX_QUEUED_BYTES));
      } else {
        queue.add(call);
        count(size);
        call.heldBy(
            () -> {
              queue.remove(call);
              count(-size);
            });
        pump();
      }
    }

    private static String full(String whose, int limit) {
      return "the send queue " + whose + " has reached its limit of " + limit + " bytes";
    }

    private void count(int size) {
      bytes += size;
      queuedBytes += size;
    }

    private void pump() {
      if (current != null && current.replaceable()) {
        current = null;
      }
      if (current == null && pauseTicks == 0 && !queue.isEmpty()) {
        current = connect();
      }
      while (current != null
          && !queue.isEmpty()
          && !spare.aboutToReplace(current)
          && current.writable()) {
        current.send(queue.iterator().next());
      }
    }

    private CallLink connect() {
      long timeoutTicks = timeoutMillis / LinkTicker.MILLIS;
      CallLink link = new CallLink(context, dialer, address, self, member, timeoutTicks, this);
      links.add(link);
      return link;
    }

    @Override
    public void progressed(CallLink link) {
      pump();
    }

    @Override
    public void ended(CallLink link, @Nullable FailureCode refusal, String reason) {
      links.remove(link);
      if (!link.equals(current)) {
        return;
      }
      current = null;
      pauseTicks = 1;
      if (refusal == FailureCode.CONFLICT) {
        unsupported = reason;
        pauseTicks = UNSUPPORTED_TICKS;
      }
      if (refusal != null) {
        refuseQueued(refusal, reason);
      }
    }

    /** Returns whether it is still in use. */
    boolean tick() {
      if (pauseTicks > 0 && --pauseTicks == 0) {
        unsupported = null;
        pump();
      }
      List.copyOf(links).forEach(CallLink::tick);
      current = spare.tick(current);
      pump();
      return pauseTicks > 0 || !links.isEmpty() || !queue.isEmpty();
    }

    void close(FailureCode code, String reason, boolean awaitResponses) {
      refuseQueued(code, reason);
      for (CallLink link : List.copyOf(links)) {
        if (awaitResponses) {
          link.memberLeft(reason);
        } else {
          link.close(null, reason);
        }
      }
    }

    private void refuseQueued(FailureCode code, String reason) {
      List.copyOf(queue).forEach(call -> call.refuse(code, reason));
    }
  }
}

package io.gossip.node.transport;

import io.gossip.bus.FailureCode;
import io.gossip.member.MemberAddress;
import io.gossip.message.Ack;
import io.gossip.message.Announcement;
import io.gossip.message.Ping;
import io.gossip.message.Source;
import io.gossip.node.stats.Counters;
import io.gossip.wire.DecodeException;
import io.gossip.wire.LinkHandshake;
import io.gossip.wire.StreamCodec;
import io.gossip.wire.StreamReader;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calling end of a request link: one connection that carries requests to a member and its
 * responses back. The end of the connection therefore ends exactly the calls that it carried.
 */
@NullMarked
final class CallLink {
  /** The silence after which a link with unanswered calls is tested with a ping. */
  static final int PING_TICKS = 10;

  /** The time that a member has to respond after it has left. */
  static final int GRACE_TICKS = 10;

  /** The queue that feeds a link. */
  interface Owner {
    /** The link may have become writable, or no longer needs to precede the next link. */
    void progressed(CallLink link);

    /**
     * The link has ended.
     *
     * @param refusal the failure code for the waiting calls, or null if another link may work
     */
    void ended(CallLink link, @Nullable FailureCode refusal, String reason);
  }

  private final Map<Long, Call> unanswered = new LinkedHashMap<>();
  private final Buffer challenge = Buffer.buffer();
  private final Context context;
  private final MemberAddress address;
  private final LinkHandshake handshake;
  private final StreamCodec streams;
  private final Counters counters;
  private final long timeoutTicks;
  private final Owner owner;
  private @Nullable NetSocket socket;
  private @Nullable CallSocket open;
  private @Nullable StreamReader otherReply;
  private @Nullable String departure;
  private int pings;
  private int silentTicks;
  private int idleTicks;
  private int departedTicks;
  private boolean retired;
  private boolean ended;

  CallLink(
      Context context,
      MemberAddress address,
      LinkHandshake handshake,
      StreamCodec streams,
      Counters counters,
      long timeoutTicks,
      Owner owner) {
    this.context = context;
    this.address = address;
    this.handshake = handshake;
    this.streams = streams;
    this.counters = counters;
    this.timeoutTicks = timeoutTicks;
    this.owner = owner;
  }

  void connect(Future<NetSocket> connecting) {
    connecting.onComplete(this::connected, cause -> fail(String.valueOf(cause.getMessage())));
  }

  private void connected(NetSocket connected) {
    if (ended) {
      HardClose.of(connected);
      return;
    }
    socket = connected;
    connected.exceptionHandler(cause -> fail(String.valueOf(cause.getMessage())));
    connected.closeHandler(closed -> fail("closed by the member"));
    connected.drainHandler(drained -> context.runOnContext(later -> owner.progressed(this)));
    connected.handler(chunk -> read(connected, chunk));
    // A member without request links sees an ordinary ping, and identifies itself with its ack.
    Announcement hello = Announcement.of(new Announcement.LinkHello(handshake.helloBytes()));
    byte[] ping = streams.sealRequest(new Ping(0, handshake.to(), Source.NONE, hello));
    counters.add("streams.bytes.out", ping.length);
    connected.write(Buffer.buffer(ping));
  }

  private void read(NetSocket from, Buffer chunk) {
    if (ended) {
      return;
    }
    silentTicks = 0;
    try {
      if (open == null) {
        readHandshake(from, chunk);
      } else if (handshake.mayReceive()) {
        open.read(chunk).forEach(this::received);
      } else {
        fail("its encryption key was removed");
      }
    } catch (DecodeException e) {
      counters.add("drops", e.reason().text());
      fail("invalid response: " + e.reason().text());
    }
  }

  private void readHandshake(NetSocket from, Buffer chunk) throws DecodeException {
    counters.add("streams.bytes.in", chunk.length());
    // A challenge starts with a zero byte, and no stream reply does.
    if (otherReply == null && challenge.length() == 0 && chunk.getByte(0) != 0) {
      otherReply = streams.replyReader();
    }
    if (otherReply != null) {
      otherReply
          .feed(chunk.getBytes())
          .ifPresent(
              reply -> {
                if (reply instanceof Ack) {
                  close(FailureCode.CONFLICT, "the member does not support request links");
                } else {
                  fail("rejected by the member");
                }
              });
    } else if (challenge.appendBuffer(chunk).length() >= LinkHandshake.CHALLENGE_BYTES) {
      byte[] bytes = challenge.getBytes();
      open =
          new CallSocket(
              context,
              from,
              handshake.complete(bytes),
              handshake.reverse(bytes),
              counters,
              unwritten -> {});
      counters.add("requests.links.opened");
      owner.progressed(this);
    }
  }

  private void received(CallMessage message) {
    switch (message.type()) {
      case RESPONSE, FAILURE, NOT_DELIVERED -> {
        Call call = unanswered.get(message.id());
        if (call != null) {
          call.answered(message);
        }
      }
      case PONG -> {
        pings--;
        owner.progressed(this);
      }
      case CLOSING -> {
        String reason = "the member has closed the connection";
        for (Call call : List.copyOf(unanswered.values())) {
          if (call.id() > message.id()) {
            call.refuse(FailureCode.NOT_STARTED, reason);
          }
        }
        close(null, reason);
      }
      case REQUEST, PING -> fail("unexpected message");
    }
  }

  /** Whether the link takes another call. A link whose key is outdated retires instead. */
  boolean writable() {
    if (ended || retired || open == null || socket == null) {
      return false;
    }
    if (!handshake.maySend() || open.totalBytes() > OutboundLinks.MAX_BYTES_PER_KEY) {
      retired = true;
      ping(open);
      return false;
    }
    return !socket.writeQueueFull();
  }

  /** Whether the link takes no more calls, and the member has dispatched all that it took. */
  boolean replaceable() {
    return retired && pings == 0;
  }

  /** Sends a call. The link must be {@link #writable}. */
  void send(Call call) {
    if (open != null) {
      CallMessage request = call.send();
      unanswered.put(call.id(), call);
      call.heldBy(() -> unanswered.remove(call.id()));
      idleTicks = 0;
      open.send(request);
    }
  }

  /** The news of a leave can overtake the last responses, so the link stays open for them. */
  void memberLeft(String reason) {
    departure = reason;
    retired = true;
    if (unanswered.isEmpty()) {
      close(null, reason);
    }
  }

  void tick() {
    idleTicks = unanswered.isEmpty() ? idleTicks + 1 : 0;
    silentTicks = open == null || pings > 0 || !unanswered.isEmpty() ? silentTicks + 1 : 0;
    if (departure != null && ++departedTicks >= GRACE_TICKS) {
      close(null, departure);
    } else if (silentTicks >= timeoutTicks) {
      fail("no response within " + timeoutTicks * LinkTicker.MILLIS + " ms");
    } else if (idleTicks >= (replaceable() ? 1 : OutboundLinks.IDLE_TICKS)) {
      close(null, "the connection was idle");
    } else if (open != null && pings == 0 && silentTicks >= PING_TICKS) {
      ping(open);
    }
  }

  private void ping(CallSocket to) {
    pings++;
    to.send(CallMessage.signal(CallMessage.Type.PING, 0));
  }

  private void fail(String cause) {
    if (ended) {
      return;
    }
    if (open == null) {
      counters.add("requests.links.refused");
      close(FailureCode.NOT_STARTED, "cannot connect to " + address + ": " + cause);
    } else {
      counters.add("requests.links.broken");
      close(null, "the connection to " + address + " was lost: " + cause);
    }
  }

  void close(@Nullable FailureCode refusal, String reason) {
    if (ended) {
      return;
    }
    ended = true;
    if (socket != null) {
      HardClose.of(socket);
    }
    String cause = departure == null ? reason : departure;
    List.copyOf(unanswered.values()).forEach(call -> call.abort(FailureCode.NO_ANSWER, cause));
    owner.ended(this, refusal, reason);
  }
}

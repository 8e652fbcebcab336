package io.gossip.core.protocol.context;

import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Ping;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The streams that this peer has opened, and what for. */
public final class Streams {
  /** Why a stream was opened. */
  public enum Purpose {
    /** A user asked for it and waits for the result. */
    JOIN,
    /** The peer tries a seed, a remembered or a dead member by itself. */
    REJOIN,
    /** Asks a group who holds our name there, before it is told of us. */
    NAME_LOOK,
    /** Whether somebody lives at the other address at which our name is held. */
    NAME_PING,
    /** Whether a lost member is back at its address. */
    RECONNECT,
    /** The periodic exchange of full state. */
    PUSH_PULL,
    /** Asks a member what it says itself. */
    OWN_WORD,
    /** Whether the member that responds at its old address has moved or has a namesake. */
    OLD_ADDRESS,
    /** Asks a peer about a member of our previous run. */
    UNSEEN,
    /** An exchange of what differs. */
    REPAIR,
    /** Whether a port refuses. */
    INQUEST,
    /** A first connection to a port, so that a later refusal means something. */
    GREETING,
    /** Whether a firewall still rejects us. */
    RECHECK,
    /** The fallback of a probe. */
    TCP_PING;

    /** Whether it is an exchange of full state. */
    public boolean exchanges() {
      return this == JOIN || this == REJOIN || this == PUSH_PULL;
    }

    /** Whether it is a ping. */
    public boolean pings() {
      return this == INQUEST || this == GREETING || this == RECHECK || this == TCP_PING;
    }

    /** Whether it only finds out if we may join. */
    public boolean guards() {
      return this == NAME_LOOK || this == NAME_PING;
    }

    /** Whether it takes us into a group. */
    public boolean joins() {
      return this == JOIN || this == REJOIN;
    }
  }

  /** An open stream. */
  public record Open(Purpose purpose, MemberAddress to, long seqNo) {}

  private final Map<Long, Open> open = new HashMap<>();
  private long lastToken;

  public long open(Purpose purpose, MemberAddress to, GossipMessage request, Effects out) {
    return open(new Open(purpose, to, 0), request, out);
  }

  /**
   * Opens a stream that belongs to something else.
   *
   * @param seqNo what it is known by there
   */
  public void open(
      Purpose purpose, MemberAddress to, long seqNo, GossipMessage request, Effects out) {
    open(new Open(purpose, to, seqNo), request, out);
  }

  /** A token for a stream that is counted elsewhere. */
  public long next() {
    return ++lastToken;
  }

  /** Opens a stream whose token was given out before. */
  public void openAs(
      long token, Purpose purpose, MemberAddress to, GossipMessage request, Effects out) {
    open(token, new Open(purpose, to, 0), request, out);
  }

  public void tcpPing(Ping ping, Entry target, Effects out) {
    open(new Open(Purpose.TCP_PING, target.address(), ping.seqNo()), ping, out);
  }

  /** Sends a request that has no answer, or one that is not ours; returns its token. */
  public long oneWay(MemberAddress to, GossipMessage request, Effects out) {
    out.openStream(++lastToken, to, request);
    return lastToken;
  }

  /** Whether something is already under way to an address. */
  public boolean opening(MemberAddress to) {
    return open.values().stream().anyMatch(stream -> stream.to().samePlace(to));
  }

  /** Whether a full state exchange with an address is in progress. */
  public boolean exchanging(MemberAddress to) {
    return open.values().stream()
        .anyMatch(stream -> stream.purpose().exchanges() && stream.to().samePlace(to));
  }

  /** Whether a group may just be taking us in. */
  public boolean joining() {
    return open.values().stream().anyMatch(stream -> stream.purpose().joins());
  }

  /** The addresses of the joins that are in progress, including their checks of the name. */
  public Stream<MemberAddress> dialed() {
    return open.values().stream()
        .filter(stream -> stream.purpose().joins() || stream.purpose() == Purpose.NAME_LOOK)
        .map(Open::to);
  }

  /** Describes a response that is not of the expected type. */
  public static String problem(GossipMessage response) {
    return response instanceof ErrorReply error
        ? "the member responded with an error: " + error.error()
        : "unexpected response type";
  }

  public int count() {
    return open.size();
  }

  /** Ends a stream; {@code null} if it is not ours. */
  public Open close(long token) {
    return open.remove(token);
  }

  private long open(Open stream, GossipMessage request, Effects out) {
    long token = ++lastToken;
    open(token, stream, request, out);
    return token;
  }

  private void open(long token, Open stream, GossipMessage request, Effects out) {
    open.put(token, stream);
    out.openStream(token, stream.to(), request);
  }
}

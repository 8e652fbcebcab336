package io.gossip.core.protocol;

import io.gossip.core.message.Encoded;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.Watch;
import io.gossip.member.MemberAddress;
import java.util.List;

/**
 * The effects that a peer requests from its Vert.x node or the simulator. They return nothing:
 * responses arrive later as input.
 */
public interface World {
  /**
   * Sends one datagram.
   *
   * @param parts at least one, together within the packet budget
   * @param checksummed whether the receiver is known to understand a CRC (memberlist §6)
   */
  void sendPacket(MemberAddress to, List<Encoded> parts, boolean checksummed);

  /**
   * Connects and sends one request. The result arrives as {@code streamAnswered} or {@code
   * streamFailed} with the same token. Neither is called for a user message, which has no response.
   */
  void openStream(long token, MemberAddress to, GossipMessage request);

  /** Responds on the inbound stream with this token, and closes it. */
  void reply(long token, GossipMessage answer);

  /** Closes the inbound stream with this token without a response. */
  void closeStream(long token);

  /**
   * Opens a monitoring connection and sends the hello. The response arrives as {@code watchOpened},
   * and a failure or the end of the connection as {@code watchEnded}, with the same token.
   */
  void openWatch(long token, MemberAddress to, Watch hello);

  /** Closes a connection that {@link #openWatch} opened, without a call of {@code watchEnded}. */
  void closeWatch(long token);

  /**
   * Responds to the hello on an inbound stream, and keeps it open without a deadline. {@code
   * watcherEnded} reports when the other side closes it, and {@link #closeStream} closes it here.
   */
  void keepStream(long token, Watch answer);

  /** Passes the wakeup to {@code woken} after a delay of 0 or more milliseconds. */
  void wakeAfter(long millis, Wakeup wakeup);

  /** Resolves a seed again, and passes all its addresses to {@code resolved}. */
  void resolve(String seed);

  /**
   * A direct ping got no response in time.
   *
   * @param byAll whether the indirect pings and the TCP ping have failed too
   */
  default void unanswered(boolean byAll) {}

  /**
   * A member has reported that this peer's ping came from an address that it does not know.
   *
   * @param seen that address; {@code null} if the ping came from the advertised one
   */
  default void mirrored(String member, MemberAddress seen) {}

  /**
   * A join by address has ended.
   *
   * @param problem the reason for a failure; empty after a success
   */
  void joinEnded(long token, MemberAddress address, String problem);

  /** The leave has been broadcast, or there is no other member to receive it. */
  void leaveEnded();

  /** A member's name, possibly this peer's own, is also used at another address. */
  void conflicted(String name, MemberAddress known, MemberAddress claimed);

  /**
   * An incompatible member was rejected. {@link #refused} is called too.
   *
   * @param reason {@link Refusal#VERSION} or {@link Refusal#DIALECT}
   * @param problem one line that names both sides
   */
  void incompatible(Refusal reason, MemberAddress from, String problem);

  /** Counts an input that was rejected. */
  void refused(Refusal reason, MemberAddress from);
}

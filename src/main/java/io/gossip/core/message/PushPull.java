package io.gossip.core.message;

import io.gossip.member.Bytes;
import java.util.List;

/**
 * One half of an exchange of full state (type 6, TCP).
 *
 * @param join whether the asking side is joining
 * @param nodes everything the sender knows; empty from a mere observer
 * @param userState of the application or of Serf
 * @param about name of the one member that an observer asks for; empty for all. Plain peers pass it
 *     over and tell of all
 */
public record PushPull(boolean join, List<NodeState> nodes, Bytes userState, String about)
    implements GossipMessage {
  public PushPull(boolean join, List<NodeState> nodes, Bytes userState) {
    this(join, nodes, userState, "");
  }

  /** Asks what is held of one name, and says nothing of the asker. */
  public static PushPull about(String name) {
    return new PushPull(false, List.of(), Bytes.EMPTY, name);
  }

  @Override
  public void deliverTo(Receiver receiver) {
    receiver.onPushPull(this);
  }
}

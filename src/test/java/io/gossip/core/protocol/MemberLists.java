package io.gossip.core.protocol;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import java.util.List;

/** Builds the member lists that other members send. */
public final class MemberLists {
  private MemberLists() {}

  /** The address that {@link Fixture#ours} gives to the same number. */
  public static MemberAddress address(int number) {
    return MemberAddress.parse("10.0." + number / 256 + "." + number % 256 + ":7946");
  }

  /** A Serf or memberlist member at incarnation 3. */
  public static NodeState foreignNode(String name, MemberAddress at, int state) {
    return new NodeState(name, at, Bytes.EMPTY, 3, state, Fixture.PLAIN, Announcement.NONE);
  }

  /** A live vertx-gossip peer at incarnation 1. */
  public static NodeState peerNode(String name, MemberAddress at) {
    return new NodeState(
        name, at, Bytes.EMPTY, 1, NodeState.ALIVE, Fixture.PLAIN, Announcement.PLAIN);
  }

  public static PushPull memberList(NodeState... nodes) {
    return new PushPull(false, List.of(nodes), Bytes.EMPTY);
  }
}

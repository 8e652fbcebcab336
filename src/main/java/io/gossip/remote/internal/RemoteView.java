package io.gossip.remote.internal;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.Versions;
import io.gossip.core.wire.SerfTags;
import io.gossip.member.Dialect;
import io.gossip.member.Member;
import io.gossip.member.MemberDetails;
import io.gossip.member.MemberState;
import java.util.Map;
import java.util.Optional;

/** Turns what a peer says of a member into what users see. */
final class RemoteView {
  private static final SerfTags TAGS = new SerfTags();

  private RemoteView() {}

  /** Empty if the member is in a state that we do not know. */
  static Optional<Member> member(NodeState node, long since) {
    MemberState state = state(node.state());
    if (state == null) {
      return Optional.empty();
    }
    Dialect dialect = Versions.in(node.versions()).dialect();
    return Optional.of(
        new Member(
            node.name(),
            node.address(),
            state,
            node.incarnation(),
            dialect == Dialect.SERF ? TAGS.decode(node.meta()) : Map.of(),
            since,
            false,
            dialect,
            MemberDetails.NONE));
  }

  private static MemberState state(int number) {
    return switch (number) {
      case NodeState.ALIVE -> MemberState.ALIVE;
      case NodeState.SUSPECT -> MemberState.SUSPECT;
      case NodeState.DEAD -> MemberState.DEAD;
      case NodeState.LEFT -> MemberState.LEFT;
      case Announcement.Entry.LEAVING -> MemberState.LEAVING;
      default -> null;
    };
  }
}

package io.gossip.protocol.membership;

import io.gossip.member.MemberAddress;
import io.gossip.message.Alive;
import io.gossip.message.Announcement.Speaker;
import io.gossip.message.GossipMessage;
import io.gossip.message.NodeState;
import io.gossip.message.PushPull;
import io.gossip.message.Signature;
import io.gossip.protocol.Effects;
import io.gossip.protocol.context.Core;
import io.gossip.protocol.context.Streams;
import io.gossip.protocol.table.Entry;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * When something is said in the name of a member that signs, and not with its key: it is asked
 * itself, over a stream, which nobody can answer from another address. A plain peer may have passed
 * its word on without the signature, or it may have lost its key.
 */
public final class Disputes {
  /** Streams at a time: what is missed is asked when it is said once more. */
  private static final int MAX_ASKED = 16;

  /** Names that are remembered as just asked. */
  private static final int MAX_REMEMBERED = 1_024;

  private final Core core;
  private final Streams streams;
  private final Map<MemberAddress, String> asked = new HashMap<>();
  private final Map<String, Long> askedAt = new HashMap<>();

  public Disputes(Core core, Streams streams) {
    this.core = core;
    this.streams = streams;
  }

  /** Asks the member that is said to be there what it says itself. */
  void ask(long now, Alive claim, Effects out) {
    long pause = core.config().probing().intervalMillis();
    askedAt.values().removeIf(at -> now - at >= pause || now < at);
    if (asked.size() < MAX_ASKED
        && askedAt.size() < MAX_REMEMBERED
        && !asked.containsKey(claim.address())
        && askedAt.putIfAbsent(claim.node(), now) == null) {
      asked.put(claim.address(), claim.node());
      streams.open(Streams.Purpose.OWN_WORD, claim.address(), PushPull.about(claim.node()), out);
    }
  }

  /** What a member says of itself; {@code null} if nobody of that name is there. */
  public @Nullable NodeState answered(MemberAddress there, GossipMessage answer) {
    String name = asked.remove(there);
    if (name == null || !(answer instanceof PushPull exchange)) {
      return null;
    }
    for (NodeState node : exchange.nodes()) {
      boolean itself =
          node.announcement().field(Speaker.class) != null || node.address().samePlace(there);
      if (itself && node.name().equals(name) && node.state() == NodeState.ALIVE) {
        forgetKey(node);
        return node;
      }
    }
    return null;
  }

  public void failed(MemberAddress there) {
    asked.remove(there);
  }

  /** Whoever answers where the member is, and signs otherwise or not at all, has lost its key. */
  private void forgetKey(NodeState node) {
    Entry entry = core.members().get(node.name());
    boolean known =
        entry != null
            && entry.identity().signature().key().equals(Signature.in(node.announcement()).key());
    if (entry != null && !known && entry.address().samePlace(node.address())) {
      entry.identity(entry.identity().signed(Signature.NONE));
    }
  }
}

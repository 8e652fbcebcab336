package io.gossip.core.protocol.membership;

import io.gossip.core.message.Alive;
import io.gossip.core.message.Announcement.Speaker;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.NodeState;
import io.gossip.core.message.PushPull;
import io.gossip.core.message.Signature;
import io.gossip.core.protocol.Effects;
import io.gossip.core.protocol.context.Streams;
import io.gossip.core.protocol.context.SwimContext;
import io.gossip.core.protocol.table.Entry;
import io.gossip.member.MemberAddress;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a claim about a signing member that lacks the member's signature, by asking the member
 * over TCP, where the response cannot come from another address. A Serf or memberlist member may
 * have dropped the signature while forwarding the claim, or the member may have lost its key.
 */
public final class ClaimVerifier {
  /** The limit on open streams. A claim that is skipped is verified when it arrives again. */
  private static final int MAX_ASKED = 16;

  /** The limit on remembered names. Each member is asked at most once per probe interval. */
  private static final int MAX_REMEMBERED = 1_024;

  private final SwimContext context;
  private final Streams streams;
  private final Map<MemberAddress, String> asked = new HashMap<>();
  private final Map<String, Long> askedAt = new HashMap<>();

  public ClaimVerifier(SwimContext context, Streams streams) {
    this.context = context;
    this.streams = streams;
  }

  /** Requests the member's own description from the address in the claim. */
  void ask(long now, Alive claim, Effects out) {
    long pause = context.config().probing().intervalMillis();
    askedAt.values().removeIf(at -> now - at >= pause || now < at);
    if (asked.size() < MAX_ASKED
        && askedAt.size() < MAX_REMEMBERED
        && !asked.containsKey(claim.address())
        && askedAt.putIfAbsent(claim.node(), now) == null) {
      asked.put(claim.address(), claim.node());
      streams.open(Streams.Purpose.OWN_WORD, claim.address(), PushPull.about(claim.node()), out);
    }
  }

  /** Returns the member's own description; {@code null} if the responder has another name. */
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

  /** A member that responds at its known address with another key or none has lost its key. */
  private void forgetKey(NodeState node) {
    Entry entry = context.members().get(node.name());
    boolean known =
        entry != null
            && entry.identity().signature().key().equals(Signature.in(node.announcement()).key());
    if (entry != null && !known && entry.address().samePlace(node.address())) {
      entry.identity(entry.identity().signed(Signature.NONE));
    }
  }
}

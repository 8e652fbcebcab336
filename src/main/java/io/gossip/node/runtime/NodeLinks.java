package io.gossip.node.runtime;

import io.gossip.member.ByteSource;
import io.gossip.member.Bytes;
import io.gossip.member.Member;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.MemberState;
import io.gossip.node.transport.OutboundLinks;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Internal. Persistent connections between members with shared data. It must receive all member
 * events of its peer, and may only be used on that peer's event loop.
 */
@NullMarked
public final class NodeLinks implements NodeListener {
  private final Map<String, MemberAddress> addresses = new HashMap<>();
  private @Nullable OutboundLinks outbound;
  private @Nullable GossipNode node;
  private Consumer<String> lost = member -> {};
  private boolean left;

  /**
   * Starts to accept and open connections, until the peer closes.
   *
   * @param receiver gets each message with the name that its sender has given
   */
  public void attach(GossipNode node, BiConsumer<String, Bytes> receiver) {
    this.node = node;
    node.openLinks(receiver)
        .onSuccess(
            opened -> {
              outbound = opened;
              opened.onLost(member -> lost.accept(member));
            });
  }

  /** Reports each member whose connection has broken and cannot be opened again. */
  public void onLost(Consumer<String> listener) {
    lost = listener;
  }

  /**
   * Sends a message, which may be lost. The member must be known to accept such connections.
   *
   * @return false if no connection is ready, so that the message must be sent another way
   */
  public boolean send(String member, ByteSource message) {
    MemberAddress address = addresses.get(member);
    return !left && outbound != null && address != null && outbound.send(member, address, message);
  }

  /** Whether the connection to the member is known not to work at the moment. */
  public boolean failing(String member) {
    return outbound != null && outbound.failing(member);
  }

  /** Whether a member is known to be a vertx-gossip peer, as opposed to Serf or memberlist. */
  public boolean extended(String member) {
    return node != null && node.extended(member);
  }

  @Override
  public void changed(MemberEvent event) {
    Member member = event.member();
    boolean present = member.state().present();
    if (member.self()) {
      left = !present || member.state() == MemberState.LEAVING;
    } else if (present) {
      addresses.put(member.name(), member.address());
    } else if (addresses.remove(member.name()) != null && outbound != null) {
      outbound.close(member.name());
    }
  }
}

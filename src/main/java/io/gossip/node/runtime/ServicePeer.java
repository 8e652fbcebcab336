package io.gossip.node.runtime;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.MemberPeer;
import io.gossip.assembly.ServiceLink;
import io.gossip.bus.internal.StateSetRequest;
import io.gossip.member.Bytes;
import io.gossip.member.MemberAddress;
import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import io.gossip.services.KeyListing;
import io.gossip.services.SeedSearch;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A real peer, as the services of its member use it. */
@NullMarked
record ServicePeer(GossipNode node, LocalMember member) implements MemberPeer {
  /** Connects a node that has not started, and returns an action that disconnects it. */
  static Runnable connect(GossipNode node, LocalMember member) {
    ServiceLink link = member.connect(new ServicePeer(node, member));
    node.listen(
        new NodeListener() {
          @Override
          public void changed(MemberEvent event) {
            link.changed(event);
          }

          @Override
          public void stateChanged(StateEntry entry) {
            link.changed(entry);
          }

          @Override
          public void nameLost(String name, MemberAddress own, MemberAddress rival) {
            link.close();
          }
        });
    return link::close;
  }

  @Override
  public Future<?> read(String key, Consumer<KeyListing> reader) {
    return node.execute(
        running ->
            reader.accept(
                new KeyListing(running.members().members(), NodeState.all(running, key))));
  }

  @Override
  public Future<?> set(String key, Bytes value) {
    return node.state().set(new StateSetRequest(key, value, 0, ""));
  }

  @Override
  public Future<?> delete(String key) {
    return node.state().delete(key);
  }

  @Override
  public Future<List<String>> everywhere(long timeoutMillis) {
    return node.everywhere(timeoutMillis);
  }

  /**
   * The start of a node has already waited. Otherwise this also waits for the peer's current input,
   * because the seed search ends only with it.
   */
  @Override
  public Future<?> catchUp() {
    return member.joinedAsNode()
        ? Future.succeededFuture()
        : node.inStep().compose(_ -> node.execute(_ -> {}));
  }

  @Override
  public SeedSearch seedSearch() {
    return member.monitoring().seedSearch();
  }
}

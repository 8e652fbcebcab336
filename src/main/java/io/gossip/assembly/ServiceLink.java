package io.gossip.assembly;

import io.gossip.member.MemberEvent;
import io.gossip.member.StateEntry;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Connects one deployment of a peer to the services of its member. The peer calls it in the order
 * of its changes, from one thread at a time.
 */
@NullMarked
public final class ServiceLink {
  final MemberPeer peer;

  /** Null without shared data. It is fixed, so that a start or a stop never looks like that. */
  final @Nullable ServiceData data;

  private final LocalMember member;
  private String run = "";

  ServiceLink(LocalMember member, MemberPeer peer, @Nullable ServiceData data) {
    this.member = member;
    this.peer = peer;
    this.data = data;
  }

  public void changed(MemberEvent event) {
    if (event.run().equals(run)) {
      tell(view -> view.changed(event));
    } else {
      run = event.run();
      tell(ServiceView::listAgain);
    }
  }

  public void changed(StateEntry entry) {
    tell(view -> view.changed(entry));
  }

  private void tell(Consumer<ServiceView> change) {
    if (equals(member.link())) {
      member.running().forEach(services -> change.accept(services.view));
    }
  }

  /** Reports that the peer has stopped. May be called again, and on any thread. */
  public void close() {
    member.disconnect(this);
  }
}

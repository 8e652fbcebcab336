package io.gossip.core.peer;

import io.gossip.core.message.GossipMessage;
import io.gossip.core.protocol.Swim;
import io.gossip.core.protocol.Ties;
import java.util.Optional;

/** What the world tells a peer of the idle streams between peers. */
public final class WatchInputs {
  private final Swim swim;
  private final InputProcessor inputs;

  WatchInputs(Swim swim, InputProcessor inputs) {
    this.swim = swim;
    this.inputs = inputs;
  }

  /** A stream that watches another stands; its hello was answered with this. */
  public void opened(long now, long token, GossipMessage answer, PeerEffects out) {
    inputs.run(now, out, door -> swim.watchOpened(now, token, answer, door));
  }

  /** A stream that watches another has ended, or came to nothing. */
  public void ended(long now, long token, PeerEffects out) {
    inputs.run(now, out, door -> swim.watchEnded(now, token, door));
  }

  /** Replaces {@link #ended} if the other host closed the stream with a FIN. */
  public void closed(long now, long token, PeerEffects out) {
    inputs.run(now, out, door -> swim.watchClosed(now, token, door));
  }

  /** A stream by which another watched us has ended. */
  public void watcherEnded(long token) {
    swim.watcherEnded(token);
  }

  /** Streams that stand, both ways. */
  public int count() {
    return swim.watches();
  }

  /** Who watches a member and whom it watches; empty if nobody of that name is known. */
  public Optional<Ties> of(String name) {
    return swim.ties(name);
  }
}

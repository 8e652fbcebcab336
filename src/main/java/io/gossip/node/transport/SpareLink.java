package io.gossip.node.transport;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a request link that stays silent while its member responds on a second one.
 *
 * <p>Silence alone is not enough, as it is for Raft: a request is never sent twice, so a needless
 * replacement would fail it. A pause, an overload or an outage delays the second link as well.
 */
@NullMarked
final class SpareLink {
  /** The silence after which the spare is dialed. It leaves time for the response to a ping. */
  private static final int DIAL_TICKS = CallLink.PING_TICKS + 4;

  /** Covers TCP's first retransmission timeout, and the rounding to ticks. */
  private static final int MARGIN_TICKS = 4;

  private final Supplier<CallLink> dial;
  private @Nullable CallLink spare;

  /** How long the silence had lasted when the member responded on the spare. */
  private int outageTicks;

  SpareLink(Supplier<CallLink> dial) {
    this.dial = dial;
  }

  /** Whether further calls should wait, because they would probably be lost on this link. */
  boolean aboutToReplace(CallLink current) {
    return spare != null && spare.passedTrial() && current.silence() >= DIAL_TICKS;
  }

  /** Returns the link to use from now on. */
  @Nullable CallLink tick(@Nullable CallLink current) {
    if (current == null || current.silence() < DIAL_TICKS) {
      discard();
      return current;
    }
    if (spare == null) {
      spare = dial.get();
      spare.beginTrial();
    }
    if (!spare.passedTrial()) {
      outageTicks = current.silence();
      return current;
    }
    // TCP doubles its pauses, so an intact connection resumes within twice the length of an outage.
    if (current.silence() < 2 * outageTicks + MARGIN_TICKS) {
      return current;
    }
    current.replaced();
    CallLink successor = spare;
    spare = null;
    return successor;
  }

  private void discard() {
    if (spare != null) {
      spare.close(null, "the connection was not needed");
      spare = null;
    }
  }
}

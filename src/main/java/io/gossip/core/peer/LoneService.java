package io.gossip.core.peer;

import io.gossip.core.protocol.Swim;
import org.jspecify.annotations.NullMarked;

/**
 * Notices a peer that stays without its other seeds for longer than an ordered start takes. Seeds
 * behind a firewall or a broken resolver look the same, and then each of them serves every key.
 */
@NullMarked
final class LoneService {
  private static final long ORDERED_START_MILLIS = 60_000;

  private final Swim swim;
  private long aloneSince;

  /**
   * A seed that was a member has shown that it is reachable. Its absence is a leave or a failure.
   */
  private boolean metSeed;

  LoneService(Swim swim) {
    this.swim = swim;
  }

  void start(long now) {
    aloneSince = now;
  }

  void clockSet(long by) {
    aloneSince += by;
  }

  /** Called once per probe interval. */
  void look(long now) {
    if (swim.door().present() > 1 || swim.leaving() || !swim.awaitedName().isEmpty()) {
      aloneSince = now;
      metSeed = metSeed || swim.seedIsMember();
    }
  }

  boolean overdue(long now) {
    return !metSeed
        && swim.door().present() == 1
        && now - aloneSince > ORDERED_START_MILLIS
        && swim.anySeedMissing();
  }
}

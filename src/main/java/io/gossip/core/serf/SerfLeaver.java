package io.gossip.core.serf;

import io.gossip.core.protocol.Lane;
import io.gossip.member.Bytes;

/**
 * Says goodbye in two steps (serf §6): first the intent, later SWIM's own word, never in one
 * packet, because a peer that handles the death first takes it for a failure.
 */
final class SerfLeaver {
  /** As many members hear it from us as well: gossip alone would leave one out now and then. */
  private static final int TOLD_DIRECTLY = 32;

  private final Ground ground;
  private final Intents intents;
  private boolean waiting;

  /** Of this run's leaves; the time of one that was taken back may still run. */
  private long number;

  SerfLeaver(Ground ground, Intents intents) {
    this.ground = ground;
    this.intents = intents;
  }

  /** Spreads the intent for two gossip intervals; {@link #intentSpread} then comes. */
  void start(long now, SerfEffects out) {
    if (waiting) {
      return;
    }
    waiting = true;
    Bytes intent = intents.leave(now, ground.self(), false, out);
    ground.door().members(now).stream()
        .filter(member -> member.state().present() && !member.name().equals(ground.self()))
        .limit(TOLD_DIRECTLY)
        .forEach(member -> ground.sendRaw(member.address(), intent, out));
    out.wakeAfter(2 * ground.config().gossipMillis(), new SerfWakeup.IntentSpread(++number));
  }

  /** True if SWIM shall leave now. */
  boolean intentSpread(long leave) {
    if (!waiting || leave != number) {
      return false;
    }
    waiting = false;
    ground.door().clear(Lane.INTENT);
    return true;
  }

  /** We stay, or are back; true if SWIM had not left yet. */
  boolean cancel() {
    boolean early = waiting;
    waiting = false;
    intents.stay();
    return early;
  }
}

package io.gossip.core.peer;

import io.gossip.core.protocol.Swim;
import io.gossip.core.serf.DialectRules;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The path that every input of a peer takes: packets, streams, timers and commands. It creates the
 * input's effects, runs its handler, and then lets the outboxes, the shared state and the protocol
 * send whatever the input has made due. If the handler throws, these follow-up steps are skipped.
 */
final class InputProcessor {
  /** Creates the effects of one input. */
  interface EffectsFactory {
    Door create(long now, PeerEffects out);
  }

  private final Swim swim;
  private final DialectRules dialect;
  private final List<Outbox> outboxes;
  private final SharedState state;
  private final FirstJoin firstJoin;
  private final EffectsFactory effects;

  InputProcessor(
      Swim swim,
      DialectRules dialect,
      List<Outbox> outboxes,
      SharedState state,
      FirstJoin firstJoin,
      EffectsFactory effects) {
    this.swim = swim;
    this.dialect = dialect;
    this.outboxes = outboxes;
    this.state = state;
    this.firstJoin = firstJoin;
    this.effects = effects;
  }

  /** Processes an input. */
  void run(long now, PeerEffects out, Consumer<Door> handler) {
    Door door = effects.create(now, out);
    handler.accept(door);
    finish(now, door, out);
  }

  /** Processes an input and returns the handler's result. */
  <T> T call(long now, PeerEffects out, Function<Door, T> handler) {
    Door door = effects.create(now, out);
    T result = handler.apply(door);
    finish(now, door, out);
    return result;
  }

  private void finish(long now, Door door, PeerEffects out) {
    dialect.inputEnded(now);
    for (Outbox outbox : outboxes) {
      outbox.release(now, door);
    }
    state.after(now, door);
    swim.settle(now, door);
    firstJoin.update(now, out);
  }
}

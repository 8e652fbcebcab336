package io.gossip.node.runtime;

import io.gossip.bus.internal.TransientKeys;
import io.gossip.isolation.Workers;
import io.gossip.member.Member;
import io.gossip.member.StateEntry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Carries a peer's port and keys over to its next run, when it gives up a generated name that
 * another member has. Used on the node's context only.
 */
@NullMarked
final class NameChange {
  private final String taken;
  private final int port;

  private final List<StateEntry> keys;
  private final List<Member> members;
  private final NodeListener listener;

  /** Reads a peer that is about to be closed. */
  NameChange(RunningPeer running, int port) {
    this.taken = running.name();
    this.port = port;

    this.keys =
        running.peer().state().list(running.now()).stream()
            .filter(entry -> entry.peer().equals(taken))
            .map(running.parts().hostTimes()::of)
            .toList();
    this.members = running.members().members().stream().filter(member -> !member.self()).toList();
    this.listener = running.parts().listener();
  }

  int port() {
    return port;
  }

  /** Chooses the new name, and opens the store under it. */
  Future<Remembered> open(
      Context context, SavedStateLoader store, PeerSetup setup, RandomGenerator random) {
    return Workers.DNS
        .run(context, () -> DefaultName.insteadOf(taken, DefaultName.host(), port, random))
        .compose(name -> openAs(name, store, setup));
  }

  private Future<Remembered> openAs(String name, SavedStateLoader store, PeerSetup setup) {
    List<StateEntry> own = keys.stream().map(entry -> ownedBy(name, entry)).toList();
    // The store has the keys under both names while it changes its own, so a crash loses none.
    own.forEach(listener::stateChanged);
    return setup
        .rename(name)
        .compose(renamed -> store.open(Optional.of(name)))
        .map(
            opened -> {
              keys.forEach(entry -> listener.stateChanged(entry.deleted()));
              Remembered stored = opened.orElseThrow();
              Stream<StateEntry> others =
                  stored.state().stream()
                      .filter(entry -> !entry.peer().equals(taken) && !entry.peer().equals(name));
              return new Remembered(
                  name,
                  stored.incarnation(),
                  stored.peers().isEmpty() ? members : stored.peers(),
                  Stream.concat(own.stream(), others).toList(),
                  stored.signingKey());
            });
  }

  private static StateEntry ownedBy(String name, StateEntry entry) {
    return new StateEntry(
        name,
        entry.key(),
        TransientKeys.withoutRun(entry), // The run changes, but the application keeps running.
        entry.version(),
        entry.since(),
        entry.expiresAt(),
        entry.channel(),
        false);
  }
}

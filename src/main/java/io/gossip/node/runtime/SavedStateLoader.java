package io.gossip.node.runtime;

import io.vertx.core.Future;
import java.util.Optional;

/** Loads the state of a peer's previous run, once the peer has bound its port. */
@FunctionalInterface
interface SavedStateLoader {
  /**
   * Returns the saved state; empty if the peer must supply a name first.
   *
   * @param name the requested name; empty for the stored one
   */
  Future<Optional<Remembered>> open(Optional<String> name);
}

package io.gossip.node;

import io.vertx.core.Future;
import java.util.Optional;

/** Where a peer asks, once it has its port, what it knows from an earlier run. */
@FunctionalInterface
interface SavedStateLoader {
  /**
   * Ends with what is remembered; empty if the peer has to say a name first.
   *
   * @param name that the peer wants; empty for the remembered one
   */
  Future<Optional<Remembered>> open(Optional<String> name);
}

package io.gossip.client;

import io.vertx.core.Future;
import java.util.Optional;

/**
 * This member's offer to run a {@linkplain GossipClient#singleton(String,
 * java.util.function.Supplier) singleton verticle}. It ends when it is closed, with the verticle
 * that created it, and with Vert.x. Thread-safe.
 */
public interface SingletonDeployment extends Registration {
  /** Returns the ID of the deployment while this offer runs the singleton, and empty otherwise. */
  Optional<String> deploymentID();

  /** Returns the member that runs the singleton in this member's view, or empty if none does. */
  Optional<String> member();

  /**
   * Withdraws the offer. The future succeeds once the local instance, if any, has stopped and
   * another member can take over.
   */
  @Override
  Future<Void> close();
}

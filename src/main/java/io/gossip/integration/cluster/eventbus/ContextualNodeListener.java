package io.gossip.integration.cluster.eventbus;

import io.gossip.isolation.Contexts;
import io.vertx.core.Context;
import io.vertx.core.spi.cluster.NodeListener;

/**
 * Calls the application's listener with a current context, as {@code executeBlocking} does. The
 * call stays on the calling thread: on the context's own, a listener that waits for a future would
 * block the thread that has to complete it.
 */
public record ContextualNodeListener(Context context, NodeListener listener)
    implements NodeListener {
  @Override
  public void nodeAdded(String id) {
    Contexts.runWith(context, () -> listener.nodeAdded(id));
  }

  @Override
  public void nodeLeft(String id) {
    Contexts.runWith(context, () -> listener.nodeLeft(id));
  }
}

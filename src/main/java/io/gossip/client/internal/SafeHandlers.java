package io.gossip.client.internal;

import io.gossip.client.GossipClient;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls application handlers. */
public final class SafeHandlers {
  private static final Logger LOG = LoggerFactory.getLogger(GossipClient.class);

  private SafeHandlers() {}

  /**
   * Calls a handler immediately. As elsewhere in Vert.x, an exception goes to the exception handler
   * of the current context or of Vert.x, or else to the log, and does not affect other handlers.
   */
  public static <T> void on(T event, Handler<T> handler) {
    try {
      handler.handle(event);
    } catch (Throwable failure) {
      report(failure);
    }
  }

  private static void report(Throwable failure) {
    Context context = Vertx.currentContext();
    if (context != null && context.exceptionHandler() != null) {
      context.exceptionHandler().handle(failure);
    } else if (context != null && context.owner().exceptionHandler() != null) {
      context.owner().exceptionHandler().handle(failure);
    } else {
      LOG.error("Unhandled exception in an application handler", failure);
    }
  }
}

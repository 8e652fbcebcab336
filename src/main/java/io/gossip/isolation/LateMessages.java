package io.gossip.isolation;

import io.vertx.core.Handler;
import io.vertx.core.eventbus.MessageConsumer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/**
 * Stops Vert.x from warning of messages that were on their way to a consumer when it unregistered.
 * That happens in every undeployment. A listener no longer wants its events, and Vert.x reports a
 * discarded request to its sender.
 */
@NullMarked
public final class LateMessages {
  private LateMessages() {}

  /**
   * Vert.x has the handler only in its implementation class. Where that is inaccessible, as on the
   * module path, the warning remains. Only for consumers that never pause, and so never overflow.
   */
  public static <T> MessageConsumer<T> ignore(MessageConsumer<T> consumer) {
    Handler<Object> nothing = message -> {};
    try {
      consumer.getClass().getMethod("discardHandler", Handler.class).invoke(consumer, nothing);
    } catch (ReflectiveOperationException e) {
      LoggerFactory.getLogger(LateMessages.class).trace("Cannot set a discard handler", e);
    }
    return consumer;
  }
}

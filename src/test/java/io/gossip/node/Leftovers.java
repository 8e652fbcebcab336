package io.gossip.node;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.impl.EventBusImpl;
import io.vertx.core.impl.VertxImpl;
import java.lang.reflect.Field;
import java.util.Map;

/** The timers and consumers that a Vert.x instance still holds. It has no public API for this. */
public final class Leftovers {
  private static final String REPLIES = "__vertx.reply";

  private Leftovers() {}

  /** The number of pending timers. */
  public static int timers(Vertx vertx) {
    return map(VertxImpl.class, "timeouts", vertx).size();
  }

  /** Waits until the number of timers is back at its earlier value, apart from this wait's own. */
  public static void awaitTimers(Vertx vertx, int before) throws Exception {
    Waiting.until(
        vertx, 20, () -> Future.succeededFuture(timers(vertx)), left -> left <= before + 1);
  }

  /** The addresses that have consumers. */
  public static int addresses(EventBus bus) {
    return (int)
        map(EventBusImpl.class, "handlerMap", bus).keySet().stream()
            .filter(address -> !address.toString().startsWith(REPLIES))
            .count();
  }

  private static Map<?, ?> map(Class<?> type, String name, Object holder) {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      return (Map<?, ?>) field.get(holder);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}

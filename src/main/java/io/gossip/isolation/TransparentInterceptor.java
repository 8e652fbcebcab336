package io.gossip.isolation;

import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An outbound interceptor that observes messages, and lets a codec's exception reach the sender as
 * if there were no interceptor.
 *
 * <p>Vert.x catches what an interceptor throws and passes it to the exception handler of the
 * sender's context or of Vert.x, still inside the sender's call. For that one exception, the
 * handler is replaced by one that throws it again.
 */
@NullMarked
public final class TransparentInterceptor implements Handler<DeliveryContext<Object>> {
  private static final Logger LOG =
      LoggerFactory.getLogger("io.gossip.integration.cluster.GossipClusterManager");

  private final Vertx vertx;
  private final Predicate<DeliveryContext<Object>> observer;

  /** The observer returns false if it holds a message back, and then sends it later. */
  public TransparentInterceptor(Vertx vertx, Predicate<DeliveryContext<Object>> observer) {
    this.vertx = vertx;
    this.observer = observer;
  }

  @Override
  public void handle(DeliveryContext<Object> delivery) {
    try {
      if (!observer.test(delivery)) {
        return;
      }
    } catch (RuntimeException e) {
      // A selector update also sends the waiting messages of other threads.
      LOG.error("Cannot send an earlier message to {}", delivery.message().address(), e);
    }
    try {
      delivery.next();
    } catch (RuntimeException e) {
      install(vertx.getOrCreateContext());
      throw new SenderException(e);
    }
  }

  private synchronized void install(Context context) {
    Handler<Throwable> own = context.exceptionHandler();
    Handler<Throwable> current = own == null ? vertx.exceptionHandler() : own;
    if (current instanceof Rethrow installed) {
      installed.expected++;
    } else {
      Consumer<@Nullable Handler<Throwable>> setter =
          own == null ? vertx::exceptionHandler : context::exceptionHandler;
      setter.accept(new Rethrow(setter, current));
    }
  }

  private synchronized void uninstall(Rethrow rethrow) {
    if (--rethrow.expected == 0) {
      rethrow.setter.accept(rethrow.replaced);
    }
  }

  private static void report(@Nullable Handler<Throwable> handler, Throwable failure) {
    if (handler == null) {
      LOG.error("Unhandled exception", failure);
    } else {
      handler.handle(failure);
    }
  }

  private final class Rethrow implements Handler<Throwable> {
    final Consumer<@Nullable Handler<Throwable>> setter;
    final @Nullable Handler<Throwable> replaced;

    /** Several threads may be throwing at once. */
    int expected = 1;

    Rethrow(Consumer<@Nullable Handler<Throwable>> setter, @Nullable Handler<Throwable> replaced) {
      this.setter = setter;
      this.replaced = replaced;
    }

    @Override
    public void handle(Throwable failure) {
      if (failure instanceof SenderException wrapper) {
        uninstall(this);
        throw wrapper.original;
      }
      report(replaced, failure);
    }
  }

  private static final class SenderException extends RuntimeException {
    private static final long serialVersionUID = 1;

    final RuntimeException original;

    SenderException(RuntimeException original) {
      super("Cannot send an event bus message", original, false, false);
      this.original = original;
    }
  }
}

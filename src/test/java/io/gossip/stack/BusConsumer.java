package io.gossip.stack;

import io.gossip.assembly.shutdown.Shutdown;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Random;

/**
 * An event bus consumer that has been told to stop. It often has a request in progress, whose
 * handler computes and then waits for a cart.
 */
final class BusConsumer implements Shutdown.Consumers {
  /** A slow handler reaches its cart only after the keys of its member have been released. */
  private static final int SLOW_MILLIS = 5_000;

  private static final int QUICK_MILLIS = 1_000;

  private final AppProcess process;
  private final Promise<Void> drained = Promise.promise();

  BusConsumer(AppProcess process, long drainMillis) {
    this.process = process;
    Random noise = process.cluster.noise;
    int draw = process.cluster.singletons.slowHandlers ? 9 : noise.nextInt(10);
    if (draw < 4) {
      drained.complete();
    } else {
      boolean quick = draw < 9;
      process.after(quick ? noise.nextInt(QUICK_MILLIS) : SLOW_MILLIS, () -> callCart(quick));
      process.after(drainMillis, this::abandon);
    }
  }

  private void callCart(boolean quick) {
    if (!drained.future().isComplete()) {
      process.cluster.carts.sendWhileStopping(process, quick).onComplete(answered -> abandon());
    }
  }

  /** Ends the wait, and with it the handler. */
  void abandon() {
    drained.tryComplete();
  }

  @Override
  public Future<Void> idle() {
    return drained.future();
  }

  @Override
  public Future<Void> finish() {
    return drained.future();
  }
}

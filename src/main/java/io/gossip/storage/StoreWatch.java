package io.gossip.storage;

import io.vertx.core.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a store check its files regularly, and notices when it hangs. */
@NullMarked
final class StoreWatch {
  static final long TICK_MILLIS = 1_000;

  /** Counted in ticks, so that a pause of the whole process is not blamed on the disk. */
  private static final int HANG_TICKS = 10;

  private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);

  private final Supplier<Future<Void>> check;
  private Future<Void> checking = Future.succeededFuture();
  private long waitedTicks;
  private volatile boolean hangs;

  /** The check must wait for the store's earlier writes. */
  StoreWatch(Supplier<Future<Void>> check) {
    this.check = check;
  }

  void tick() {
    if (checking.isComplete()) {
      if (hangs) {
        LOG.info("The store responds again");
      }
      hangs = false;
      waitedTicks = 0;
      checking = check.get();
    } else if (++waitedTicks == HANG_TICKS) {
      hangs = true;
      LOG.warn("The store hangs: {}", problem());
    }
  }

  /** Empty unless the store hangs. Thread-safe. */
  String problem() {
    return !hangs
        ? ""
        : "the disk has not responded for at least "
            + HANG_TICKS * TICK_MILLIS / 1_000
            + " s; changes wait in memory";
  }
}

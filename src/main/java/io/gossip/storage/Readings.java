package io.gossip.storage;

import io.gossip.bus.FailureCode;
import io.gossip.bus.LocalBus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Requests that read much of the history: one after the other, so that a worker is left for what is
 * written, and never more than a few, so that nobody waits long.
 */
final class Readings {
  /** Each takes some tenths of a second. */
  static final int MAX_OPEN = 8;

  private final LocalBus bus;
  private Future<?> last = Future.succeededFuture();
  private int open;

  Readings(Vertx vertx) {
    this.bus = new LocalBus(vertx);
  }

  /**
   * Reads when its turn comes.
   *
   * @param reading gathers what is needed; its result makes the answer of it
   */
  Future<JsonObject> next(Supplier<Future<Callable<JsonObject>>> reading) {
    if (open >= MAX_OPEN) {
      return Future.failedFuture(
          FailureCode.TOO_MANY.failure(
              "at most " + MAX_OPEN + " requests can read the history at a time; try again"));
    }
    open++;
    Promise<JsonObject> answer = Promise.promise();
    last =
        last.transform((done, failed) -> reading.get())
            .compose(work -> bus.answerOnWorker(work, answer))
            .onFailure(answer::tryFail)
            .onComplete(ended -> open--);
    return answer.future();
  }
}

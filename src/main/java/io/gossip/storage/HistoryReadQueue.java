package io.gossip.storage;

import io.gossip.bus.FailureCode;
import io.gossip.bus.internal.LocalBus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/**
 * Queues the requests that read much of the history. They run one at a time, so that a worker
 * remains for writes, and the queue is short, so that none waits long.
 */
final class HistoryReadQueue {
  /** Each request takes a few tenths of a second. */
  static final int MAX_OPEN = 8;

  private final LocalBus bus;
  private Future<?> last = Future.succeededFuture();
  private int open;

  HistoryReadQueue(Vertx vertx) {
    this.bus = new LocalBus(vertx);
  }

  /**
   * Runs a request in its turn.
   *
   * @param reading reads the data, and returns the task that builds the response on a worker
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

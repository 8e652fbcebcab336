package io.gossip.bus.internal;

import io.gossip.bus.FailureCode;
import io.gossip.bus.NotDeliveredException;
import io.gossip.isolation.Contexts;
import io.gossip.isolation.LateMessages;
import io.gossip.isolation.Workers;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The event bus, never beyond this JVM: in a clustered Vert.x each JVM speaks only to its own peer
 * (contract §2). Every message of ours goes through here, so that none forgets it.
 */
public final class LocalBus {
  private static final DeliveryOptions LOCAL = new DeliveryOptions().setLocalOnly(true);

  private final Vertx vertx;
  private final EventBus bus;
  private final Supplier<String> remedy;

  public LocalBus(Vertx vertx) {
    this(vertx, () -> "");
  }

  /** Appends a remedy, which may be empty, to the failure of a request that nobody serves. */
  public LocalBus(Vertx vertx, Supplier<String> remedy) {
    this.remedy = remedy;
    this.vertx = vertx;
    this.bus = vertx.eventBus();
  }

  /** To all who listen on this address. */
  public void publish(String address, JsonObject body) {
    bus.publish(address, body, LOCAL);
  }

  /** To one who serves this address, without an answer; it is lost if nobody does. */
  public void send(String address, JsonObject body) {
    bus.send(address, body, LOCAL);
  }

  /** Asks with Vert.x's usual patience of 30 s. */
  public Future<JsonObject> request(String address, JsonObject body) {
    return request(address, body, LOCAL);
  }

  /**
   * Asks whoever serves an address. Fails with a {@link ReplyException} of a documented code only:
   * NOT_STARTED if nobody serves it, NO_ANSWER after the timeout.
   *
   * @param timeoutMillis 1 or more
   */
  public Future<JsonObject> request(String address, JsonObject body, long timeoutMillis) {
    return request(
        address, body, new DeliveryOptions().setLocalOnly(true).setSendTimeout(timeoutMillis));
  }

  /** Hears everything published on an address. */
  public MessageConsumer<JsonObject> listen(String address, Handler<JsonObject> handler) {
    // Vert.x 5.2 discards what a consumer throws. A dispatch reports it to the exception handler.
    return LateMessages.ignore(
        bus.localConsumer(
            address,
            message ->
                Contexts.runWith(
                    vertx.getOrCreateContext(), () -> handler.handle(message.body()))));
  }

  /**
   * Serves an address. What the server throws or fails with is replied as {@link FailureCode#of}
   * says, so that it need not know the bus.
   *
   * @param server gets the body, which may be anything or {@code null}
   */
  public MessageConsumer<Object> serve(
      String address, Function<Object, Future<JsonObject>> server) {
    return LateMessages.ignore(bus.localConsumer(address, message -> serve(message, server)));
  }

  /**
   * Makes a large answer on a worker and completes it there, so that the copy which the bus passes
   * on is made there too: some megabytes of JSON would hold up the event loop that answers pings.
   *
   * @param answer of no context, as {@link Promise#promise} makes it
   * @return ends in the caller's context, also when the work has failed
   */
  public Future<Void> answerOnWorker(Callable<JsonObject> work, Promise<JsonObject> answer) {
    Callable<Void> making =
        () -> {
          answer.complete(work.call());
          return null;
        };
    return Workers.COMPUTE.run(vertx, making).onFailure(answer::tryFail);
  }

  private void serve(Message<Object> message, Function<Object, Future<JsonObject>> server) {
    Future<JsonObject> answer;
    try {
      answer = server.apply(message.body());
    } catch (RuntimeException e) {
      answer = Future.failedFuture(e);
    }
    answer.onComplete(
        json -> message.reply(json, LOCAL), problem -> message.reply(FailureCode.of(problem)));
  }

  private Future<JsonObject> request(String address, JsonObject body, DeliveryOptions options) {
    return bus.<JsonObject>request(address, body, options)
        .map(Message::body)
        .recover(problem -> Future.failedFuture(explained(address, problem)));
  }

  private ReplyException explained(String address, Throwable problem) {
    if (problem instanceof ReplyException failure) {
      if (failure.failureType() == ReplyFailure.NO_HANDLERS) {
        // A handler can also pass on this failure of a request to another address.
        return String.valueOf(failure.getMessage()).endsWith(" " + address)
            ? new NotDeliveredException(
                FailureCode.NOT_STARTED,
                "no handler is registered for "
                    + address
                    + " in this Vert.x instance"
                    + remedy.get())
            : FailureCode.NOT_STARTED.failure(String.valueOf(failure.getMessage()));
      }
      if (failure.failureType() == ReplyFailure.TIMEOUT) {
        return FailureCode.NO_ANSWER.failure("timed out waiting for a reply from " + address);
      }
    }
    return FailureCode.of(problem);
  }
}

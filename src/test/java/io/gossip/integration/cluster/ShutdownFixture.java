package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.client.SingletonDeployment;
import io.gossip.config.Logged;
import io.gossip.node.GossipVerticle;
import io.gossip.node.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.function.Executable;

/**
 * Members on loopback with default options, and a verticle whose start and stop a test controls.
 */
final class ShutdownFixture implements AfterEachCallback {
  /** Passes messages on "work" to its handler, and answers those on "echo" at once. */
  static final class Service implements Deployable {
    final Promise<Context> started = Promise.promise();
    final Promise<Message<Object>> first = Promise.promise();
    final Promise<Void> stopping = Promise.promise();
    final List<Object> received = new CopyOnWriteArrayList<>();
    volatile Handler<Message<Object>> handler = message -> {};
    volatile Future<?> mayStart = Future.succeededFuture();
    volatile Supplier<Future<?>> onStop = Future::succeededFuture;

    @Override
    public Future<?> deploy(Context context) {
      var bus = context.owner().eventBus();
      return Future.fromCompletionStage(mayStart.toCompletionStage(), context)
          .compose(
              now ->
                  Future.all(
                      bus.consumer("work", this::receive).completion(),
                      bus.consumer("echo", message -> message.reply(message.body())).completion()))
          .onSuccess(registered -> started.tryComplete(context));
    }

    private void receive(Message<Object> message) {
      received.add(message.body());
      first.tryComplete(message);
      handler.handle(message);
    }

    @Override
    public Future<?> undeploy(Context context) {
      stopping.tryComplete();
      return onStop.get();
    }

    /** Answers the first request with a result that is computed on the verticle's context. */
    void answer(Supplier<Future<?>> result) throws Exception {
      Message<Object> message = await(first.future());
      await(started.future())
          .runOnContext(
              now ->
                  result
                      .get()
                      .onComplete(
                          body -> message.reply(body),
                          cause -> message.fail(500, cause.toString())));
    }
  }

  private final Managers managers = new Managers();
  private final List<Vertx> all = new ArrayList<>();
  private final List<Promise<Void>> gates = new ArrayList<>();
  private final Map<Vertx, String> peers = new HashMap<>();

  /** Creates a Vert.x instance without a peer. */
  Vertx vertx() {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    all.add(vertx);
    return vertx;
  }

  Vertx clustered() throws Exception {
    Vertx vertx =
        await(Managers.start(managers.next(), new VertxOptions().setEventLoopPoolSize(2)));
    all.add(vertx);
    return vertx;
  }

  Vertx member(boolean clustered) throws Exception {
    if (clustered) {
      return clustered();
    }
    Vertx vertx = vertx();
    peers.put(
        vertx, await(vertx.deployVerticle(new GossipVerticle(managers.options().getGossip()))));
    return vertx;
  }

  Future<Void> undeployPeer(Vertx vertx) {
    return vertx.undeploy(peers.get(vertx));
  }

  /**
   * Returns a promise that completes after the test at the latest, so that a failed test ends
   * quickly.
   */
  Promise<Void> gate() {
    Promise<Void> gate = Promise.promise();
    gates.add(gate);
    return gate;
  }

  @Override
  public void afterEach(ExtensionContext test) throws Exception {
    gates.forEach(Promise::tryComplete);
    Future.join(all.stream().map(Vertx::close).toList()).await(60, SECONDS);
  }

  static void awaitRunning(Vertx host, SingletonDeployment offer) throws Exception {
    Waiting.until(
        host, 20, () -> Future.succeededFuture(offer.deploymentID()), id -> id.isPresent());
  }

  static Future<Object> request(Vertx caller, String address, Object body) {
    return caller.eventBus().request(address, body).map(Message::body);
  }

  /** No event shows that a step is waiting, so this gives it time to complete too early. */
  static void assertPending(Future<?> step, String message) {
    assertThrows(TimeoutException.class, () -> step.await(400, MILLISECONDS), message);
  }

  /** Expects a failure well before the send timeout, and before a held request would expire. */
  static ReplyException failure(Future<?> reply) {
    return assertThrows(ReplyException.class, () -> reply.await(4, SECONDS));
  }

  static List<String> warnings(Class<?> logger, String text, Executable action) {
    return Logged.during(() -> assertDoesNotThrow(action))
        .lines()
        .filter(line -> line.contains("WARN " + logger.getName()) && line.contains(text))
        .toList();
  }
}

package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.integration.cluster.ShutdownFixture.assertPending;
import static io.gossip.integration.cluster.ShutdownFixture.failure;
import static io.gossip.integration.cluster.ShutdownFixture.request;
import static io.gossip.integration.cluster.ShutdownFixture.warnings;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.integration.cluster.ShutdownFixture.Service;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@OnOldestVertx
@Slow
class DrainTest {
  private final Managers managers = new Managers();
  private final GossipClusterManager senderManager = managers.next();
  private final List<Vertx> nodes = new ArrayList<>();
  private final CompletableFuture<Message<Object>> received = new CompletableFuture<>();

  @AfterEach
  void close() throws Exception {
    Future.join(nodes.stream().map(Vertx::close).toList()).await(30, SECONDS);
  }

  private Vertx start(GossipClusterManager manager) throws Exception {
    Vertx vertx = Managers.start(manager, new VertxOptions()).await(30, SECONDS);
    nodes.add(vertx);
    return vertx;
  }

  private Vertx consumer(int drainMillis, Handler<Message<Object>> handler) throws Exception {
    Vertx vertx = start(new GossipClusterManager(managers.options().setDrainMillis(drainMillis)));
    vertx
        .deployVerticle(context -> vertx.eventBus().consumer("work", handler).completion())
        .await(30, SECONDS);
    return vertx;
  }

  private Future<List<RegistrationInfo>> registrations() {
    Promise<List<RegistrationInfo>> all = Promise.promise();
    senderManager.getRegistrations("work", all);
    return all.future();
  }

  @Test
  void shutdownWithdrawsRegistrationsAndWaitsForReplies() throws Exception {
    Vertx sender = start(senderManager);
    Vertx closing = consumer(60_000, received::complete);
    Future<Message<Object>> response = sender.eventBus().request("work", "slow");
    Message<Object> request = received.get(30, SECONDS);

    sender.eventBus().consumer("work", message -> {}).completion().await(30, SECONDS);

    Future<Void> closed = closing.close();
    Waiting.until(sender, 30, this::registrations, all -> all.size() == 1);

    assertFalse(closing.deploymentIDs().isEmpty(), "the consumer's verticle still runs");
    request.reply("done");
    assertEquals("done", response.await(30, SECONDS).body());
    closed.await(30, SECONDS);
  }

  @Test
  void theOnlyConsumerReceivesMessagesWhileItsVerticleStops() throws Exception {
    Vertx sender = start(senderManager);
    Vertx closing = start(managers.next());
    CompletableFuture<Object> response = new CompletableFuture<>();
    closing
        .deployVerticle(
            new VerticleBase() {
              @Override
              public Future<?> start() {
                return vertx.eventBus().consumer("work", work -> work.reply("done")).completion();
              }

              @Override
              public Future<?> stop() {
                return sender
                    .eventBus()
                    .request("work", "last")
                    .onComplete(
                        reply -> response.complete(reply.body()), response::completeExceptionally);
              }
            })
        .await(30, SECONDS);

    closing.close().await(30, SECONDS);

    assertEquals("done", response.get(30, SECONDS));
  }

  @Test
  void requestWithoutReplyDelaysShutdownOnlyUntilTheLimit() throws Exception {
    Vertx sender = start(senderManager);
    Vertx closing = consumer(300, received::complete);
    sender.eventBus().request("work", "ignored");
    received.get(30, SECONDS);

    closing.close().await(30, SECONDS);

    Waiting.until(sender, 30, this::registrations, List::isEmpty);
  }

  private Vertx host(Service service) throws Exception {
    Vertx vertx = start(managers.next());
    await(vertx.deployVerticle(service));
    return vertx;
  }

  @Test
  void theLimitCountsFromTheStartOfTheShutdown() throws Exception {
    Vertx sender = start(senderManager);
    Service service = new Service();
    Vertx closing = host(service);
    Future<Object> reply = request(sender, "work", "slow");
    Message<Object> message = await(service.first.future());
    await(sender.timer(GossipClusterOptions.DEFAULT_DRAIN_MILLIS + 100));
    // Later traffic must not make the node forget the old request.
    await(request(sender, "echo", ""));

    Future<Void> closed = closing.close();
    assertPending(service.stopping.future(), "stop() was called with a request in progress");
    message.reply("done");

    assertEquals("done", await(reply));
    await(closed);
  }

  @Test
  void anUnansweredRequestIsLoggedAndFailsOnceItsVerticleHasStopped() throws Exception {
    Vertx sender = start(senderManager);
    Service service = new Service();
    Vertx closing = host(service);
    Future<Object> reply = request(sender, "work", "kept");
    await(service.first.future());

    List<String> warnings =
        warnings(GossipClusterManager.class, "unanswered", () -> await(closing.close()));

    assertThat(warnings).singleElement().asString().contains("drainMillis");
    assertEquals(504, failure(reply).failureCode());
  }

  @Test
  void aReplyFromStopArrivesAfterTheLimit() throws Exception {
    Vertx sender = start(senderManager);
    Service service = new Service();
    Vertx closing = host(service);
    Future<Object> reply = request(sender, "work", "kept");
    Message<Object> message = await(service.first.future());
    service.onStop = () -> closing.timer(100).andThen(due -> message.reply("done"));

    await(closing.close());

    assertEquals("done", reply.await(5, SECONDS));
  }
}

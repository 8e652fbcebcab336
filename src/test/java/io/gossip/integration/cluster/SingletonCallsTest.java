package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import examples.SingletonCalls;
import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.client.NotExclusive;
import io.gossip.node.Waiting;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manual's way to call a singleton without the cluster manager. */
@Slow
@Timeout(120)
class SingletonCallsTest {
  @RegisterExtension final ShutdownFixture nodes = new ShutdownFixture();
  private final List<Integer> handled = new CopyOnWriteArrayList<>();

  @Test
  void eachRequestRunsOnceWhileTheHostsClose() throws Exception {
    List<SingletonCalls> hosts = List.of(candidate(), candidate());
    SingletonCalls caller = candidate();
    List<Future<?>> replies = new CopyOnWriteArrayList<>();
    Promise<Void> closed = nodes.gate();
    Promise<Void> ended = Promise.promise();
    caller
        .vertx()
        .setPeriodic(
            10,
            timer -> {
              if (closed.future().isComplete()) {
                ended.tryComplete();
              } else {
                replies.add(caller.invoice(JsonObject.of("number", replies.size()), 100));
              }
            });

    for (SingletonCalls host : hosts) {
      ShutdownFixture.awaitRunning(host.vertx(), host.billing());
      int before = handled.size();
      Waiting.until(
          caller.vertx(),
          20,
          () -> Future.succeededFuture(handled.size()),
          count -> count > before + 50);
      await(host.vertx().close());
    }
    closed.complete();
    await(ended.future());

    await(Future.all(replies));
    assertThat(handled).doesNotHaveDuplicates().hasSameSizeAs(replies);
  }

  private SingletonCalls candidate() throws Exception {
    Vertx vertx = nodes.member(false);
    GossipClient client = GossipClient.create(vertx);
    Deployable billing =
        context ->
            Future.succeededFuture(
                client.onRequest(
                    "invoice",
                    order -> {
                      handled.add(order.getInteger("number"));
                      return vertx.timer(50).map(order);
                    }));
    return new SingletonCalls(
        vertx, client, await(client.singleton("billing", () -> billing, NotExclusive.singleton())));
  }
}

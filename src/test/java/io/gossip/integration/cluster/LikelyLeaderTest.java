package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.client.GossipClient;
import io.gossip.client.Leadership;
import io.gossip.client.Mandate;
import io.gossip.isolation.Contexts;
import io.gossip.node.GossipVerticle;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.ReplyException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** When the lowest name leads a task, and when it must not. */
@Timeout(60)
class LikelyLeaderTest {
  private static final Optional<Mandate> LIKELY = Optional.of(new Mandate.Likely("cron"));

  private final Managers managers = new Managers();
  private final BlockingQueue<Optional<Mandate>> news = new LinkedBlockingQueue<>();
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(20, TimeUnit.SECONDS);
  }

  private Future<String> startPeer() {
    return vertx.deployVerticle(new GossipVerticle(managers.options().getGossip()));
  }

  private Leadership stand() {
    return GossipClient.create(vertx).leader("cron").onChange(news::add);
  }

  private Optional<Mandate> next() throws InterruptedException {
    Optional<Mandate> next = news.poll(15, TimeUnit.SECONDS);
    assertNotNull(next, "nothing is heard");
    return next;
  }

  @Test
  void aTaskNameThatExceedsAKeyIsRejectedAtOnce() throws Exception {
    startPeer().await(10, TimeUnit.SECONDS);
    GossipClient client = GossipClient.create(vertx);
    for (String task : List.of("", "x".repeat(241), "ü".repeat(121))) {
      String problem =
          assertThrows(IllegalArgumentException.class, () -> client.leader(task)).getMessage();
      assertTrue(problem.startsWith("task must be 1 to 240 bytes long, was"), problem);
    }
    client.leader("ü".repeat(120)).onChange(news::add);
    assertEquals(Optional.of(new Mandate.Likely("ü".repeat(120))), next());
  }

  @Test
  void aCandidateReturnsAfterItsPeerRestarts() throws Exception {
    String peer = startPeer().await(10, TimeUnit.SECONDS);
    stand();
    assertEquals(LIKELY, next());
    vertx.undeploy(peer).await(10, TimeUnit.SECONDS);
    startPeer().await(10, TimeUnit.SECONDS);
    assertEquals(List.of(Optional.empty(), LIKELY), List.of(next(), next()));
  }

  @Test
  void aCandidacyThatClosesBeforeItIsPublishedIsWithdrawn() throws Exception {
    startPeer().await(10, TimeUnit.SECONDS);
    // Each round closes one turn later, so that some round finds the write in flight.
    Context context = vertx.getOrCreateContext();
    for (int turns = 0; turns < 100; turns++) {
      Leadership leadership = stand();
      for (int i = 0; i < turns; i++) {
        Contexts.after(context, Future.succeededFuture()).await(10, TimeUnit.SECONDS);
      }
      leadership.close().await(10, TimeUnit.SECONDS);
      Future<?> key = GossipClient.create(vertx).state().get("leader.cron");
      assertThrows(ReplyException.class, () -> key.await(10, TimeUnit.SECONDS), "it still stands");
    }
    assertEquals(LIKELY, next());
  }

  /** Only a Vert.x instance other than the clustered one can be without the relay. */
  @Test
  void aCandidateDoesNotLeadByNameBeforeTheRelayStarts() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx clustered = Managers.start(manager, new VertxOptions()).await(20, TimeUnit.SECONDS);
    try {
      stand();
      Future<?> nobody = GossipClient.create(vertx).members();
      assertThrows(ReplyException.class, () -> nobody.await(10, TimeUnit.SECONDS));
      vertx.deployVerticle(manager.relay()).await(10, TimeUnit.SECONDS);
      assertInstanceOf(Mandate.Agreed.class, next().orElseThrow());
      vertx.close().await(20, TimeUnit.SECONDS);
    } finally {
      clustered.close().await(20, TimeUnit.SECONDS);
    }
  }
}

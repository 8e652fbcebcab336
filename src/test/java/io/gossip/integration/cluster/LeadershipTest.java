package io.gossip.integration.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.gossip.client.Leadership;
import io.gossip.client.Mandate;
import io.gossip.node.GossipVerticle;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A task has one leader at a time. */
@Timeout(90)
class LeadershipTest {
  private record News(int node, Optional<Mandate> mandate) {}

  private final Managers managers = new Managers();
  private final List<Vertx> started = new ArrayList<>();
  private final BlockingQueue<News> news = new LinkedBlockingQueue<>();

  @AfterEach
  void close() throws Exception {
    for (Vertx vertx : started) {
      vertx.close().await(20, TimeUnit.SECONDS);
    }
  }

  private Leadership stand(Vertx vertx) {
    started.add(vertx);
    int node = started.size();
    return GossipClient.create(vertx)
        .leader("cron")
        .onChange(mandate -> news.add(new News(node, mandate)));
  }

  private GossipClusterManager start() throws Exception {
    GossipClusterManager manager = managers.next();
    Vertx vertx = Managers.start(manager, new VertxOptions()).await(20, TimeUnit.SECONDS);
    vertx.deployVerticle(manager.relay()).await(10, TimeUnit.SECONDS);
    stand(vertx);
    return manager;
  }

  private News next() throws Exception {
    News next = news.poll(30, TimeUnit.SECONDS);
    assertTrue(next != null, "nobody is it");
    return next;
  }

  /** The mandates of the other nodes. One that closes may report its loss late. */
  private News nextWithout(int closed) throws Exception {
    News next = next();
    while (next.node() == closed) {
      next = next();
    }
    return next;
  }

  private static long fence(News news) {
    return assertInstanceOf(Mandate.Agreed.class, news.mandate().orElseThrow()).fence();
  }

  @Test
  @Slow
  void aSuccessorGetsAHigherTokenWhenTheLeaderClosesOrIsCutOff() throws Exception {
    List<GossipClusterManager> all = List.of(start(), start(), start(), start());
    News first = next();
    assertNull(news.poll(1, TimeUnit.SECONDS), "only one has it");
    started.get(first.node() - 1).close().await(20, TimeUnit.SECONDS);
    News second = nextWithout(first.node());
    assertTrue(fence(second) > fence(first), first + " " + second);
    // Its peer stops without a leave, so the node is isolated.
    Managers.nodeOf(all.get(second.node() - 1)).close().await(10, TimeUnit.SECONDS);
    List<News> both = List.of(nextWithout(first.node()), nextWithout(first.node()));
    News lost = both.get(both.get(0).mandate().isEmpty() ? 0 : 1);
    assertEquals(new News(second.node(), Optional.empty()), lost);
  }

  @Test
  void withoutConsensusTheLowestNameLeads() throws Exception {
    for (int i = 0; i < 2; i++) {
      Vertx vertx = Vertx.vertx();
      vertx
          .deployVerticle(new GossipVerticle(managers.options().getGossip()))
          .await(10, TimeUnit.SECONDS);
      Leadership leadership = stand(vertx);
      if (i == 0) {
        assertEquals(new News(1, Optional.of(new Mandate.Likely("cron"))), next());
        assertEquals(Optional.of(new Mandate.Likely("cron")), leadership.mandate());
      }
    }
    started.get(0).close().await(20, TimeUnit.SECONDS);
    News last = next();
    while (last.mandate().isEmpty()) {
      last = next();
    }
    assertEquals(2, last.node());
  }
}

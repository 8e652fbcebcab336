package io.gossip.integration.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.OnOldestVertx;
import io.gossip.Slow;
import io.gossip.bus.internal.ProblemJson;
import io.gossip.client.GossipClient;
import io.gossip.member.internal.Problem;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Slow
@Timeout(120)
@OnOldestVertx
class BlockedLoopTest {
  private final Managers managers = new Managers();
  private final List<Vertx> nodes = new ArrayList<>();
  private final Semaphore free = new Semaphore(0);

  @AfterEach
  void close() throws Exception {
    free.release();
    Future.join(nodes.stream().map(Vertx::close).toList()).await(60, SECONDS);
  }

  /** With a single event loop, the relay shares it with the application. */
  private Vertx start() throws Exception {
    Vertx vertx =
        Managers.start(managers.next(), new VertxOptions().setEventLoopPoolSize(1))
            .await(60, SECONDS);
    nodes.add(vertx);
    return vertx;
  }

  private static Future<List<Problem>> blockedLoops(Vertx vertx) {
    return GossipClient.create(vertx)
        .stats()
        .map(
            stats ->
                ProblemJson.in(stats).stream()
                    .filter(problem -> problem.code().equals("event-loop-blocked"))
                    .toList());
  }

  @Test
  void anotherNodeNamesTheNodeAndThreadWhileEveryLoopIsBlocked() throws Exception {
    Vertx observer = start();
    start().runOnContext(block -> free.acquireUninterruptibly());

    Problem problem =
        Waiting.until(observer, 15, () -> blockedLoops(observer), all -> !all.isEmpty()).get(0);
    assertThat(problem.critical()).isTrue();
    assertThat(problem.members()).containsExactly("node-2");
    assertThat(problem.title()).isEqualTo("An event loop of node-2 is blocked");
    assertThat(problem.text()).contains("vert.x-eventloop-thread-0");

    free.release();
    Waiting.until(observer, 15, () -> blockedLoops(observer), List::isEmpty);
  }
}

package io.gossip.node.process;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.gossip.Slow;
import io.gossip.assembly.LocalMember;
import io.gossip.member.internal.Problem;
import io.gossip.monitoring.Monitoring;
import io.gossip.monitoring.Monitoring.Scope;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProcessWatchTest {
  private final Vertx vertx =
      Vertx.vertx(
          new VertxOptions().setEventLoopPoolSize(1).setMaxEventLoopExecuteTime(Long.MAX_VALUE));

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  @Test
  void peersShareOneDaemonThreadThatEndsWithTheLast() throws Exception {
    Set<Thread> before = threads();
    String first = deploy("a");
    deploy("b");
    ProcessWatch.addEventLoops(vertx, new Monitoring(), "c");
    Set<Thread> started = threads();
    assertThat(started).isNotEmpty().allMatch(Thread::isDaemon);
    started.removeAll(before);
    assumeFalse(started.isEmpty(), "a peer of another test is still running");
    assertThat(started).hasSize(1);
    await(vertx.undeploy(first));
    deploy("a");
    assertThat(threads()).filteredOn(each -> !before.contains(each)).hasSameElementsAs(started);
    await(vertx.close());
    Thread thread = started.iterator().next();
    thread.join(10_000);
    assertFalse(thread.isAlive());
  }

  @Test
  @Slow
  void aBlockedEventLoopIsReportedByEveryDeployedPeer() throws Exception {
    deploy("a");
    await(vertx.undeploy(deploy("undeployed")));
    ProcessWatch.addEventLoops(vertx, LocalMember.of(vertx, "b").monitoring(), "b");
    assertThat(blocked("a")).isEmpty();
    Semaphore release = new Semaphore(0);
    Vertx observer = Vertx.vertx();
    try {
      vertx.runOnContext(now -> release.acquireUninterruptibly());
      Problem problem =
          Waiting.until(
                  observer,
                  60,
                  () -> Future.succeededFuture(blocked("a")),
                  found -> !found.isEmpty())
              .get(0);
      assertTrue(problem.critical());
      assertEquals("An event loop of a is blocked", problem.title());
      assertThat(problem.text())
          .startsWith("No task has started on vert.x-eventloop-thread-0 for at least 8 s");
      assertThat(blocked("b"))
          .extracting(Problem::title)
          .containsExactly("An event loop of b is blocked");
      assertThat(blocked("undeployed")).isEmpty();
    } finally {
      release.release();
      await(observer.close());
    }
  }

  private String deploy(String name) throws Exception {
    return await(vertx.deployVerticle(new GossipVerticle(LoopbackPeers.quick(name))));
  }

  private List<Problem> blocked(String name) {
    return LocalMember.of(vertx, name).monitoring().problems(Scope.SHARED, name).stream()
        .filter(problem -> problem.code().equals("event-loop-blocked"))
        .toList();
  }

  private static Set<Thread> threads() {
    Set<Thread> threads = new HashSet<>(Thread.getAllStackTraces().keySet());
    threads.removeIf(thread -> !thread.getName().equals("gossip-process-watch"));
    return threads;
  }
}

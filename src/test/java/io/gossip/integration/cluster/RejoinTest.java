package io.gossip.integration.cluster;

import io.gossip.Slow;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node that leaves the cluster for a while, as for maintenance, and rejoins. */
@Timeout(60)
@Slow
class RejoinTest {
  private static Future<List<RegistrationInfo>> consumers(GossipClusterManager of) {
    Promise<List<RegistrationInfo>> all = Promise.promise();
    of.getRegistrations("orders", all);
    return all.future();
  }

  @Test
  void nothingIsSentToAConsumerThatEndedDuringTheAbsence() throws Exception {
    Managers managers = new Managers();
    GossipClusterManager stays = managers.next();
    GossipClusterManager goes = managers.next();
    Vertx one = Managers.start(stays, new VertxOptions()).await(20, TimeUnit.SECONDS);
    Vertx other = Managers.start(goes, new VertxOptions()).await(20, TimeUnit.SECONDS);
    try {
      MessageConsumer<Object> consumer = other.eventBus().consumer("orders", message -> {});
      consumer.completion().await(10, TimeUnit.SECONDS);
      Waiting.until(one, 10, () -> consumers(stays), all -> all.size() == 1);
      Managers.nodeOf(goes).leaveGroup().await(10, TimeUnit.SECONDS);
      Waiting.until(one, 10, () -> consumers(stays), List::isEmpty);
      consumer.unregister().await(10, TimeUnit.SECONDS);
      Managers.nodeOf(goes).rejoin().await(10, TimeUnit.SECONDS);
      Waiting.until(
          one, 10, () -> Future.succeededFuture(stays.getNodes()), nodes -> nodes.size() == 2);
      Waiting.until(one, 10, () -> consumers(stays), List::isEmpty);
    } finally {
      one.close().await(20, TimeUnit.SECONDS);
      other.close().await(20, TimeUnit.SECONDS);
    }
  }
}

package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with the application's own agreement takes no part in Raft, even if it has MicroRaft. */
@Timeout(120)
@Slow
class OwnAgreementRoleTest {
  private final DataMembers members = new DataMembers();

  private static final class Unused implements Agreement {
    @Override
    public <K, V> Future<AsyncMap<K, V>> map(String name) {
      return Future.failedFuture("unused");
    }

    @Override
    public Future<Lock> lock(String name, long timeoutMillis) {
      return Future.failedFuture("unused");
    }

    @Override
    public Future<Counter> counter(String name) {
      return Future.failedFuture("unused");
    }
  }

  @AfterEach
  void close() {
    members.close();
  }

  @Test
  void theNodeNeitherVotesNorCountsTowardsExpectNodes() throws Exception {
    Vertx own = members.startManager(members.managers.next(new Unused()));
    Vertx first = members.startManager(new GossipClusterManager(members.inMemory(2)));
    assertThat(await(GossipClusterManager.of(first).ready())).isFalse();

    members.startManager(new GossipClusterManager(members.inMemory(2)));
    Counter counter = within(30, first.sharedData().getCounter("c"));

    assertThat(within(30, counter.incrementAndGet())).isEqualTo(1);
    assertThat(
            await(GossipClient.create(first).stats())
                .getJsonObject("voting")
                .getJsonArray("voters"))
        .isNotEmpty()
        .doesNotContain("node-1");
    assertThat(await(GossipClient.create(own).stats()).getJsonObject("voting")).isNull();
  }

  @Test
  void theNodeDoesNotOpenADataDirectory(@TempDir Path folder) throws Exception {
    GossipClusterOptions options =
        members.managers.withoutRaft().setDataDirectory(folder.resolve("raft").toString());

    members.startManager(new GossipClusterManager(options).agreement(new Unused()));

    assertThat(folder).isEmptyDirectory();
  }
}

package io.gossip.integration.cluster;

import static io.gossip.Futures.await;
import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.Slow;
import io.gossip.client.GossipClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.SharedData;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With {@code sharedData: off}, a manager that has MicroRaft behaves like one without it. */
@Timeout(120)
@Slow
class SharedDataOffTest {
  private final DataMembers members = new DataMembers();

  @AfterEach
  void close() {
    members.close();
  }

  private Vertx start(GossipClusterOptions options) throws Exception {
    return members.startManager(new GossipClusterManager(options));
  }

  private GossipClusterOptions off() {
    return members.managers.withoutRaft().setSharedData("off");
  }

  @Test
  void callsFailWithTheRemedy(@TempDir Path folder) throws Exception {
    Vertx node = start(off().setDataDirectory(folder.resolve("raft").toString()));
    SharedData data = node.sharedData();

    for (Future<?> call : List.of(data.getCounter("c"), data.getLock("l"), data.getAsyncMap("m"))) {
      assertThatThrownBy(() -> await(call))
          .hasMessageContaining("set the options sharedData (disk or memory) and expectNodes");
    }
    assertThat(await(GossipClusterManager.of(node).ready())).isTrue();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void theNodeNeitherVotesNorCountsTowardsExpectNodes() throws Exception {
    Vertx without = start(off());
    Vertx first = start(members.inMemory(2));
    await(first.deployVerticle(GossipClusterManager.of(first).relay()));
    assertThat(await(GossipClusterManager.of(first).ready())).isFalse();

    Vertx second = start(members.inMemory(2));
    long expected = 0;
    for (Vertx node : List.of(first, second)) {
      Counter counter = within(30, node.sharedData().getCounter("c"));
      assertThat(within(30, counter.incrementAndGet())).isEqualTo(++expected);
    }

    assertThat(await(GossipClient.create(first).stats()).getJsonObject("voting")).isNotNull();
    assertThat(await(GossipClient.create(without).stats()).getJsonObject("voting")).isNull();
    await(without.eventBus().consumer("here", request -> request.reply("off")).completion());
    assertThat(await(first.eventBus().request("here", "")).body()).isEqualTo("off");
  }
}

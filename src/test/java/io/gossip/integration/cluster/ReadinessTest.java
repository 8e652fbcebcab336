package io.gossip.integration.cluster;

import static io.gossip.Futures.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.client.GossipClient;
import io.gossip.config.Logged;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.HostAndPort;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.shareddata.Counter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a node that has not used shared data becomes ready. */
@Timeout(120)
class ReadinessTest {
  private final Managers managers = new Managers();
  private final List<Vertx> started = new ArrayList<>();

  @AfterEach
  void stopAll() throws Exception {
    within(60, Future.join(started.stream().map(Vertx::close).toList()));
  }

  private GossipClusterManager start(GossipClusterOptions options) throws Exception {
    GossipClusterManager manager = new GossipClusterManager(options);
    started.add(within(60, Managers.start(manager, new VertxOptions())));
    return manager;
  }

  private void awaitReady(GossipClusterManager manager) throws Exception {
    Waiting.until(started.get(0), 30, manager::ready, ready -> ready);
  }

  @Test
  void aNodeWithADataIdWaitsForThatData() throws Exception {
    start(managers.options());
    Vertx first = started.get(0);
    within(60, first.sharedData().getCounter("c").compose(Counter::incrementAndGet));
    long id =
        within(60, GossipClient.create(first).stats()).getJsonObject("voting").getLong("dataId");

    GossipClusterOptions apart = managers.options().setDataId(id);
    apart.getGossip().setSeeds(List.of());
    GossipClusterManager manager = start(apart);
    assertFalse(within(60, manager.ready()));

    within(60, Managers.nodeOf(manager).join(HostAndPort.parse(managers.seed(), 0)));
    awaitReady(manager);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void startingAloneIsAWarningUnlessTheNodeIsASeed(boolean seed) {
    GossipClusterOptions options = managers.options().setJoinMillis(1_000);
    String refusing = "127.0.0.1:" + LoopbackPorts.next();
    options.getGossip().setSeeds(seed ? List.of(managers.seed(), refusing) : List.of(refusing));
    GossipClusterManager manager = new GossipClusterManager(options);

    String log =
        Logged.during(() -> started.add(Managers.start(manager, new VertxOptions()).await()));

    assertThat(log.lines().filter(line -> line.matches(".* WARN .*Starting as a single-node.*")))
        .hasSize(seed ? 0 : 1);
  }

  @Test
  void clientsDoNotCountTowardsExpectNodes() throws Exception {
    GossipClusterManager first = start(managers.options().setExpectNodes(2));
    GossipClusterManager client = start(managers.options().setExpectNodes(2).setClient(true));
    Waiting.until(
        started.get(0), 30, () -> Future.succeededFuture(first.getNodes()), ids -> ids.size() == 2);
    assertFalse(within(60, first.ready()));
    assertFalse(within(60, client.ready()));

    start(managers.options().setExpectNodes(2));
    awaitReady(first);
    awaitReady(client);
  }
}

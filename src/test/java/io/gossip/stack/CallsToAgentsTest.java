package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.bus.NotDeliveredException;
import io.gossip.member.Bytes;
import io.gossip.sim.SimPeer;
import io.gossip.stack.Setup.Backend;
import io.vertx.core.Future;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The simulated network also connects members that run no application. */
class CallsToAgentsTest {
  @Test
  void aCallToAnAgentIsNotDelivered() {
    Setup setup = Setup.ofDefaults(Backend.NONE, 1, false);
    Cluster cluster = new Cluster(setup, Platform.PLAIN, new Random(1));
    Machine caller = cluster.add(true);
    cluster.start(caller);
    SimPeer agent = cluster.hosts.create("agent", List.of(cluster.seedName));
    cluster.hosts.start(agent, false, cluster.platform.mode(), event -> {});
    cluster.time.run(5_000);
    assertThat(caller.process.gossip.addressOf("agent")).isEqualTo(agent.address());

    Future<Bytes> call =
        cluster.network.call(caller.process, "agent", 10_000, other -> Future.succeededFuture());
    cluster.time.run(1_000);

    assertThat(call.cause()).isInstanceOf(NotDeliveredException.class);
  }
}

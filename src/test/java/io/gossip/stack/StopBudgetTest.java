package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.config.Logged;
import io.gossip.integration.cluster.GossipClusterOptions;
import io.gossip.sim.Conditions;
import io.gossip.stack.Setup.Backend;
import io.gossip.stack.Setup.Entry;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Without the cluster manager, the application's stop and the handover share one time limit. */
class StopBudgetTest {
  private static final long APPLICATION_MILLIS = 17_000;

  @Test
  void aHandoverThatCannotFinishEndsWithinTheLimitOfTheWholeStop() {
    String log = Logged.during(StopBudgetTest::stopBehindACut);

    assertThat(log).contains("Leaving without a handover");
  }

  private static void stopBehindACut() {
    Setup setup = Setup.of(Backend.MEMORY, 3).through(Entry.START);
    Cluster cluster = new Cluster(setup, Platform.PLAIN, new Random(1));
    cluster.carts.stopSending();
    for (int i = 0; i < setup.servers(); i++) {
      cluster.add(true);
    }
    cluster.machines.forEach(cluster::start);
    cluster.time.run(10_000);
    Machine leaving = cluster.machines.get(0);
    long signaled = cluster.time.now();

    leaving.process.node.vertxCloses();
    cluster.time.run(APPLICATION_MILLIS);
    cluster.network.change((a, b) -> a.equals(leaving) || b.equals(leaving), Conditions.CUT);
    cluster.await(60_000, leaving.process.node.leave());

    assertThat(cluster.time.now() - signaled)
        .isBetween(
            (long) GossipClusterOptions.DEFAULT_HANDOVER_MILLIS,
            GossipClusterOptions.DEFAULT_HANDOVER_MILLIS + 1_500L);
  }
}

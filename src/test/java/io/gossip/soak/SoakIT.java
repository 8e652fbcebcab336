package io.gossip.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NoRetry;
import io.gossip.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Short versions of the checks of {@code src/build/soak.sh}. Node logs are kept in {@code
 * target/soak}.
 */
@EnabledIfSystemProperty(
    named = "full",
    matches = "true",
    disabledReason = "needs deploy/test.sh --suite soak")
@Timeout(600)
@NoRetry
class SoakIT {
  private static final Path LOGS = Path.of("target", "soak");

  /** A smaller heap, so that a third of the data causes the same memory pressure. */
  private static final Cluster.Template SMALL = Cluster.Template.current(96);

  private static void soak(String name, Step... steps) throws Exception {
    // The default limit would make the result depend on the speed of the machine.
    Cluster.Template nodes = SMALL.withHandoverSeconds(90);
    Soak.run(
        new Soak.Plan(Seeds.first(), Duration.ZERO, 1, 2_000, List.of(steps), nodes, nodes),
        LOGS.resolve(name));
  }

  @Test
  void dataSurvivesDeploymentsCrashesAndPauses() throws Exception {
    soak(
        "deployments",
        Step.ROLLING,
        Step.BLUE_GREEN,
        Step.SCALE_IN,
        Step.KILL_AND_STOP,
        Step.PAUSE);
  }

  @Test
  void anInMemoryClusterBecomesDurableAndSurvivesKillsOfAllNodes() throws Exception {
    Cluster.Template memory = SMALL.withHandoverSeconds(90);
    Soak.run(
        new Soak.Plan(
            Seeds.first(),
            Duration.ZERO,
            2,
            2_000,
            List.of(Step.KILL_ALL),
            memory,
            memory.withDataDirectory()),
        LOGS.resolve("durable"));
  }

  @Test
  void aWebSessionSurvivesARestartOfAllNodes() throws Exception {
    try (Cluster cluster = new Cluster(LOGS.resolve("restart"), false)) {
      Restart.run(cluster, SMALL.withDataDirectory(), 500);
    }
  }

  @Test
  void dataSurvivesAPartition() throws Exception {
    String problem = Network.problem();
    assumeTrue(problem.isEmpty(), problem);
    soak("partition", Step.PARTITION);
  }

  /** With few keys, a stale read is likely to hit one that another member has just written. */
  @Test
  void membersWithoutTheManagerStayLinearizable() throws Exception {
    String problem = Network.problem();
    assumeTrue(problem.isEmpty(), problem);
    Cluster.Template members = SMALL.withoutManager().withPeerStore();
    List<Step> steps = List.of(Step.KILL, Step.PARTITION, Step.KILL_ALL, Step.RESTART);
    Soak.run(
        new Soak.Plan(Seeds.first(), Duration.ZERO, 2, 20, steps, members, members),
        LOGS.resolve("members"));
  }

  @Test
  void concurrentPutsAllSucceed() throws Exception {
    try (Cluster cluster = new Cluster(LOGS.resolve("burst"), false)) {
      new Overload(cluster, Cluster.Template.current(256)).burst(30_000);
    }
  }

  @Test
  void listingKeysCausesNoElection() throws Exception {
    int entries = 33_000;
    try (Cluster cluster = new Cluster(LOGS.resolve("keys"), false)) {
      Overload overload = new Overload(cluster, SMALL);
      cluster.fill(entries, Workload.VALUE_BYTES);
      int disturbed = 0;
      for (int i = 0; i < 5; i++) {
        disturbed += overload.electionsDuringKeys(entries) > 0 ? 1 : 0;
      }
      // A busy machine can cause an unrelated election; one that keys() causes would recur.
      assertTrue(disturbed <= 1, disturbed + " of 5 listings coincided with an election");
    }
  }

  @Test
  void rewritingALargeValueLeavesTheHeapFlat() throws Exception {
    try (Cluster cluster = new Cluster(LOGS.resolve("rewrite"), false)) {
      new Overload(cluster, Cluster.Template.current(256)).rewrite(150);
    }
  }
}

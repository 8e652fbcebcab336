package io.gossip.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.NoRetry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The previous release must continue from the data directories and peer stores that this build has
 * written, and this build from those that the previous release leaves.
 */
@Timeout(600)
@NoRetry
class RollbackIT {
  private static final int ENTRIES = 500;

  private static final String SCHEMA = "select version from flyway_schema_history order by 1";
  private static final String BASELINE = "select name || ' ' || at from baseline order by 1";

  /** A member that was forgotten and found again would have a later time. */
  private static final String PEERS = "select name || ' ' || first_seen from peers order by 1";

  @Test
  void aDurableClusterIsRolledBackAndUpgradedAgainUnderLoad() throws Exception {
    Cluster.Template current = Cluster.Template.current(96).withDataDirectory().withPeerStore();
    // A short history makes it delete events, which fills the baseline.
    Cluster.Template previous =
        current
            .withClassPath(Release.classPath(Release.LATEST))
            .with(JsonObject.of("storage", JsonObject.of("historyMaxEvents", 1)));
    try (Cluster cluster = new Cluster(Path.of("target", "soak", "rollback"), false);
        Workload workload = new Workload(cluster, ENTRIES, new SplittableRandom(1))) {
      // A rollback does not change the seeds.
      cluster.keepSeeds();
      long startedAt = System.currentTimeMillis();
      cluster.start(current, Cluster.SIZE);
      cluster.awaitFaultTolerance();
      cluster.fill(ENTRIES, Workload.VALUE_BYTES);
      cluster.nodes().forEach(workload::attach);
      workload.awaitProgress(cluster.nodes());
      awaitStoredMembers(cluster, startedAt);
      Map<String, List<String>> peers = query(cluster, PEERS);
      Map<String, List<String>> schema = query(cluster, SCHEMA);
      assertThat(peers.values()).allSatisfy(rows -> assertThat(rows).hasSize(Cluster.SIZE - 1));
      assertThat(schema.values()).allSatisfy(rows -> assertThat(rows).contains("10"));
      assertThat(query(cluster, BASELINE).values()).allMatch(List::isEmpty);

      // With one node rolled back, the other two serve only if both releases work together.
      cluster.stop(List.of(cluster.awaitFaultTolerance()), current.graceSeconds());
      cluster.start(previous, 1).forEach(workload::attach);
      cluster.stop(cluster.nodes().subList(0, 1), current.graceSeconds());
      workload.awaitProgress(cluster.nodes());

      // No running node is left from which the previous release could copy what it cannot read.
      cluster.kill(cluster.nodes());
      long rolledBackAt = System.currentTimeMillis();
      cluster.start(previous, Cluster.SIZE).forEach(workload::attach);
      cluster.awaitFaultTolerance();
      workload.awaitProgress(cluster.nodes());
      awaitStoredMembers(cluster, rolledBackAt);
      assertThat(query(cluster, SCHEMA)).isEqualTo(schema);
      assertThat(query(cluster, PEERS)).isEqualTo(peers);
      Map<String, List<String>> baseline = query(cluster, BASELINE);
      assertThat(baseline.values()).noneMatch(List::isEmpty);

      long upgradedAt = System.currentTimeMillis();
      for (NodeProcess node : cluster.nodes()) {
        cluster.stop(List.of(node), previous.graceSeconds());
        cluster.start(current, 1).forEach(workload::attach);
        cluster.awaitFaultTolerance();
      }
      workload.awaitProgress(cluster.nodes());
      awaitStoredMembers(cluster, upgradedAt);
      assertThat(query(cluster, PEERS)).isEqualTo(peers);
      assertThat(query(cluster, BASELINE)).isEqualTo(baseline);
      workload.verify();
    }
  }

  /**
   * Waits until each store has events about the other members from a process that has started since
   * the given time. Readiness does not show that, because a peer also runs without its store.
   */
  private static void awaitStoredMembers(Cluster cluster, long since) throws InterruptedException {
    String members =
        "select distinct name from events where not self and run not in"
            + " (select run from events where at < %d)".formatted(since);
    cluster.await(
        "each node to store events about the others",
        () ->
            query(cluster, members).values().stream()
                .allMatch(names -> names.size() == Cluster.SIZE - 1));
  }

  /** The rows of a query with one column, from the peer store of each running node. */
  private static Map<String, List<String>> query(Cluster cluster, String sql) throws IOException {
    Map<String, List<String>> results = new TreeMap<>();
    for (NodeProcess node : cluster.nodes()) {
      String url = "jdbc:sqlite:" + cluster.volumes().peerStore(node.name()).toUri() + "?mode=ro";
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery(sql)) {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
          values.add(rows.getString(1));
        }
        results.put(node.name(), values);
      } catch (SQLException e) {
        throw new IOException("Cannot read the peer store of " + node, e);
      }
    }
    return results;
  }
}

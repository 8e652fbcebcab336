package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.store.Disk.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Opens a stored group without a fence base, which only releases up to 0.8.0 could create. */
class ReleasedGroupTest {
  private static final Path FIXTURE =
      Path.of("src/test/resources/released/group-without-fence-base.txt");
  private static final int ENTRIES = 5;
  private static final long COUNT = 3;
  private static final long LAST_TOKEN = 10;

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final List<SimulatedDisk> disks =
      Stream.generate(() -> new SimulatedDisk(cluster.network)).limit(3).toList();

  @BeforeEach
  void readDisks() throws IOException {
    for (String line : Files.readAllLines(FIXTURE)) {
      if (!line.startsWith("#")) {
        String[] fields = line.split(" ", -1);
        disks
            .get(Integer.parseInt(fields[0]))
            .table(Table.valueOf(fields[1]))
            .put(Long.parseLong(fields[2]), Bytes.wrap(Base64.getDecoder().decode(fields[3])));
      }
    }
  }

  @Test
  void theGroupContinuesWithItsDataAndTokens() {
    List<Node> nodes = disks.stream().map(cluster::startOn).toList();
    cluster.awaitReady(nodes);

    assertStoredData(nodes.getFirst());
    assertThat(group(nodes.getFirst()).fenceBase()).isZero();
    assertThat(token(nodes.getLast(), "l")).isGreaterThan(LAST_TOKEN);
    cluster.assertIntact(ENTRIES);
  }

  @Test
  void aNewNodeReplacesAVoter() {
    List<Node> nodes = disks.stream().map(cluster::startOn).toList();
    Node added = cluster.startOn(new SimulatedDisk(cluster.network));
    cluster.awaitReady(nodes);
    cluster.await(nodes.getFirst().consensus.decommission(SimulatedCluster.HANDOVER_MILLIS));
    cluster.kill(nodes.subList(0, 2));

    assertStoredData(added);
    assertThat(group(added).fenceBase()).isZero();
  }

  @Test
  void aRecoveryKeepsTheDataAndAddsAFenceBase() {
    List<Node> nodes = disks.stream().map(cluster::startOn).toList();
    Node survivor = nodes.getFirst();
    long token = token(survivor, "before");
    long dataId = group(survivor).dataId();
    cluster.kill(nodes.subList(1, 3));
    cluster.network.run(2_000);
    cluster.await(survivor.consensus.recover(10_000));

    assertStoredData(survivor);
    assertThat(group(survivor).dataId()).isEqualTo(dataId);
    assertThat(group(survivor).fenceBase()).isGreaterThan(token);
    assertThat(token(survivor, "after")).isGreaterThan(token);
  }

  private void assertStoredData(Node node) {
    assertThat(cluster.size(node)).isEqualTo(ENTRIES);
    for (int i = 0; i < ENTRIES; i++) {
      assertThat(cluster.ask(node, onKey(Kind.GET, "k" + i)).value())
          .isEqualTo(Bytes.wrap(new byte[i + 1]));
    }
    assertThat(cluster.ask(node, INCREMENT).number()).isEqualTo(COUNT + 1);
  }

  private long token(Node node, String lock) {
    return cluster.await(node.consensus.lock(lock, 15_000)).fence();
  }

  private static Group group(Node node) {
    return Objects.requireNonNull(node.consensus.status().group()).group();
  }
}

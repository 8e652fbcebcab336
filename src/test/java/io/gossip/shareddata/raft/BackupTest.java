package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.INCREMENT;
import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.model.Operation.Kind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Taking and restoring backups in the simulator. */
public class BackupTest {
  private final SimulatedCluster cluster = new SimulatedCluster(1);

  /** A backup with one counter, for tests in other packages. */
  public static Backup sample() {
    SimulatedCluster cluster = new SimulatedCluster(1);
    return cluster.await(cluster.settled(1, 0).get(0).consensus.backup(10_000));
  }

  private static List<Bytes> records(Backup backup) {
    return Stream.generate(backup::next).takeWhile(Objects::nonNull).toList();
  }

  private static Map<String, Long> maps(Backup backup) {
    return Backup.summarize(records(backup).iterator()).maps();
  }

  /** With large values, the replica catches up from a snapshot of the leader. */
  @ParameterizedTest
  @ValueSource(ints = {10, 1 << 20})
  void aLaggingReplicaWaitsForAllAcknowledgedWrites(int valueBytes) {
    List<Node> nodes = cluster.settled(3, 5);
    cluster.network.cut(List.of(nodes.get(2)));
    for (int i = 0; i < 20; i++) {
      cluster.ask(nodes.get(0), put("new" + i, valueBytes));
    }
    CompletableFuture<Backup> backup = nodes.get(2).consensus.backup(30_000);
    cluster.network.run(500);
    assertFalse(backup.isDone());
    cluster.network.heal();
    assertEquals(Map.of("m", 25L), maps(cluster.await(backup)));
  }

  @Test
  void anIsolatedLeaderTakesNoBackup() {
    Node leader = cluster.settled(3, 5).get(0);
    cluster.await(leader.consensus.backup(10_000));
    cluster.network.cut(List.of(leader));
    String message = cluster.failure(leader.consensus.backup(10_000));
    assertEquals(leader.consensus.status().problem(), message);
  }

  @Test
  void writesDuringTheTransferAreNotIncluded() {
    Node node = cluster.settled(1, 300).get(0);
    Backup backup = cluster.await(node.consensus.backup(10_000));
    cluster.ask(node, onKey(Kind.CLEAR, ""));
    assertEquals(Map.of("m", 300L), maps(backup));
  }

  @Test
  void aRestoreReleasesLocksAndRaisesTokensEvenIfTheClockIsBehind() {
    Node old = cluster.settled(1, 5).get(0);
    long fence = cluster.await(old.consensus.lock("held", 1_000)).fence();
    List<Bytes> records = records(cluster.await(old.consensus.backup(10_000)));

    SimulatedCluster restored = new SimulatedCluster(2);
    SimulatedDisk disk = new SimulatedDisk(restored.network);
    Node writer = restored.start(1).get(0);
    disk.attach(writer);
    restored.await(BackupRestore.write(records.iterator(), disk, "restored@1", 0));
    restored.network.kill(writer);

    Node node = restored.network.start("new", disk);
    assertEquals(2, restored.ask(node, INCREMENT).number());
    assertEquals(List.of(), node.consensus.status().taken(1));
    assertTrue(restored.await(node.consensus.lock("held", 1_000)).fence() > fence);
    restored.assertIntact(5);
  }
}

package io.gossip.shareddata.raft;

import static io.gossip.shareddata.raft.SimulatedCluster.onKey;
import static io.gossip.shareddata.raft.SimulatedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.data.AllEntries;
import io.gossip.shareddata.raft.data.Backup;
import io.gossip.shareddata.raft.data.DataStateMachine;
import io.gossip.shareddata.raft.message.RaftCodec;
import io.gossip.shareddata.raft.model.ByteReader;
import io.gossip.shareddata.raft.model.ByteWriter;
import io.gossip.shareddata.raft.model.DataConflict;
import io.gossip.shareddata.raft.model.Later;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.store.Disk.Table;
import io.gossip.shareddata.raft.store.DurableStore;
import io.gossip.shareddata.raft.store.Persistence;
import io.gossip.shareddata.raft.store.RestoredLog;
import io.gossip.shareddata.raft.store.Storage;
import io.gossip.shareddata.raft.store.StoredReplica;
import io.microraft.model.log.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which entries of its log a restarted node applies, and when. */
class RestartedDataTest {
  private static final int ENTRIES = 20;

  private final SimulatedCluster cluster = new SimulatedCluster(1);
  private final SimulatedNodes network = cluster.network;

  private static DataStateMachine state(Node node) {
    return Objects.requireNonNull(node.consensus.status().state());
  }

  private static long entries(Node node) {
    return state(node).look(onKey(Kind.SIZE, "")).number();
  }

  /** An idle leader commits an entry every five seconds, which stores the commit index. */
  private List<Node> idleCluster() {
    List<Node> nodes = cluster.durable(3, ENTRIES);
    network.run(6_000);
    return nodes;
  }

  /** Leaves the log as releases up to 0.6.0 write it. */
  private static void removeCommitIndexes(SimulatedDisk disk) {
    disk.table(Table.LOG)
        .replaceAll(
            (index, row) -> {
              ByteWriter out = new ByteWriter();
              RaftCodec.writeEntry(out, RaftCodec.readEntry(new ByteReader(row)));
              return out.done();
            });
  }

  /** Stores writes on the leader only, and stops all nodes. */
  private void crashWithUncommittedWrites(List<Node> nodes, int count) {
    Node leader = nodes.get(0);
    long stored = leader.disk.table(Table.LOG).lastKey();
    network.cut(List.of(leader));
    for (int i = 0; i < count; i++) {
      Later.ignore(leader.consensus.ask(put("uncommitted" + i, 10), 10_000));
      network.run(20);
    }
    assertThat(
            network.runUntil(1_000, () -> leader.disk.table(Table.LOG).lastKey() >= stored + count))
        .isTrue();
    cluster.kill(nodes);
    network.heal();
  }

  @Test
  void theCommittedEntriesAreAppliedBeforeThereIsAQuorum() {
    List<Node> nodes = idleCluster();
    cluster.kill(nodes);
    for (Node stopped : nodes) {
      Node alone = cluster.startOn(stopped.disk);
      assertThat(entries(alone)).isEqualTo(ENTRIES);
      cluster.kill(List.of(alone));
    }
  }

  @Test
  void anEntryThatIsInTheBuiltDataIsNotAppliedAgain() {
    List<Node> nodes = idleCluster();
    cluster.ask(nodes.get(0), SimulatedCluster.INCREMENT);
    cluster.ask(nodes.get(0), SimulatedCluster.INCREMENT);
    network.run(6_000);
    cluster.kill(nodes);
    List<Node> restarted = nodes.stream().map(node -> cluster.startOn(node.disk)).toList();
    List<DataStateMachine> built = restarted.stream().map(RestartedDataTest::state).toList();

    assertThat(cluster.ask(restarted.get(0), SimulatedCluster.INCREMENT).number()).isEqualTo(3);
    cluster.awaitReady(restarted);
    assertThat(restarted.stream().map(RestartedDataTest::state)).isEqualTo(built);
  }

  @Test
  void anUncommittedEntryIsNeverApplied() {
    List<Node> nodes = idleCluster();
    crashWithUncommittedWrites(nodes, 10);
    Node former = cluster.startOn(nodes.get(0).disk);
    network.run(2_000);
    assertThat(entries(former)).isEqualTo(ENTRIES);
    assertThat(Objects.requireNonNull(former.consensus.status().inventory()).maps())
        .singleElement()
        .satisfies(map -> assertThat(map.entries()).isEqualTo(ENTRIES));
    cluster.kill(List.of(former));

    Node other = cluster.startOn(nodes.get(1).disk);
    cluster.startOn(nodes.get(2).disk);
    cluster.write(other, "later", 1);
    Node returned = cluster.startOn(former.disk);
    DataStateMachine built = state(returned);
    cluster.awaitReady(List.of(returned));
    assertThat(state(returned)).isSameAs(built);
    assertThat(entries(returned)).isEqualTo(ENTRIES + 1);
  }

  @Test
  void aRecoveryAndALocalSnapshotKeepEntriesThatAreNotKnownToBeCommitted() {
    List<Node> nodes = idleCluster();
    crashWithUncommittedWrites(nodes, 3);
    Node survivor = cluster.startOn(nodes.get(0).disk);
    Backup backup = cluster.await(survivor.consensus.localBackup());
    assertThat(
            Backup.summarize(Stream.generate(backup::next).takeWhile(Objects::nonNull).iterator())
                .maps())
        .isEqualTo(Map.of("m", ENTRIES + 3L));
    assertThat(entries(survivor)).isEqualTo(ENTRIES);

    network.run(2_000);
    cluster.await(survivor.consensus.recover(10_000));
    assertThat(cluster.size(survivor)).isEqualTo(ENTRIES + 3);
  }

  @Test
  void aLogWithoutCommitIndexesIsAppliedInSlicesAfterItsCommit() {
    List<Node> nodes = cluster.durable(3, 0);
    for (int i = 0; i < ENTRIES; i++) {
      cluster.ask(nodes.get(0), put("k" + i, 100_000));
    }
    cluster.kill(nodes);
    nodes.forEach(node -> removeCommitIndexes(node.disk));
    List<Node> restarted = nodes.stream().map(node -> cluster.startOn(node.disk)).toList();
    List<TreeSet<Long>> sizes = restarted.stream().map(node -> new TreeSet<Long>()).toList();
    var size = restarted.get(0).consensus.ask(onKey(Kind.SIZE, ""), 10_000);
    network.runUntil(
        5_000,
        () -> {
          for (int i = 0; i < restarted.size(); i++) {
            sizes.get(i).add(entries(restarted.get(i)));
          }
          return false;
        });

    assertThat(cluster.await(size).number()).isEqualTo(ENTRIES);
    assertThat(sizes)
        .allSatisfy(seen -> assertThat(seen).startsWith(0L).endsWith((long) ENTRIES))
        .allSatisfy(seen -> assertThat(seen).hasSizeGreaterThan(5));
  }

  @Test
  void aConflictShowsTheSizeOfALogThatIsNotApplied() {
    List<Node> nodes = cluster.durable(3, ENTRIES);
    cluster.kill(nodes);
    removeCommitIndexes(nodes.get(0).disk);
    Node other = cluster.startAlone(new SimulatedDisk(network), 0, 5_000);
    cluster.write(other, "other", 1);
    Node restarted = cluster.startOn(nodes.get(0).disk);
    network.run(20_000);

    assertThat(entries(restarted)).isLessThan(ENTRIES);
    assertThat(Objects.requireNonNull(other.consensus.status().conflict()).dataSets())
        .extracting(DataConflict.DataSetStatus::size)
        .containsExactlyInAnyOrder(1L, (long) ENTRIES);
  }

  @Test
  void aReplicaGivesUpCommittedEntriesThatARolledBackMajorityHasReplaced() {
    List<Node> nodes = idleCluster();
    List<SimulatedDisk> backups = List.of(nodes.get(1).disk.copy(), nodes.get(2).disk.copy());
    cluster.write(nodes.get(0), "lost", 5);
    cluster.kill(nodes);
    List<Node> rolledBack = backups.stream().map(cluster::startOn).toList();
    cluster.write(rolledBack.get(0), "new", 2);

    Node returned = cluster.startOn(nodes.get(0).disk);
    assertThat(entries(returned)).isGreaterThan(ENTRIES + 2);
    cluster.awaitReady(List.of(returned));
    network.run(1_000);
    assertThat(AllEntries.of(state(returned), "m"))
        .isNotEmpty()
        .isEqualTo(AllEntries.of(state(rolledBack.get(0)), "m"));
  }

  @Test
  void aTruncationLowersTheStoredCommitIndex() {
    List<Node> nodes = idleCluster();
    cluster.kill(nodes);
    SimulatedDisk disk = nodes.get(0).disk.copy();
    disk.attach(network.start("writer"));
    Storage storage = Storage.read(disk);
    RestoredLog log = Objects.requireNonNull(storage.contents().takeReplica()).log();
    DurableStore store =
        new Persistence(log.self().node(), () -> 0, storage, error -> {}).resume(log);
    LogEntry replaced = log.entries().get(log.entries().size() - 3);

    store.committed(log.lastIndex());
    store.truncateLogEntriesFrom(replaced.getIndex());
    store.persistLogEntries(List.of(replaced));
    store.flush();
    network.run(1_000);

    StoredReplica reopened = Objects.requireNonNull(Storage.read(disk).contents().takeReplica());
    assertThat(reopened.log().lastIndex()).isEqualTo(replaced.getIndex());
    assertThat(reopened.data().index()).isLessThan(replaced.getIndex());
  }

  @Test
  void aSoleVoterKeepsItsDataInTheFormThatItsNewSnapshotHas() {
    Node first = cluster.durable(1, ENTRIES).get(0);
    cluster.kill(List.of(first));
    Node restarted = cluster.startOn(first.disk);
    assertThat(Objects.requireNonNull(restarted.consensus.status().copy()).state())
        .isSameAs(state(restarted));

    Node second = cluster.startOn(new SimulatedDisk(network));
    cluster.awaitReady(List.of(restarted, second));
    cluster.await(restarted.consensus.lock("lock", 10_000));
    network.run(1_000);
    assertThat(entries(second)).isEqualTo(ENTRIES);
    assertThat(state(restarted).parts()).isEqualTo(state(second).parts());
  }
}

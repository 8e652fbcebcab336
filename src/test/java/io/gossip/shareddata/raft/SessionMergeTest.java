package io.gossip.shareddata.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.Bytes;
import io.gossip.shareddata.raft.SimulatedNodes.Node;
import io.gossip.shareddata.raft.model.Limits;
import io.gossip.shareddata.raft.model.Operation;
import io.gossip.shareddata.raft.model.Operation.Kind;
import io.gossip.shareddata.raft.model.Outcome;
import io.gossip.shareddata.raft.model.Settings;
import io.gossip.shareddata.sessions.format.SessionChange;
import io.gossip.shareddata.sessions.format.StoredSession;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the leader does with requests for sessions. */
class SessionMergeTest {
  private static final int MAX_DATA_BYTES = 1 << 20;
  private static final Limits LIMITS = new Limits(10_000, MAX_DATA_BYTES, 50_000, 64 << 20);
  private static final Bytes KEY = Bytes.ofText("session");
  private static final Operation GET = Operation.of(Kind.GET, StoredSession.MAP, KEY);

  private final SimulatedCluster cluster =
      new SimulatedCluster(1, new Settings(1, 3, 10_000, Long.MAX_VALUE, LIMITS, false, 0));
  private final List<Node> nodes = cluster.settled(3, 0);
  private final Node leader = nodes.getFirst();

  SessionMergeTest() {
    cluster.ask(leader, create(KEY, true));
    cluster.ask(leader, GET);
    cluster.network.delay = 5;
  }

  private static Operation create(Bytes key, boolean confirmed) {
    Map<String, Bytes> values = Map.of("data", Bytes.wrap(new byte[1_000]));
    StoredSession session = new StoredSession(1, 0, 600_000, confirmed ? 1 : -1, values);
    return Operation.of(Kind.PUT, StoredSession.MAP, key)
        .with(session.encode())
        .withTtl(session.ttlMillis());
  }

  private static CompletableFuture<Outcome> send(Node node, Operation operation) {
    return node.consensus.ask(operation, 10_000);
  }

  private static Operation add(String key, String value) {
    return Operation.mergeSession(
        KEY, new SessionChange(Map.of(), Map.of(key, Bytes.ofText(value)), 2));
  }

  private static Map<String, Bytes> values(Outcome outcome) {
    return StoredSession.decode(outcome.value()).values();
  }

  @Test
  void overlappingChangesTakeOneCallEachAndShareTheirRounds() {
    long start = cluster.network.now();
    List<CompletableFuture<Outcome>> changes =
        IntStream.range(0, 60).mapToObj(i -> send(nodes.get(i % 3), add("k" + i, "v"))).toList();

    assertThat(changes).allMatch(change -> cluster.await(change).equals(Outcome.of(true)));
    assertThat(cluster.network.now() - start).isLessThan(100);
    assertThat(values(cluster.ask(leader, GET))).hasSize(61);
  }

  @Test
  void aConflictReturnsThePreviousEntry() {
    CompletableFuture<Outcome> first = send(leader, add("k", "first"));
    Outcome second = cluster.ask(leader, add("k", "second"));

    assertThat(cluster.await(first).value()).isNull();
    assertThat(values(second)).containsEntry("k", Bytes.ofText("first"));
    assertThat(values(cluster.ask(leader, GET))).containsEntry("k", Bytes.ofText("first"));
  }

  @Test
  void aReadWaitsForAChangeThatTheLeaderHasReceived() {
    CompletableFuture<Outcome> change = send(leader, add("k", "v"));

    assertThat(values(cluster.ask(nodes.get(1), GET))).containsKey("k");
    assertThat(change).isDone();
  }

  @Test
  void aChangeDoesNotUndoAnUncommittedRemoval() {
    for (Kind removal : List.of(Kind.REMOVE, Kind.CLEAR)) {
      cluster.ask(leader, create(KEY, true));
      CompletableFuture<Outcome> removed =
          send(leader, Operation.of(removal, StoredSession.MAP, KEY));

      assertThat(cluster.ask(leader, add("k", "v"))).isEqualTo(Outcome.of(false));
      assertThat(removed).isDone();
      assertThat(cluster.ask(leader, GET).value()).isNull();
    }
  }

  @Test
  void aResultBeyondMaxValueBytesIsLeftToTheCaller() {
    Outcome outcome = cluster.ask(leader, add("k", "x".repeat(9_500)));

    assertThat(outcome.done()).isFalse();
    assertThat(values(outcome)).containsOnlyKeys("data");
  }

  @Test
  void eachLeaderRemovesUnconfirmedSessionsBeyondTheirRoom() {
    for (Node present : List.of(leader, nodes.get(1))) {
      IntStream.range(0, 2_000)
          .mapToObj(i -> send(present, create(Bytes.ofText(present.id + i), false)))
          .toList()
          .forEach(cluster::await);
      cluster.network.run(100);

      assertThat(present.consensus.status().state().bytes())
          .isBetween(MAX_DATA_BYTES / 2 - 2_000L, MAX_DATA_BYTES / 2L);
      assertThat(cluster.ask(present, GET).value()).as("the confirmed session").isNotNull();
      if (present.equals(leader)) {
        cluster.kill(List.of(leader));
      }
    }
  }
}

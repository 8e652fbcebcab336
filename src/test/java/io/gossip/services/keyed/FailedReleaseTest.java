package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.EXCLUSIVE;
import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static io.gossip.services.keyed.ScriptedCluster.keysOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.services.keyed.ScriptedCluster.Application;
import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import io.gossip.services.keyed.ScriptedCluster.Store;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server m releases its keys while its store refuses every save at once. */
class FailedReleaseTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Store store = cluster.new Store(4, 200);
  private final Set<String> releasing = new HashSet<>();
  private final Set<Task> refused = new HashSet<>();
  private boolean storeDown = true;
  private boolean discards;
  private boolean drained;
  private Node a;
  private Node m;

  private List<String> load(boolean exclusive, int count) {
    cluster.application =
        new Application() {
          @Override
          public void release(Node node, Task task, Runnable done) {
            assertThat(releasing.add(task.key())).as("one attempt at a time").isTrue();
            if (storeDown) {
              refused.add(task);
              if (discards) {
                node.member.end(task, false);
              }
              done.run();
            } else {
              store.call(done);
            }
          }

          @Override
          public boolean releaseFails(Task task) {
            releasing.remove(task.key());
            return refused.remove(task);
          }
        };
    Settings settings = exclusive ? EXCLUSIVE : PLAIN;
    a = cluster.start("a", settings);
    cluster.start("b", settings);
    m = cluster.start("m", settings);
    List<String> keys = keysOf("m", count, "a", "b", "m");
    keys.forEach(m::request);
    cluster.run(1_000);
    assertEquals(count, cluster.count("m load"));
    return keys;
  }

  private void drain() {
    m.member.drain(() -> drained = true);
  }

  @ParameterizedTest(name = "exclusive: {0}, outage of {1} ms")
  @CsvSource({"true, 1000", "false, 1000", "true, 9000", "false, 9000"})
  void theNewOwnerLoadsOnlyAfterTheSave(boolean exclusive, long outageMillis) {
    String key = load(exclusive, 1).getFirst();
    drain();
    cluster.run(100);
    Call call = a.request(key);
    cluster.run(outageMillis - 100);
    assertEquals("pending", call.outcome());
    storeDown = false;
    cluster.run(1_000);
    assertEquals(1, cluster.count("m release " + key + " MOVED"));
    assertThat(call.outcome()).isIn("a", "b");
    assertEquals(0, cluster.overlaps);
    assertEquals(1, m.counter("releases"));
    assertEquals(0, m.counter("release_failures"));
    assertThat(drained).isTrue();
  }

  @Test
  void aReleaseThatDiscardsItsInstanceIsNotRepeated() {
    load(true, 1);
    discards = true;
    drain();
    cluster.run(100);
    assertEquals(1, cluster.count("m cannot release"));
    assertThat(drained).isTrue();
  }

  @Test
  void aBacklogIsSavedAlthoughItTakesLongerThanTheTimeout() {
    load(true, 2_000);
    drain();
    cluster.run(1_000);
    assertThat(cluster.count("m cannot release")).isGreaterThanOrEqualTo(2_000);
    storeDown = false;
    cluster.run(120_000);
    assertEquals(2_000, cluster.count("m release"));
    assertThat(drained).isTrue();
  }

  @Test
  void aStoreThatStaysDownEndsTheDrainAfterTheTimeoutWithAWarning() {
    load(true, 100);
    drain();
    cluster.run(9_000);
    assertThat(drained).isFalse();
    cluster.run(1_100);
    assertThat(drained).isTrue();
    assertEquals(100, m.counter("release_failures"));
    assertThat(m.warnings).anyMatch(text -> text.contains("its unsaved changes are lost"));
  }

  @ParameterizedTest(name = "exclusive: {0}")
  @ValueSource(booleans = {true, false})
  void noAttemptFollowsATakeoverDuringAPause(boolean exclusive) {
    String key = load(exclusive, 1).getFirst();
    drain();
    cluster.run(200);
    cluster.pause(m);
    Call call = a.request(key);
    cluster.run(1_000);
    assertThat(call.outcome()).isIn("a", "b");
    storeDown = false;
    cluster.heal(m);
    cluster.run(5_000);
    assertEquals(0, cluster.count("m release"));
    assertThat(drained).isTrue();
  }

  @ParameterizedTest(name = "exclusive: {0}")
  @ValueSource(booleans = {true, false})
  void noAttemptFollowsATakeoverDuringAPartition(boolean exclusive) {
    String key = load(exclusive, 1).getFirst();
    drain();
    cluster.run(200);
    cluster.cutOff(m);
    Call call = a.request(key);
    cluster.run(1_000);
    assertThat(call.outcome()).isIn("a", "b");
    storeDown = false;
    cluster.run(20_000);
    assertEquals(0, cluster.count("m release"));
    assertThat(drained).isTrue();
  }

  /** One PostgreSQL server often holds both the shared data and the application's rows. */
  @Test
  void anOutageOfSharedDataAndTheStoreLosesNothing() {
    load(true, 20);
    cluster.rosterAvailable = false;
    cluster.run(8_000);
    assertEquals(20, cluster.count("m cannot release"));
    cluster.rosterAvailable = true;
    storeDown = false;
    cluster.run(5_000);
    assertEquals(20, cluster.count("m release"));
  }

  @Test
  void aServerThatWasRemovedFromTheRosterDoesNotTryAgain() {
    load(true, 1);
    Roster roster = cluster.roster;
    List<Status> others =
        roster.servers().stream().filter(server -> !server.member().equals("m")).toList();
    cluster.roster = new Roster(roster.token() + 1, roster.token(), others);
    cluster.run(5_000);
    assertEquals(1, cluster.count("m cannot release"));
    assertEquals(1, m.counter("release_failures"));
  }
}

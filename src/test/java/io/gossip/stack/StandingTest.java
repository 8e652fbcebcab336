package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.stack.Setup.Backend;
import io.vertx.core.Future;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the application sees of a node that is seeking or cut off, with the default options. */
@LongSimulation
class StandingTest {
  private final Cluster cluster =
      new Cluster(Setup.ofDefaults(Backend.MEMORY, 3, false), Platform.PLAIN, new Random(1));
  private final Accidents accidents = new Accidents(cluster);

  private void startThree(boolean servers) {
    Stream.generate(() -> cluster.add(servers)).limit(3).toList().forEach(cluster::start);
    cluster.time.run(20_000);
  }

  private AppProcess startBehindACut(boolean server, long millis) {
    startThree(true);
    Machine added = cluster.add(server);
    new StartAccidents(accidents).lateNetwork(added, millis);
    cluster.time.run(6_000);
    return added.process;
  }

  private static Future<Void> write(AppProcess process) {
    return process.node.map("early").compose(map -> map.put("key", "value"));
  }

  @Test
  void aWriteWaitsForTheNetworkAndReachesTheCluster() {
    Future<Void> write = write(startBehindACut(true, 25_000));
    cluster.time.run(22_000);
    assertTrue(write.succeeded());
    ClusterLayer first = cluster.running().get(0).node;
    assertEquals("value", cluster.await(1_000, first.map("early").compose(map -> map.get("key"))));
  }

  @Test
  void afterThirtySecondsANodeGoesOnAlone() {
    AppProcess process = startBehindACut(true, Accidents.FOR_GOOD);
    Future<Void> write = write(process);
    cluster.time.run(23_900);
    assertFalse(write.isComplete());
    assertFalse(process.ready());
    assertThat(cluster.await(50, process.health()).findings())
        .anyMatch(each -> each.code().equals("not-joined") && each.line().contains("no response"));
    cluster.time.run(2_000);
    assertTrue(write.succeeded());
    assertTrue(process.ready());
  }

  @Test
  void aKeyedRequestOutlastsTheSearchAndThenNamesTheSeed() {
    AppProcess process = startBehindACut(false, Accidents.FOR_GOOD);
    cluster.carts.stopSending();
    cluster.carts.sendBatch(process);
    cluster.time.run(30_000);
    assertThat(cluster.calls.ended)
        .filteredOn(call -> call.caller.equals(process) && call.kind == Calls.Kind.KEYED)
        .isNotEmpty()
        .allSatisfy(
            call -> {
              assertThat(call.end - call.start).isGreaterThanOrEqualTo(24_000);
              assertThat(call.failure).contains("trying to join through seed cluster");
            });
  }

  @Test
  void aServerThatIsSeekingStopsWithoutWaiting() {
    AppProcess process = startBehindACut(true, Accidents.FOR_GOOD);
    cluster.carts.sendBatch(process);
    cluster.beginClose(process.machine);
    assertTrue(cluster.await(3_000, () -> !process.up()));
  }

  @Test
  void onlyTheMajorityCreatesTheFirstGroup() {
    cluster.writers.stop();
    startThree(false);
    accidents.cut(cluster.machines.subList(0, 1), Accidents.FOR_GOOD);
    cluster.time.run(19_000);
    Future<Void> inMinority = write(cluster.running().get(0));
    Future<Void> inMajority = write(cluster.running().get(1));
    cluster.time.run(10_500);
    assertTrue(inMajority.succeeded());
    assertThat(inMinority.cause()).hasMessageContaining("2 of 3 members do not respond");
  }
}

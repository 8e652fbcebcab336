package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.bus.SharedDataConflict;
import io.gossip.bus.internal.KeyedJson;
import io.gossip.services.ServiceHost;
import io.gossip.services.keyed.Roster;
import io.gossip.services.keyed.StoredRoster;
import io.gossip.shareddata.raft.model.Group;
import io.gossip.stack.Setup.Backend;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Lock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@LongSimulation
class ScenarioTest {
  @ParameterizedTest
  @EnumSource
  void aFixedFaultStaysFixed(Scenario scenario) {
    for (long seed = 0; seed < 3; seed++) {
      assertEquals(
          List.of(),
          scenario.play(seed).journal.failures(),
          "seed " + seed + " of the scenario for " + scenario.rule);
    }
  }

  /** The excuse for a key with two instances would also cover one that outlives the meeting. */
  @ParameterizedTest
  @ValueSource(longs = {0, 1_000})
  void aServerThatStartedAloneCostsNoUpdateAfterItHasMetItsCluster(long lateMillis) {
    Setup setup = Setup.ofDefaults(Backend.NONE, 3, true).withCarts(false, true).late(lateMillis);
    for (long seed = 0; seed < 20; seed++) {
      AtomicLong resumedAt = new AtomicLong();
      Consumer<Accidents> script =
          accidents -> {
            new StartAccidents(accidents).startWhileTheOnlySeedIsPaused(35_000);
            resumedAt.set(accidents.cluster().time.now());
          };
      Journal journal = StackRun.of(seed, setup, Platform.PLAIN, script).play().journal;

      assertEquals(List.of(), journal.failures());
      assertThat(journal.lastLostUpdateAt).isLessThan(resumedAt.get() + Sides.REUNION_MILLIS);
    }
  }

  /** It depends on the seed which of them joins the cluster, and which runs the singleton. */
  @Test
  void newServersThatGaveUpOnTheirSeedsStopTheSingletonWhenOneOfThemJoins() {
    Setup setup = Setup.ofDefaults(Backend.NONE, 4, false);
    Consumer<Accidents> script =
        accidents -> {
          Cluster cluster = accidents.cluster();
          List<Machine> added = List.of(cluster.add(true), cluster.add(true), cluster.add(true));
          new StartAccidents(accidents).lateNetwork(added, 37_000);
          cluster.time.run(45_000);
        };
    for (long seed = 0; seed < 20; seed++) {
      Journal journal = StackRun.of(seed, setup, Platform.PLAIN, script).play().journal;
      assertEquals(List.of(), journal.failures(), "seed " + seed);
    }
  }

  /** With {@code expectNodes} 1, any node may create a group. Changes arrive up to 1 s late. */
  private static Cluster startWithDefaultOptions(Backend backend, int servers, long seed) {
    Setup setup =
        new Setup(
            backend,
            Setup.Entry.MANAGER,
            servers,
            0,
            3,
            false,
            false,
            true,
            false,
            1_000,
            true,
            false,
            Setup.DEFAULT_IDLE_MILLIS,
            Setup.DEFAULT_MAX_ACTIVE_KEYS);
    Cluster cluster = new Cluster(setup, Platform.PLAIN, new Random(seed));
    for (int i = 0; i < servers; i++) {
      cluster.add(true);
    }
    cluster.machines.forEach(cluster::start);
    return cluster;
  }

  /** Each node calls as soon as it has joined, when it knows the others only as members. */
  @ParameterizedTest
  @EnumSource(names = {"MEMORY", "DISK"})
  void nodesThatStartTogetherCreateOneGroup(Backend backend) {
    List<Long> failed = new ArrayList<>();
    for (long seed = 0; seed < 10; seed++) {
      Cluster cluster = startWithDefaultOptions(backend, 3, seed);
      Set<Group> groups = new HashSet<>();
      cluster.every(
          1,
          () ->
              cluster.running().stream()
                  .flatMap(process -> Stream.ofNullable(process.node.raft.inUse()))
                  .flatMap(consensus -> Stream.ofNullable(consensus.status().group()))
                  .forEach(view -> groups.add(view.group())));
      List<AppProcess> joining = new ArrayList<>(cluster.running());
      while (!joining.isEmpty()) {
        assertTrue(
            cluster.await(5_000, () -> joining.stream().anyMatch(each -> each.node.member())));
        for (AppProcess joined : joining.stream().filter(each -> each.node.member()).toList()) {
          joining.remove(joined);
          joined.node.map("early").compose(AsyncMap::size);
        }
      }
      cluster.time.run(3_000);
      if (groups.size() != 1) {
        failed.add(seed);
      }
    }
    assertThat(failed).as("seeds without exactly one group").isEmpty();
  }

  @Test
  void aRosterNamesTheGroupFromWhichItWasRead() {
    Cluster cluster = startWithDefaultOptions(Backend.DISK, 2, 0);
    cluster.time.run(10_000);
    new Accidents(cluster).addForeignNodes(1);
    cluster.time.run(9_000);

    List<Long> groups =
        cluster.running().stream().map(each -> cluster.await(1_000, roster(each)).group()).toList();
    assertThat(groups.get(0)).isEqualTo(groups.get(1)).isNotEqualTo(groups.get(2));
  }

  private static Future<Roster> roster(AppProcess process) {
    ServiceHost host = process.services.host(process.loop(), process.log());
    return Future.future(
        done ->
            new StoredRoster(
                    host,
                    KeyedJson.JSON,
                    "carts",
                    done::complete,
                    late -> done.fail(late.message()))
                .read());
  }

  /** A conflict needs an operator, so this is not a {@link Scenario}. */
  @Test
  void aVoterWhoseNameRunsAgainWithOtherDataIsOnOneSideOfTheConflict() {
    Cluster cluster = startWithDefaultOptions(Backend.DISK, 3, 0);
    Accidents accidents = new Accidents(cluster);
    List<Machine> machines = cluster.machines;
    cluster.time.run(20_000);

    accidents.cut(machines.subList(0, 1), 55_000);
    accidents.restart(machines.get(0), true, 0, accidents::emptyDirectory);
    cluster.time.run(85_000);

    List<String> names = cluster.running().stream().map(AppProcess::name).toList();
    for (AppProcess process : cluster.running()) {
      JsonObject stats = cluster.await(1_000, process.stats());
      assertThat(SharedDataConflict.ofJson(stats.getJsonObject(SharedDataConflict.FIELD)).data())
          .map(side -> Set.copyOf(side.nodes()))
          .containsExactlyInAnyOrder(Set.of(names.get(0)), Set.of(names.get(1), names.get(2)));
    }
  }

  /** Without UDP, a member rejoins 2 s before it lists the other as alive, and refutes nothing. */
  @Test
  void aSecondSingletonEndsAfterARejoinThroughAFailedMember() {
    assertEquals(List.of(), StackRun.of(94_241).play().journal.failures());
  }

  /** The server starts during a cut, and the repair takes its last key just after a failed save. */
  @Test
  void aServerWithoutFurtherCallsMayReportItsLastFailures() {
    assertEquals(List.of(), StackRun.of(860_373).play().journal.failures());
  }

  /** Two clients are cut off just after the disk of the only voter has been repaired. */
  @Test
  void aQuorumLossEndsAlthoughItsReportersCannotWithdrawIt() {
    assertEquals(List.of(), StackRun.of(860_762).play().journal.failures());
  }

  /** With one voter paused and another stalling, the leader's writes succeed but its reads wait. */
  @Test
  void aLeaderWhoseOtherVotersStallMayReportALostQuorum() {
    assertEquals(List.of(), StackRun.withoutManager(961_193).play().journal.failures());
  }

  /** The name then lists only the new node, which cannot know of the stopped one. */
  @Test
  void aLateLookupExcusesASecondGroupIfTheOnlyDataIsStopped() {
    Cluster cluster = startWithDefaultOptions(Backend.DISK, 1, 0);
    cluster.time.run(20_000);
    cluster.kill(cluster.machines.get(0));
    new StartAccidents(new Accidents(cluster)).lateDns(cluster.add(true), 1_000);
    cluster.time.run(9_000);
    assertThat(cluster.groups.separate()).isFalse();
    cluster.time.run(6_000);
    assertThat(cluster.groups.separate()).isTrue();
  }

  /**
   * Scales three nodes down to one, which closes as two start of which it hears up to 1 s late.
   *
   * @param late whether they start only once it has drained, too late for a handover
   */
  private static Cluster replaceLastNodeWithTwo(long seed, boolean late) {
    Cluster cluster =
        new Cluster(Setup.of(Backend.MEMORY, 5).asPods(1_000), Platform.PLAIN, new Random(seed));
    Accidents accidents = new Accidents(cluster);
    Stream.generate(() -> cluster.add(true)).limit(3).toList().forEach(cluster::start);
    cluster.time.run(20_000);
    List.copyOf(cluster.machines.subList(1, 3)).forEach(accidents::retire);
    cluster.time.run(20_000);

    Machine last = cluster.machines.get(0);
    if (late) {
      cluster.beginClose(last);
      assertTrue(cluster.await(60_000, () -> last.process.busClosed));
    }
    cluster.start(cluster.add(true));
    cluster.start(cluster.add(true));
    accidents.retire(last);
    cluster.time.run(60_000);
    return cluster;
  }

  @Test
  void fewerReplacementsThanExpectNodesInheritTheDataOfANodeThatCloses() {
    Cluster cluster = replaceLastNodeWithTwo(0, false);

    assertThat(cluster.running()).hasSize(2).allMatch(cluster.writers::wasServed);
  }

  @Test
  void fewerReplacementsThanExpectNodesReportItAndRecoverWithOneMore() {
    Cluster cluster = replaceLastNodeWithTwo(0, true);

    assertThat(cluster.running())
        .hasSize(2)
        .noneMatch(cluster.writers::wasServed)
        .allSatisfy(
            process ->
                assertThat(cluster.await(1_000, process.health()).findings())
                    .anyMatch(finding -> finding.line().contains("expectNodes")));

    cluster.start(cluster.add(true));
    cluster.time.run(30_000);

    assertThat(cluster.running()).hasSize(3).allMatch(cluster.writers::wasServed);
  }

  /** On slow disks, it may be the only write that succeeds, and health rightly counts it. */
  @Test
  void aWriteThatFillsTheMapsCountsAsServed() {
    Cluster cluster = startWithDefaultOptions(Backend.MEMORY, 1, 0);
    cluster.writers.stop();
    cluster.time.run(20_000);
    Machine only = cluster.machines.get(0);
    assertThat(cluster.writers.wasServed(only.process)).isFalse();

    new DataAccidents(new Accidents(cluster)).fillMaps(only, 5_000);

    assertTrue(cluster.await(5_000, () -> cluster.writers.wasServed(only.process)));
  }

  /** Lock calls fit into datagrams, and a node without a replica misses no heartbeat. */
  @Test
  void largeWritesBehindABlockedTcpPortShowInHealthBeforeTheyTimeOut() {
    Cluster cluster = startWithDefaultOptions(Backend.DISK, 1, 0);
    Machine client = cluster.add(false);
    cluster.start(client);
    cluster.time.run(20_000);
    AppProcess caller = client.process;
    cluster.every(
        1_000, () -> caller.node.agreement.lock("report", 10_000).onSuccess(Lock::release));
    new Accidents(cluster).blockTcpPort(cluster.machines.get(0), 30_000);
    cluster.time.run(10_000);

    cluster.writers.largeValues = true;
    assertTrue(cluster.await(10_000, () -> cluster.writers.waited(caller) > 7_000));

    assertThat(cluster.await(1_000, caller.health()).findings())
        .anyMatch(finding -> finding.code().equals("calls"));
  }
}

package io.gossip.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.bus.internal.SharedDataEvent;
import io.gossip.stack.Setup.Backend;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An excuse covers only the time and the members that its accident affects. */
@LongSimulation
class ExcusesTest {
  @Test
  void aForeignGroupExcusesOnlyComparisonsWithItsNodesUntilItIsGone() {
    play(
        Setup.of(Backend.DISK, 3),
        (accidents, cluster) -> {
          Groups groups = cluster.groups;
          Groups.Source before = groups.source(process(cluster, 0));
          accidents.addForeignNodes(1);
          cluster.time.run(60_000);
          AppProcess foreign = process(cluster, 3);
          assertTrue(groups.apart(process(cluster, 0), foreign));
          assertTrue(groups.unrelated(before, groups.source(foreign)));
          assertFalse(groups.apart(process(cluster, 0), process(cluster, 1)));
          assertFalse(groups.unrelated(before, groups.source(process(cluster, 1))));

          cluster.close(foreign.machine);
          accidents.loseHost(foreign.machine);
          cluster.time.run(Copies.SETTLE_MILLIS + 5_000);
          assertFalse(groups.diverged());
        });
  }

  @Test
  void tokensMustExceedThoseOfBothGroupsAfterAMerge() {
    play(
        Setup.of(Backend.MEMORY, 3),
        (accidents, cluster) -> {
          Groups groups = cluster.groups;
          accidents.addForeignNodes(1);
          cluster.time.run(9_900);
          Groups.Source foreign = groups.source(process(cluster, 3));
          assertTrue(groups.unrelated(foreign, groups.source(process(cluster, 0))));
          cluster.time.run(35_000);
          assertFalse(groups.unrelated(foreign, groups.source(process(cluster, 0))));
        });
  }

  @Test
  void aRollbackExcusesNoWriteAfterTheClusterHasSettled() {
    play(
        Setup.of(Backend.DISK, 3),
        (accidents, cluster) -> {
          accidents.takeSnapshots();
          cluster.time.run(5_000);
          accidents.restart(
              cluster.machines.get(0), true, 0, old -> accidents.rollBack(old, false));
          assertTrue(cluster.groups.rolledBack());
          cluster.time.run(30_000);
          List<Copies.Write> writes = cluster.copies.writes;
          assertNull(writes.get(writes.size() - 1).excuse);
        });
  }

  @ParameterizedTest
  @CsvSource({"45000, 10, true", "45000, 11000, false", "15000, 10, false"})
  void aNewMemberIsExcusedOnlyJustAfterALongCut(long cutMillis, long gapMillis, boolean excused) {
    play(
        Setup.of(Backend.NONE, 3).withCarts(false, true),
        (accidents, cluster) -> {
          accidents.cut(cluster.machines.subList(2, 3), cutMillis);
          cluster.time.run(cutMillis + gapMillis);
          cluster.start(cluster.add(true));
          cluster.time.run(1_000);
          assertEquals(
              excused, cluster.reach.unprotected(process(cluster, 3), 0, cluster.time.now()));
        });
  }

  @Test
  void twoCutsExcuseOnlyTheMembersThatWereCutOff() {
    play(
        Setup.of(Backend.NONE, 5).withCarts(false, true),
        (accidents, cluster) -> {
          long start = cluster.time.now();
          for (Machine machine : cluster.machines.subList(0, 2)) {
            accidents.cut(List.of(machine), 10_000);
            cluster.time.run(6_000);
          }
          cluster.time.run(10_000);
          assertEquals(cluster.running().subList(0, 2), unprotectedSince(cluster, start));
          assertEquals(List.of(), unprotectedSince(cluster, start + 17_000));
        });
  }

  @ParameterizedTest
  @CsvSource({"2, true", "3, false"})
  void aMemberThatStartsDuringACutDoesNotMakeItsSideTheMajority(int servers, boolean excused) {
    play(
        Setup.of(Backend.NONE, servers).withCarts(false, true),
        (accidents, cluster) -> {
          long start = cluster.time.now();
          accidents.cut(cluster.machines.stream().limit(1).toList(), 20_000);
          cluster.start(cluster.add(true));
          cluster.time.run(19_000);
          assertEquals(excused, unprotectedSince(cluster, start).contains(process(cluster, 1)));
        });
  }

  @Test
  void aLongCutDoesNotCutOffTheMajority() {
    play(
        Setup.of(Backend.NONE, 3).withCarts(false, true),
        (accidents, cluster) -> {
          Sides sides = new Sides(cluster);
          long start = cluster.time.now();
          AppProcess stray = process(cluster, 0);
          AppProcess healthy = process(cluster, 1);
          accidents.cut(List.of(stray.machine), 60_000);
          cluster.time.run(60_000);
          assertTrue(sides.cutOff(stray, start, stray.now()));
          assertFalse(sides.cutOff(healthy, start, healthy.now()));
          assertTrue(sides.apartSince(healthy, stray, start + 1_000));
          assertFalse(sides.apartSince(healthy, stray, start - 1_000));
          cluster.time.run(11_000);
          assertFalse(sides.apartSince(healthy, stray, start + 1_000));
        });
  }

  @Test
  void aOneWayLinkExcusesOnlyItsEnds() {
    play(
        Setup.of(Backend.NONE, 5).withCarts(false, true),
        (accidents, cluster) -> {
          long start = cluster.time.now();
          accidents.breakLink(
              cluster.machines.get(0), cluster.machines.get(1), false, false, 45_000);
          cluster.time.run(45_000);
          assertEquals(cluster.running().subList(0, 2), unprotectedSince(cluster, start));
        });
  }

  @Test
  void aStartWithoutTheSeedIsExcusedUntilTheNextAttemptToJoin() {
    play(
        new Setup(
            Backend.NONE,
            Setup.Entry.MANAGER,
            2,
            0,
            3,
            false,
            false,
            true,
            true,
            0,
            false,
            true,
            3_000,
            Setup.DEFAULT_MAX_ACTIVE_KEYS),
        (accidents, cluster) -> {
          Machine seed = cluster.machines.get(0);
          cluster.close(seed);
          cluster.start(cluster.add(true));
          cluster.time.run(40_000);
          long returned = cluster.time.now();
          cluster.start(seed);
          cluster.time.run(30_000);
          assertEquals(cluster.running(), unprotectedSince(cluster, returned + 1_000));
          assertEquals(List.of(), unprotectedSince(cluster, returned + 2_000));
        });
  }

  @ParameterizedTest
  @CsvSource({"2000, false", "25000, false", "35000, true"})
  void aStartBehindACutExcusesTheOthersOnlyAfterItsWait(long millis, boolean excused) {
    play(
        Setup.of(Backend.MEMORY, 3).withCarts(false, true),
        (accidents, cluster) -> {
          Machine added = cluster.add(true);
          long start = cluster.time.now();
          accidents.cut(List.of(added), millis);
          cluster.start(added);
          cluster.time.run(millis + 30_000);
          assertEquals(excused, unprotectedSince(cluster, start).contains(process(cluster, 0)));
          assertEquals(List.of(), unprotectedSince(cluster, start + millis + 2_000));
        });
  }

  /** In these setups, {@code expectNodes} is 1 with the manager, and 3 without it. */
  @ParameterizedTest
  @CsvSource({"MANAGER, 28000, false", "MANAGER, 29900, true", "START, 29900, false"})
  void aCutThatEndsAfterTheLastAttemptToJoinExcusesAReportedSecondGroup(
      Setup.Entry entry, long millis, boolean excused) {
    play(
        Setup.ofDefaults(Backend.MEMORY, 3, true).through(entry),
        (accidents, cluster) -> {
          new StartAccidents(accidents).lateNetwork(cluster.add(true), millis);
          cluster.time.run(35_000);
          assertEquals(excused, cluster.groups.separate());
          for (AppProcess process : cluster.running()) {
            assertEquals(
                excused ? List.of(SharedDataEvent.DISCARDED) : List.of(),
                process.dataEvents.stream().map(SharedDataEvent::type).toList());
          }
        });
  }

  @ParameterizedTest
  @CsvSource({"25000, false", "35000, true"})
  void aPausedSeedExcusesTheOthersOnlyAfterTheWaitOfANewMember(long millis, boolean excused) {
    play(
        Setup.ofDefaults(Backend.NONE, 3, true).withCarts(false, true),
        (accidents, cluster) -> {
          long start = cluster.time.now();
          new StartAccidents(accidents).startWhileTheOnlySeedIsPaused(millis);
          cluster.time.run(30_000);
          AppProcess healthy = process(cluster, 1);
          assertFalse(cluster.reach.unprotected(healthy, start, start + 29_000));
          assertEquals(excused, unprotectedSince(cluster, start).contains(healthy));
          assertEquals(List.of(), unprotectedSince(cluster, start + millis + 2_000));
        });
  }

  private static List<AppProcess> unprotectedSince(Cluster cluster, long since) {
    return cluster.running().stream()
        .filter(each -> cluster.reach.unprotected(each, since, each.now()))
        .toList();
  }

  private static AppProcess process(Cluster cluster, int machine) {
    return cluster.machines.get(machine).process;
  }

  /** A run reports a failed assertion of its script as a violation. */
  private static void play(Setup setup, BiConsumer<Accidents, Cluster> script) {
    StackRun run =
        StackRun.of(
            0, setup, Platform.PLAIN, accidents -> script.accept(accidents, accidents.cluster()));
    assertEquals(List.of(), run.play().journal.failures());
  }
}

package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.gossip.stack.Setup.Backend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What every member tells its operator after a return, with the default options. */
@LongSimulation
class HealthAfterReturnTest {
  private static final int SEEDS = 4;

  /** A member learns of a repair from the first packet, which takes up to a probe interval. */
  private static final long CONTACT_MILLIS = 1_500;

  private Cluster cluster;

  private Accidents start(Backend backend, int members, long seed) {
    cluster =
        new Cluster(Setup.ofDefaults(backend, members, false), Platform.PLAIN, new Random(seed));
    Stream.generate(() -> cluster.add(true)).limit(members).toList().forEach(cluster::start);
    cluster.time.run(20_000);
    return new Accidents(cluster);
  }

  /** The findings that any of these members shows at any time of the next milliseconds. */
  private Set<Finding> watch(List<Machine> observers, long millis) {
    Set<Finding> seen = new HashSet<>();
    for (long waited = 0; waited < millis; waited += 100) {
      observers.forEach(
          each -> each.process.health().map(Health::findings).onSuccess(seen::addAll));
      cluster.time.run(100);
    }
    return seen;
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, cut off, 5, 1",
    "NONE, paused, 5, 1",
    "NONE, cut off, 5, 2",
    "MEMORY, cut off, 3, 1",
    "MEMORY, paused, 3, 1",
    "DISK, cut off, 5, 1",
    "DISK, cut off, 5, 2"
  })
  void healthNamesTheAbsenceAndIsOkWithinFiveSeconds(
      Backend backend, String fault, int members, int absent) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Accidents accidents = start(backend, members, seed);
      List<Machine> apart = cluster.machines.subList(seed % members, seed % members + absent);
      List<Machine> others =
          cluster.machines.stream().filter(each -> !apart.contains(each)).toList();
      List<String> names = apart.stream().map(each -> each.process.name()).toList();
      if (fault.equals("paused")) {
        accidents.pause(apart.get(0), 15_000);
      } else {
        accidents.cut(apart, 15_000);
      }
      cluster.time.run(15_000);

      // Two absent members can be two of the three voters.
      assertThat(watch(others, CONTACT_MILLIS))
          .noneMatch(each -> absent == 1 && each.code().equals("quorum"));
      assertThat(watch(cluster.machines, 5_000 - CONTACT_MILLIS))
          .as("seed %d", seed)
          .allMatch(each -> names.containsAll(each.members()))
          .anyMatch(
              each ->
                  each.title()
                      .matches(
                          absent > 1
                              ? absent + " members are catching up"
                              : ".* was " + fault + " for 1\\d s and is catching up"));
      assertThat(watch(cluster.machines, 15_000)).as("seed %d", seed).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, cut off, 1, 6000",
    "NONE, cut off, 1, 15000",
    "NONE, paused, 1, 15000",
    "MEMORY, cut off, 1, 15000",
    "MEMORY, cut off, 2, 15000",
    "MEMORY, paused, 1, 15000"
  })
  void healthIsNotOkBetweenAProblemAndItsCatchUp(
      Backend backend, String fault, int absent, long millis) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Accidents accidents = start(backend, 5, seed);
      List<Machine> apart = cluster.machines.subList(seed, seed + absent);
      if (fault.equals("paused")) {
        accidents.pause(apart.get(0), millis);
      } else {
        accidents.cut(apart, millis);
      }
      cluster.time.run(millis);

      for (List<Health> results : sampleEachMember(5_000)) {
        // A member that is cut off briefly may show no problem before its catch-up.
        assertThat(
                results.stream()
                    .dropWhile(health -> health.status() == Severity.OK)
                    .dropWhile(health -> health.status() != Severity.OK))
            .as("seed %d", seed)
            .isNotEmpty()
            .flatMap(Health::findings)
            .noneMatch(each -> each.code().equals("catching-up"));
      }
    }
  }

  private Collection<List<Health>> sampleEachMember(long millis) {
    Map<Machine, List<Health>> results = new LinkedHashMap<>();
    cluster.machines.forEach(each -> results.put(each, new ArrayList<>()));
    for (long waited = 0; waited < millis; waited += 10) {
      results.forEach((machine, seen) -> machine.process.health().onSuccess(seen::add));
      cluster.time.run(10);
    }
    return results.values();
  }

  @Test
  void aMemberWhosePartnersWerePausedWasNotCutOff() {
    Accidents accidents = start(Backend.MEMORY, 3, 1);
    List<Machine> healthy = cluster.machines.subList(0, 1);
    cluster.machines.subList(1, 3).forEach(each -> accidents.pause(each, 20_000));

    assertThat(watch(healthy, 20_000))
        .anyMatch(
            each -> each.code().equals("quorum") && each.advice().contains("check another member"));
    assertThat(watch(cluster.machines, 15_000))
        .filteredOn(each -> each.code().equals("catching-up"))
        .isNotEmpty()
        .noneMatch(each -> each.members().contains(healthy.get(0).process.name()));
  }

  @ParameterizedTest
  @CsvSource({"paused, 700", "paused, 1500", "cut off, 700", "cut off, 1500"})
  void aMemberThatMissesTheEndOfACatchUpStopsReportingIt(String fault, long gapMillis) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Accidents accidents = start(Backend.NONE, 5, seed);
      Machine first = cluster.machines.get(0);
      List<Machine> second = cluster.machines.subList(1, 2);
      accidents.pause(first, 6_000);
      cluster.time.run(6_000 + gapMillis);
      if (fault.equals("paused")) {
        accidents.pause(second.get(0), 14_000);
      } else {
        accidents.cut(second, 14_000);
      }
      cluster.time.run(11_000);

      assertThat(watch(second, 10_000))
          .as("seed %d", seed)
          .filteredOn(each -> each.code().equals("catching-up"))
          .isNotEmpty()
          .noneMatch(each -> each.members().contains(first.process.name()));
    }
  }

  @Test
  void aMemberWasCutOffIfOnePartnerWasUnreachableAndTheOtherPaused() {
    Accidents accidents = start(Backend.MEMORY, 3, 1);
    new FalseFindingOracle(cluster);
    cluster.time.run(30_000);
    accidents.cut(cluster.machines.subList(2, 3), 18_000);
    cluster.time.run(12_000);
    accidents.pause(cluster.machines.get(1), 30_000);

    Machine isolated = cluster.machines.get(0);
    assertThat(watch(List.of(isolated), 15_000))
        .anyMatch(each -> each.line().contains(isolated.process.name() + " was cut off"));
    assertThat(cluster.journal.failures()).isEmpty();
  }

  @Test
  void aMemberThatWasSeekingSaysSo() {
    Accidents accidents = start(Backend.DISK, 3, 1);
    List<Machine> others = List.copyOf(cluster.machines);
    new StartAccidents(accidents).lateNetwork(cluster.add(true), 25_000);

    assertThat(watch(others, 40_000))
        .anyMatch(each -> each.severity() == Severity.NOTICE)
        .noneMatch(each -> each.severity() == Severity.WARNING)
        .allSatisfy(each -> assertThat(each.advice()).contains("check the seeds"))
        .allSatisfy(each -> assertThat(each.text()).doesNotContain("taken over"))
        .map(Finding::title)
        .isNotEmpty()
        .allMatch(title -> title.matches(".* waited for its seeds for 2\\d s and is catching up"));
  }

  @Test
  void aLastingOneWayFaultIsReportedWithItsMember() {
    Accidents accidents = start(Backend.MEMORY, 3, 1);
    Machine deaf = cluster.machines.get(0);
    accidents.deafen(deaf, Accidents.FOR_GOOD);
    cluster.time.run(10_000);

    for (int second = 0; second < 90; second++) {
      assertThat(watch(cluster.machines.subList(1, 3), 1_000))
          .anyMatch(each -> each.members().equals(List.of(deaf.process.name())))
          .noneMatch(each -> each.code().equals("quorum"));
    }
  }

  @Test
  void aFaultThatBeganDuringAnAbsenceIsReportedAfterTheCatchUp() {
    Accidents accidents = start(Backend.DATABASE, 3, 1);
    List<Machine> apart = cluster.machines.subList(0, 1);
    accidents.cut(apart, 15_000);
    accidents.stopDatabase(Accidents.FOR_GOOD);
    cluster.time.run(15_000);

    for (int step = 0; step < 120; step++) {
      assertThat(watch(apart, 100)).anyMatch(each -> each.severity() == Severity.CRITICAL);
    }
    assertThat(watch(apart, 100))
        .anyMatch(each -> each.code().equals("calls") && each.members().size() == 3);
  }
}

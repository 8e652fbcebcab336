package io.gossip.stack;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.LongSimulation;
import io.gossip.bus.internal.SingletonMarker;
import io.gossip.services.singleton.Marker;
import io.gossip.services.singleton.OverlapEvidence.Overlap;
import io.gossip.stack.Setup.Backend;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the overlap that each member learns of with the true one. */
@LongSimulation
class SingletonOverlapTest {
  private static final int SEEDS = 2;
  private static final long SAMPLE_MILLIS = 10;

  enum Event {
    CUT,
    CUT_OF_ANOTHER,
    PAUSE,
    CRASH,
    STOP
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, CUT, true",
    "NONE, CUT_OF_ANOTHER, true",
    "NONE, PAUSE, true",
    "NONE, CRASH, false",
    "NONE, STOP, false",
    "MEMORY, CUT, false",
    "MEMORY, PAUSE, true",
    "MEMORY, CRASH, false",
    "MEMORY, STOP, false"
  })
  void everyMemberLearnsOfATrueOverlapOnly(Backend backend, Event event, boolean overlaps) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Cluster cluster =
          new Cluster(Setup.ofDefaults(backend, 5, false), Platform.PLAIN, new Random(seed));
      long actual = play(cluster, event);
      assertThat(actual > 0).as("seed %d", seed).isEqualTo(overlaps);
      for (AppProcess process : cluster.running()) {
        // The samples omit the time in which an instance stops.
        assertThat(known(process))
            .as("seed %d, %s", seed, process)
            .hasSize(overlaps ? 1 : 0)
            .allSatisfy(millis -> assertThat(millis).isBetween(actual - 1_000, actual + 50));
      }
    }
  }

  /** Returns for how long two instances ran. */
  private static long play(Cluster cluster, Event event) {
    Stream.generate(() -> cluster.add(true)).limit(5).toList().forEach(cluster::start);
    cluster.time.run(20_000);
    AtomicLong twice = new AtomicLong();
    cluster.every(
        SAMPLE_MILLIS,
        () -> twice.addAndGet(cluster.singletons.running().size() > 1 ? SAMPLE_MILLIS : 0));
    Accidents accidents = new Accidents(cluster);
    Machine host = cluster.singletons.running().get(0).machine;
    Machine another = cluster.machines.get((cluster.machines.indexOf(host) + 1) % 5);
    switch (event) {
      case CUT -> accidents.cut(List.of(host), 25_000);
      case CUT_OF_ANOTHER -> accidents.cut(List.of(another), 60_000);
      case PAUSE -> accidents.pause(host, 25_000);
      case CRASH -> cluster.kill(host);
      case STOP -> cluster.close(host);
    }
    cluster.time.run(60_000);
    if (event == Event.CRASH || event == Event.STOP) {
      cluster.start(host);
    }
    cluster.time.run(20_000);
    return twice.get();
  }

  private static List<Long> known(AppProcess process) {
    return process.gossip.entries(Marker.PREFIX + "job").stream()
        .flatMap(entry -> SingletonMarker.of(entry).stream())
        .flatMap(marker -> marker.evidence().overlaps().stream())
        .map(Overlap::millis)
        .toList();
  }
}

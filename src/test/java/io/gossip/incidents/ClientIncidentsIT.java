package io.gossip.incidents;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.NoRetry;
import io.gossip.Seeds;
import io.gossip.cli.NetworkNamespaces;
import io.gossip.harness.ProcessCluster;
import io.gossip.incidents.Incidents.Kind;
import io.gossip.interop.InstalledProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Judges health by the results of clients on real processes; see {@link Oracle}. By default, it
 * runs one fault of each family. {@code -Dincidents.seeds=1,2,3} runs every fault for each seed,
 * and for longer. A failed test keeps the node logs.
 */
@NoRetry
class ClientIncidentsIT {
  private static final String SEEDS = System.getProperty("incidents.seeds", "");

  private static final List<List<Kind>> FAMILIES =
      List.of(
          List.of(Kind.FULL_DISK_AND_STOPPED_VOTER),
          List.of(Kind.FULL_DISK, Kind.FAILING_DISK, Kind.HANGING_DISK),
          List.of(Kind.BROKEN_LINK, Kind.ONE_WAY_LINK),
          List.of(Kind.BLOCKED_EVENT_BUS_PORT),
          List.of(Kind.FULL_MAPS));

  static LongStream seeds() {
    return SEEDS.isEmpty()
        ? LongStream.of(Seeds.first())
        : Arrays.stream(SEEDS.split(",")).mapToLong(Long::parseLong);
  }

  private static List<Kind> plan(Random random) {
    String only = System.getProperty("incidents.only", "");
    if (!only.isEmpty()) {
      return Arrays.stream(only.split(",")).map(Kind::valueOf).toList();
    }
    List<Kind> plan = new ArrayList<>();
    for (List<Kind> family : FAMILIES) {
      plan.addAll(SEEDS.isEmpty() ? List.of(family.get(random.nextInt(family.size()))) : family);
    }
    Collections.shuffle(plan, random);
    return Collections.unmodifiableList(plan);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Timeout(1_200)
  void healthFollowsTheResultsOfClients(
      long seed, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Exception {
    String problem = NetworkNamespaces.problem();
    assumeTrue(problem.isEmpty(), "needs root and iproute2 for network namespaces: " + problem);
    for (String program : List.of("nft", "gcc")) {
      assumeTrue(InstalledProgram.find(program).isPresent(), program + " is not installed");
    }
    ProcessCluster.log("Seed %d, node logs: %s", seed, folder);
    // Small seeds would give Random nearly the same first values.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Duration duration = Oracle.FAILING.plusSeconds(SEEDS.isEmpty() ? 2 : 20);
    Site site = new Site();
    try {
      site.start(folder);
      Incidents incidents = new Incidents(site, new Oracle(site), random, duration);
      incidents.awaitRecovery();
      for (Kind kind : plan(random)) {
        incidents.run(kind);
      }
    } finally {
      site.close();
    }
  }
}

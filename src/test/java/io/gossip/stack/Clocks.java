package io.gossip.stack;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The clocks of the machines. The oracles use the true time. */
final class Clocks {
  private static final List<Long> ERRORS = List.of(0L, 2_000L, 60_000L, 7_200_000L);
  private static final long MAX_ORIGIN = 1L << 42;

  private final Cluster cluster;
  private final Random random;
  private final Map<Machine, Long> errors = new HashMap<>();

  Clocks(Cluster cluster, Random random) {
    this.cluster = cluster;
    this.random = random;
    if (cluster.platform.wrongClocks()) {
      planStep();
    }
  }

  /** {@link System#nanoTime} has another origin in each process, and may be negative. */
  long drawOrigin() {
    return random.nextLong(-MAX_ORIGIN, MAX_ORIGIN);
  }

  /** How far the wall clock of a machine is ahead. */
  long error(Machine machine) {
    return errors.computeIfAbsent(machine, this::drawError);
  }

  private long drawError(Machine machine) {
    if (!cluster.platform.wrongClocks()) {
      return 0;
    }
    long limit = Setup.pick(random, ERRORS);
    long error = random.nextLong(-limit, limit + 1);
    cluster.journal.note("the clock of " + machine + " is " + error + " ms ahead");
    return error;
  }

  private void planStep() {
    cluster.time.after(
        random.nextInt(60_000),
        () -> {
          Machine machine = Setup.pick(random, cluster.machines);
          errors.put(machine, drawError(machine));
          planStep();
        });
  }
}

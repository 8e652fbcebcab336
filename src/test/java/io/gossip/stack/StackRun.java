package io.gossip.stack;

import io.gossip.Seeds;
import io.gossip.config.Logged;
import io.gossip.stack.Copies.Write;
import io.vertx.core.impl.future.FutureBase;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** One run: a deployment starts, suffers accidents, recovers, is judged and stops. */
final class StackRun {
  final Setup setup;
  final Journal journal;

  /** Whether the accidents must heal without a command. */
  final boolean selfHealing;

  private final long seed;
  private final Cluster cluster;
  private final LivenessOracle liveness;
  private final Consumer<Accidents> script;

  private StackRun(
      long seed,
      int scale,
      Setup setup,
      Random random,
      Platform platform,
      Random platformRandom,
      boolean selfHealing,
      Consumer<Accidents> script) {
    this.seed = seed;
    this.setup = setup;
    this.selfHealing = selfHealing;
    this.script = script;
    this.cluster = new Cluster(setup, platform, random, scale);
    this.journal = cluster.journal;
    this.liveness = new LivenessOracle(cluster);
    journal.note(setup.toString());
    platform.install(cluster, platformRandom);
  }

  /**
   * Draws everything from the seed. The accidents of an even seed must heal by themselves. The
   * platform has a random stream of its own, so that it does not change the accidents.
   */
  static StackRun of(long seed) {
    return of(seed, 1, Setup::draw);
  }

  /** Like {@link #of(long)}, with ten times as many keyed services, singletons and jobs. */
  static StackRun withManyServices(long seed) {
    return of(seed, 10, Setup::draw);
  }

  /** Like {@link #of(long)}, with shared data in members that only call {@code Gossip.start}. */
  static StackRun withoutManager(long seed) {
    return of(
        seed,
        1,
        random ->
            Stream.generate(() -> Setup.draw(random))
                .filter(Setup::clustered)
                .findFirst()
                .orElseThrow()
                .through(random.nextInt(3) == 0 ? Setup.Entry.MIXED : Setup.Entry.START));
  }

  private static StackRun of(long seed, int scale, Function<Random, Setup> draw) {
    Random random = random(seed);
    Random platformRandom = random(~seed);
    boolean selfHealing = seed % 2 == 0;
    return new StackRun(
        seed,
        scale,
        draw.apply(random),
        random,
        Platform.draw(platformRandom),
        platformRandom,
        selfHealing,
        selfHealing ? SelfHealingScript::play : RecklessScript::play);
  }

  /** Given accidents, which begin in a settled cluster and must heal by themselves. */
  static StackRun of(long seed, Setup setup, Platform platform, Consumer<Accidents> script) {
    return new StackRun(
        seed,
        1,
        setup,
        random(seed),
        platform,
        random(~seed),
        true,
        accidents -> {
          accidents.cluster().time.run(45_000);
          script.accept(accidents);
        });
  }

  /** Consecutive seeds of {@link Random} would start with similar numbers. */
  private static Random random(long seed) {
    return new Random(new SplittableRandom(seed).nextLong());
  }

  /** The product's log has no simulated times, so it is printed only for a single seed. */
  StackRun play() {
    String log = Logged.during(this::run);
    if (Seeds.single()) {
      System.err.print(log);
    }
    return this;
  }

  private void run() {
    // A future without a context otherwise drops what its handlers throw, even a failed assertion.
    FutureBase.exceptionHandler(Thread.currentThread(), journal::threw);
    try {
      deploy();
      script.accept(new Accidents(cluster));
      judge();
      shutDown();
    } catch (RuntimeException | AssertionError e) {
      journal.threw(e);
    } finally {
      FutureBase.exceptionHandler(Thread.currentThread(), null);
    }
  }

  private void deploy() {
    new HealthOracle(cluster);
    new FalseFindingOracle(cluster);
    new AvailabilityOracle(cluster);
    if (setup.clustered()) {
      new Browser(cluster, random(seed + Long.MIN_VALUE), selfHealing).browse();
    }
    if (!selfHealing && setup.exclusive() && setup.raft()) {
      cluster.carts.oracle.allowDataOutages();
    }
    for (int i = 0; i < setup.servers() + setup.clients(); i++) {
      cluster.add(i < setup.servers());
    }
    Faults.Fault starting = cluster.faults.begin(Faults.Kind.DOWNTIME, List.of());
    cluster.machines.forEach(cluster::start);
    cluster.whenever(cluster::whole, () -> starting.endIn(0));
  }

  private void judge() {
    WriteOracle writes = new WriteOracle(cluster);
    Operator operator = new Operator(cluster, writes);
    if (!selfHealing) {
      operator.startEverything();
      // No node can know the tokens of a group that it never met. Troubleshooting has this step.
      cluster.carts.resetTokens(
          source ->
              setup.raft()
                  && cluster.faults.cutOffForLife(source.holder())
                  && !cluster.reach.seeking(source.holder()));
    }
    journal.note("the accidents are over");
    cluster.time.run(LivenessOracle.RECOVERY_MILLIS);
    List<Write> kept = setup.clustered() ? writes.judge(liveness.majority()) : List.of();
    if (!selfHealing && setup.raft() && operator.recover(kept)) {
      cluster.time.run(LivenessOracle.RECOVERY_MILLIS);
    }
    if (operator.resetTokensOfWrongClocks(liveness.majority())) {
      cluster.time.run(LivenessOracle.RECOVERY_MILLIS);
    }
    liveness.check();
  }

  /** Only a stop shows whether the carts reach the store. */
  private void shutDown() {
    journal.note("the deployment is stopped");
    cluster.carts.stopSending();
    cluster.writers.stop();
    cluster.time.run(2 * Carts.TIMEOUT_MILLIS);
    cluster.machines.forEach(cluster::beginClose);
    cluster.machines.forEach(cluster::close);
    cluster.carts.judge();
    if (cluster.jobs != null) {
      cluster.jobs.oracles.forEach(JobOracle::judge);
    }
  }

  /** A hash of every packet, event and call, and of the story. */
  String trace() {
    return cluster.hosts.simulation().trace() + "-" + Integer.toHexString(journal.story.hashCode());
  }
}

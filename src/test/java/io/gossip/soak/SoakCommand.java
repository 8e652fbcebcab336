package io.gossip.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code src/build/soak.sh}. */
@Command(
    name = "src/build/soak.sh",
    sortOptions = false,
    description = "Tests maps, locks and counters on a cluster of real processes.")
public final class SoakCommand implements Callable<Integer> {
  enum Check {
    SOAK,
    BURST,
    KEYS,
    REWRITE,
    RESTART
  }

  @Parameters(
      paramLabel = "CHECK",
      defaultValue = "soak",
      description = {
        "soak: deployments and faults under load (default)",
        "burst: 30,000 concurrent puts all succeed",
        "keys: keys() causes no election",
        "rewrite: 5,000 writes of 1 MB leave the heap flat",
        "restart: time and disk use when a durable cluster restarts"
      })
  List<Check> checks;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Duration of the soak test (default: 30).")
  int minutes = 30;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Run each step at least this often (default: 1).")
  int rounds = 1;

  @Option(names = "--durable", description = "Give each node a data directory.")
  boolean durable;

  @Option(
      names = "--peer-store",
      description =
          "Give each node of the soak test a peer store. A restarted node keeps its name.")
  boolean peerStore;

  @Option(
      names = "--convert",
      description = "With --durable, start in memory and add the directories under load.")
  boolean convert;

  @Option(
      names = "--entries",
      paramLabel = "N",
      description = "Entries of 1 kB for soak, keys and restart (default: 100000).")
  int entries = 100_000;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed of the soak test (default: random).")
  long seed = new SplittableRandom().nextInt(1_000_000);

  @Option(
      names = "--steps",
      paramLabel = "STEP",
      split = ",",
      description = "Run only these steps: ${COMPLETION-CANDIDATES}.")
  List<Step> steps = new ArrayList<>();

  @Option(
      names = "--heap",
      paramLabel = "MIB",
      description = "Maximum heap of each node (default: 256).")
  int heap = 256;

  @Option(
      names = "--upgrade-from",
      paramLabel = "JAR",
      description = "Start the soak test on this gossip.jar, with a rolling upgrade.")
  Path upgradeFrom;

  @Option(
      names = "--jar",
      paramLabel = "JAR",
      description = "Test this gossip.jar instead of the working tree.")
  Path jar;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  @Spec CommandSpec spec;

  public static void main(String[] args) {
    System.exit(
        new CommandLine(new SoakCommand()).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    require(minutes >= 0, "--minutes must be at least 0, was " + minutes);
    require(rounds >= 1, "--rounds must be at least 1, was " + rounds);
    require(entries >= 100, "--entries must be at least 100, was " + entries);
    require(heap >= 32, "--heap must be at least 32, was " + heap);
    require(jar == null || Files.isRegularFile(jar), "--jar must be a file, was " + jar);
    require(
        upgradeFrom == null || Files.isRegularFile(upgradeFrom),
        "--upgrade-from must be a file, was " + upgradeFrom);
    require(
        upgradeFrom == null || checks.contains(Check.SOAK),
        "--upgrade-from needs the soak check, but the checks were " + checks);
    require(
        !convert || (durable && checks.contains(Check.SOAK)),
        "--convert needs --durable and the soak check");
    require(!peerStore || checks.contains(Check.SOAK), "--peer-store needs the soak check");
    int exitCode = 0;
    for (Check check : checks) {
      try {
        run(
            check,
            Path.of(
                System.getProperty("soak.logs", "target/soak"),
                check.name().toLowerCase(Locale.ROOT)));
      } catch (AssertionError | IOException e) {
        Cluster.log("FAILED: %s: %s", check, e.getMessage());
        if (e.getCause() instanceof IOException last) {
          Cluster.log("  last error: %s", last.getMessage());
        }
        exitCode = 1;
      }
    }
    return exitCode;
  }

  private void run(Check check, Path logs) throws Exception {
    Cluster.Template current = Cluster.Template.current(heap);
    if (peerStore && check == Check.SOAK) {
      current = current.withPeerStore();
    }

    Cluster.Template tested = jar == null ? current : current.withJar(jar);
    Cluster.Template template =
        durable || check == Check.RESTART ? tested.withDataDirectory() : tested;
    if (check == Check.SOAK) {
      Cluster.Template release = upgradeFrom == null ? tested : current.withJar(upgradeFrom);
      Cluster.Template initial = durable && !convert ? release.withDataDirectory() : release;
      Soak.run(
          new Soak.Plan(
              seed,
              Duration.ofMinutes(minutes),
              rounds,
              entries,
              availableSteps(),
              initial,
              template),
          logs);
      return;
    }
    try (Cluster cluster = new Cluster(logs, false)) {
      if (check == Check.RESTART) {
        Restart.run(cluster, template, entries);
        return;
      }
      Overload overload = new Overload(cluster, template);
      if (check == Check.BURST) {
        overload.burst(30_000);
      } else if (check == Check.REWRITE) {
        overload.rewrite(5_000);
      } else {
        cluster.fill(entries, Workload.VALUE_BYTES);
        assertEquals(0, overload.electionsDuringKeys(entries), "Elections during keys()");
        Cluster.log("PASSED: keys() caused no election");
      }
    }
  }

  private List<Step> availableSteps() throws InterruptedException {
    String problem = Network.problem();
    List<Step> available = new ArrayList<>();
    for (Step step : steps.isEmpty() ? List.of(Step.values()) : steps) {
      if (step.needsDataDirectories() && !durable) {
        require(steps.isEmpty(), "--steps " + step + " needs --durable");
      } else if (problem.isEmpty() || !step.needsNamespaces()) {
        available.add(step);
      } else {
        require(steps.isEmpty(), "--steps " + step + " cannot run: " + problem);
        Cluster.log("SKIPPED: %s: %s", step, problem);
      }
    }
    return available;
  }

  private void require(boolean valid, String message) {
    if (!valid) {
      throw new CommandLine.ParameterException(spec.commandLine(), message);
    }
  }
}

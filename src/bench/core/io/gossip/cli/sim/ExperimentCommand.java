package io.gossip.cli.sim;

import io.gossip.cli.common.Answer;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.WrongUsage;
import io.gossip.sim.experiment.Effort;
import io.gossip.sim.experiment.Experiment;
import io.gossip.sim.experiment.Report;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bench.sh experiment}: a paper's tables, measured again. */
@Command(
    name = "experiment",
    description = {
      "Reproduce the experiments of a published paper in the simulator.",
      "Prints each published result, the measured result and their ratio. By default,"
          + " runs a smaller version that takes a few minutes. The same seed produces identical"
          + " output. Progress and elapsed time are written to standard error."
    },
    mixinStandardHelpOptions = true)
public final class ExperimentCommand implements Callable<Integer> {
  @Spec private CommandSpec command;
  @Mixin private Answer answer;

  @Parameters(
      paramLabel = "NAME",
      description = "Experiment to run: swim, lifeguard, rapid or rumor.")
  private String name;

  @Option(
      names = "--full",
      description = "Use the paper's parameters, except those set by other options.")
  private boolean full;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(names = "--seeds", paramLabel = "N", description = "Number of repetitions, 1 to 1000000.")
  private Integer seeds;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "Virtual duration of each run in seconds, 1 to 86400.")
  private Integer seconds;

  @Option(names = "--peers", paramLabel = "N", description = "Number of peers, 8 to 20000.")
  private Integer peers;

  @Override
  public Integer call() {
    Effort effort =
        new Effort(
            full,
            seed,
            set("--seeds", seeds, 1, 1_000_000),
            set("--seconds", seconds, 1, 86_400),
            set("--peers", peers, 8, ScenarioJson.MAX_PEERS));
    Experiment experiment = experiment();
    // Rounds of a model have no seconds, and each trouble of Rapid's is run once.
    unused("--seconds", seconds, "rumor");
    unused("--seeds", seeds, "rapid");
    PrintWriter err = command.commandLine().getErr();
    long started = System.nanoTime();
    Report report =
        experiment.run(
            effort,
            (step, share) -> say(err, Numbers.whole(Math.min(1, share) * 100) + " % " + step));
    double took = (System.nanoTime() - started) / 1e9;
    say(err, name + " took " + Numbers.digits(took, 1) + " s");
    answer.print(ExperimentJson.encode(report), ExperimentText.of(report));
    return 0;
  }

  private Experiment experiment() {
    try {
      return Experiment.of(name);
    } catch (IllegalArgumentException e) {
      throw new WrongUsage(e.getMessage());
    }
  }

  private void unused(String option, Integer value, String experiment) {
    if (value != null && name.equals(experiment)) {
      throw new WrongUsage(option + " does not apply to the experiment " + experiment);
    }
  }

  /** What an option was set to; 0 if it was not. */
  private static int set(String option, Integer value, int min, int max) {
    return value == null ? 0 : Numbers.inRange(option, value, min, max);
  }

  private static void say(PrintWriter err, String words) {
    err.println(words);
    err.flush();
  }
}

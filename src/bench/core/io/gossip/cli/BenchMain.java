package io.gossip.cli;

import io.gossip.cli.bench.BenchCommand;
import io.gossip.cli.sim.ExperimentCommand;
import io.gossip.cli.sim.StepsCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * The commands of {@code src/bench/bench.sh} that print their results instead of saving them for a
 * published table. They report errors as the commands of {@link Main} do.
 */
@Command(
    name = "bench.sh",
    mixinStandardHelpOptions = true,
    subcommands = {BenchCommand.class, StepsCommand.class, ExperimentCommand.class})
public final class BenchMain {
  private BenchMain() {}

  public static void main(String[] args) {
    Main.runAndExit(args, _ -> commandLine());
  }

  static CommandLine commandLine() {
    return Main.configured(new CommandLine(new BenchMain()));
  }
}

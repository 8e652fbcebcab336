package io.gossip.cli.bench;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bench.sh bench}: real sockets on this machine, figures as JSON. */
@Command(
    name = "bench",
    description =
        "Run benchmarks on this machine. Results are written to standard output, usually"
            + " as JSON, and progress to standard error.",
    mixinStandardHelpOptions = true,
    subcommands = {
      BenchAgentCommand.class,
      BenchJoinCommand.class,
      BenchCrashCommand.class,
      BenchPauseCommand.class,
      BenchUpdateCommand.class,
      BenchEventCommand.class,
      BenchIdleCommand.class,
      BenchHistoryCommand.class,
      BenchSimCommand.class,
      BenchStormCommand.class,
      BenchClusterCommand.class,
      BenchTableCommand.class,
      BenchChildCommand.class
    })
public final class BenchCommand implements Callable<Integer> {
  @Spec private CommandSpec command;

  @Override
  public Integer call() {
    List<String> scenarios =
        command.subcommands().entrySet().stream()
            .filter(one -> !one.getValue().getCommandSpec().usageMessage().hidden())
            .map(Map.Entry::getKey)
            .toList();
    throw new ParameterException(
        command.commandLine(), "missing benchmark; expected one of " + scenarios);
  }
}

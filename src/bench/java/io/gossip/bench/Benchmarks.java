package io.gossip.bench;

import io.gossip.bench.keyed.KeyedBench;
import io.gossip.bench.routing.RoutingBench;
import io.gossip.bench.scale.ScaleBench;
import io.gossip.bench.start.StartBench;
import io.gossip.cli.common.WrongUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The Java part of {@code src/bench/bench.sh}. */
@Command(
    name = "src/bench/bench.sh",
    scope = CommandLine.ScopeType.INHERIT,
    showDefaultValues = true,
    subcommands = {
      MembersBench.class,
      CallsBench.class,
      RequestsBench.DefaultLoops.class,
      RequestsBench.OneLoop.class,
      FootprintBench.class,
      StartBench.class,
      DataStartBench.class,
      ManagersBench.Loopback.class,
      ManagersBench.Unclustered.class,
      ManagersBench.Durable.class,
      ManagersBench.Delayed.class,
      WebBench.class,
      OverheadBench.class,
      RoutingBench.class,
      KeyedBench.class,
      ScaleBench.class
    })
public final class Benchmarks {
  private static final Path PAGE = Path.of("src/main/asciidoc/bench.adoc");
  private static final Path RESULTS = Path.of("target/bench");

  @SuppressWarnings("UnusedVariable") // picocli reads it
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = CommandLine.ScopeType.INHERIT,
      description = "Show this help.")
  private boolean help;

  private Benchmarks() {}

  public static void main(String[] arguments) {
    System.exit(
        new CommandLine(new Benchmarks())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setExecutionExceptionHandler(
                (failure, command, parsed) -> {
                  if (failure instanceof WrongUsage
                      || failure instanceof IllegalArgumentException) {
                    System.err.println(failure.getMessage());
                    return CommandLine.ExitCode.USAGE;
                  }
                  throw failure;
                })
            .execute(arguments));
  }

  @Command(description = "Prints all results of the last run of a benchmark.")
  void show(@Parameters(paramLabel = "BENCHMARK") String benchmark) throws IOException {
    System.out.println(Tables.text(RESULTS.resolve(benchmark)));
  }

  @Command(description = "Writes the last run of each benchmark into the Benchmarks page.")
  void publish(@Parameters(paramLabel = "BENCHMARK", arity = "1..*") List<String> benchmarks)
      throws IOException {
    String page = Files.readString(PAGE);
    for (String benchmark : benchmarks) {
      page = Tables.publish(page, benchmark, RESULTS.resolve(benchmark));
    }
    Files.writeString(PAGE, page);
  }
}

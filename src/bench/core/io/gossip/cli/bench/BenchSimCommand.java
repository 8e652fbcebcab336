package io.gossip.cli.bench;

import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.SimulatedHeap;
import io.gossip.cli.common.WrongUsage;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bench.sh bench sim}. */
@Command(
    name = "sim",
    description = {
      "Measure the simulator's single-core speed and heap use per peer. Use --late and"
          + " --kill to also measure convergence after joins and crashes."
    },
    mixinStandardHelpOptions = true)
final class BenchSimCommand implements Callable<Integer> {
  private static final int MAX_PEERS = 20_000;

  @Spec private CommandSpec command;

  @Option(
      names = "--peers",
      paramLabel = "N",
      defaultValue = "1000",
      description = "Number of peers, 3 to " + MAX_PEERS + " (default: ${DEFAULT-VALUE}).")
  private int peers;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      defaultValue = "5m",
      description = "Total virtual time (default: ${DEFAULT-VALUE}).")
  private Duration duration;

  @Option(
      names = "--formed",
      description = "Start with a converged cluster instead of joining all peers at once.")
  private boolean formed;

  @Option(
      names = "--late",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Number of additional peers that join, one every 100 ms (default: ${DEFAULT-VALUE}).")
  private int late;

  @Option(
      names = "--kill",
      paramLabel = "N",
      defaultValue = "0",
      description =
          "Number of peers that crash simultaneously after 10 s (default: ${DEFAULT-VALUE}).")
  private int kill;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "1",
      description = "Random seed (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Override
  public Integer call() {
    Numbers.inRange("--peers", peers, 3, MAX_PEERS);
    Numbers.inRange("--late", late, 0, 1_000);
    Numbers.inRange("--kill", kill, 0, peers / 2);
    if (duration.toMillis() < 1_000) {
      throw new WrongUsage("--duration must be at least 1s, was " + duration.toMillis() + "ms");
    }
    needs("--kill", kill > 0 ? SimSpeed.KILL_MILLIS : 0);
    needs("--late", late * SimSpeed.LATE_MILLIS);
    SimulatedHeap.check("--peers " + peers, peers);
    PrintWriter err = command.commandLine().getErr();
    SimSpeed speed = new SimSpeed(peers, late, kill, duration.toMillis(), formed, seed);
    JsonObject figures =
        speed.run(
            words -> {
              err.println(words);
              err.flush();
            });
    PrintWriter out = command.commandLine().getOut();
    out.println(JsonFormat.indentedAscii(figures));
    out.flush();
    return 0;
  }

  private void needs(String option, long millis) {
    if (duration.toMillis() <= millis) {
      throw new WrongUsage(
          option
              + " requires a --duration of more than "
              + DurationText.of(millis)
              + ", was "
              + DurationText.of(duration.toMillis()));
    }
  }
}

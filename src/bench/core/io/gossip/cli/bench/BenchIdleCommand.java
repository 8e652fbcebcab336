package io.gossip.cli.bench;

import io.gossip.bench.AgentsIdleBench;
import io.gossip.bench.ChildProcesses;
import io.gossip.bench.IdleBench;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.TemporaryFolder;
import io.gossip.cli.common.ThisProgram;
import io.gossip.cli.common.WrongUsage;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bench.sh bench idle}. */
@Command(
    name = "idle",
    description = {
      "Measure the resource use of an idle cluster. By default, all peers run in this"
          + " process. With --agents, each runs as a separate agent with a dashboard and a"
          + " database."
    },
    mixinStandardHelpOptions = true)
public final class BenchIdleCommand implements Callable<Integer> {
  private static final int MAX_AGENTS = 100;

  /**
   * A peer alone in its JVM runs little code and seldom: C2 and G1 cost it more than they save, and
   * so do the JVM's own counters for jstat, which are read 20 times a second by default.
   */
  public static final String DEPLOYED =
      BenchIdleCommand.COMPILERS + " " + BenchIdleCommand.MEMORY_AND_COUNTERS;

  private static final String COMPILERS = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1";
  private static final String MEMORY_AND_COUNTERS = "-Xms8m -XX:-UsePerfData";

  /** They set up peers of this process, and nothing of whole agents. */
  private static final List<String> OF_PEERS =
      List.of("--peers", "--peer", "--dialect", "--set", "--config", "--repeat");

  @Spec private CommandSpec command;
  @Mixin private BenchCommon common;

  @Option(
      names = "--agents",
      paramLabel = "N",
      description =
          "Number of agent processes to run instead of in-process peers, 1 to " + MAX_AGENTS + ".")
  private Integer agents;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      defaultValue = "1",
      description =
          "Number of runs, 1 to 100. Cannot be combined with --agents (default: ${DEFAULT-VALUE}).")
  private int repeat;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = "Duration of the measurement (default: 180s, or 60s with --agents).")
  private Duration duration;

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      converter = DurationText.class,
      description = "Time to wait before measuring (default: 20s, or 60s with --agents).")
  private Duration settle;

  @Option(
      names = "--jvm",
      paramLabel = "FLAG",
      split = " ",
      defaultValue = COMPILERS,
      description = {
        "JVM options of the agents (default: ${DEFAULT-VALUE}). They are added to",
        MEMORY_AND_COUNTERS + ".",
        "Pass an empty value to use the JVM's defaults."
      })
  private List<String> flags;

  @Override
  public Integer call() throws Exception {
    if (duration != null && duration.toMillis() < 1_000) {
      throw new WrongUsage("--duration must be at least 1s, was " + duration.toMillis() + "ms");
    }
    for (String option : agents == null ? List.of("--jvm") : OF_PEERS) {
      if (command.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new WrongUsage(
            option + (agents == null ? " requires --agents" : " cannot be combined with --agents"));
      }
    }
    return common.figures(agents == null ? peersAlone() : wholeAgents());
  }

  private JsonObject peersAlone() throws Exception {
    Numbers.inRange("--repeat", repeat, 1, 100);
    return new IdleBench(common.setup(), or(settle, 20), or(duration, 180)).run(repeat);
  }

  private JsonObject wholeAgents() throws Exception {
    Numbers.inRange("--agents", agents, 1, MAX_AGENTS);
    Path folder = TemporaryFolder.create("gossip-bench");
    List<String> given = flags.stream().filter(flag -> !flag.isBlank()).toList();
    List<String> jvm = new ArrayList<>();
    if (!given.isEmpty()) {
      jvm.addAll(List.of(MEMORY_AND_COUNTERS.split(" ")));
      jvm.addAll(given);
    }
    List<String> agent = ThisProgram.launchFrom(ThisProgram.jar().toString(), jvm, "agent");
    try (ChildProcesses children = new ChildProcesses(agent)) {
      return new AgentsIdleBench(
              agents, or(settle, 60), or(duration, 60), children, folder, common::progress)
          .run()
          .put("jvm", new JsonArray(jvm));
    } finally {
      TemporaryFolder.delete(folder);
    }
  }

  private static Duration or(Duration given, long seconds) {
    return given == null ? Duration.ofSeconds(seconds) : given;
  }
}

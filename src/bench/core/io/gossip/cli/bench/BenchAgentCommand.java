package io.gossip.cli.bench;

import io.gossip.bench.AgentBench;
import io.gossip.bench.ChildProcess;
import io.gossip.cli.common.CommandFailed;
import io.gossip.cli.common.DurationText;
import io.gossip.cli.common.Numbers;
import io.gossip.cli.common.TemporaryFolder;
import io.gossip.cli.common.TextRows;
import io.gossip.cli.common.ThisProgram;
import io.gossip.cli.common.WrongUsage;
import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code bench.sh bench agent}. */
@Command(
    name = "agent",
    description = {
      "Compare startup time, memory and idle CPU use with a Serf agent. Both agents run"
          + " with storage, and the gossip agent also serves its dashboard. The gossip agent is"
          + " measured with plain java -jar, and with the launcher's JVM options and CDS"
          + " archive. Serf must be on the PATH or named by the SERF variable."
    },
    mixinStandardHelpOptions = true)
final class BenchAgentCommand implements Callable<Integer> {
  private static final int MAX_AGENTS = 20;
  private static final String JAR = "jar";
  private static final String DEPLOYED = "deployed";
  private static final String BASELINE = "baseline";
  private static final String CPU = "_cpu_percent_of_a_core";
  private static final String JOIN = "_join";
  private static final int WARM_UP_SECONDS = 300;
  private static final int JOIN_SECONDS = 600;

  @Spec private CommandSpec command;

  @Option(
      names = "--agents",
      paramLabel = "N",
      defaultValue = "3",
      description =
          "Number of agents of each kind, 1 to " + MAX_AGENTS + " (default: ${DEFAULT-VALUE}).")
  private int agents;

  @Option(
      names = "--settle",
      paramLabel = "TIME",
      defaultValue = "60s",
      converter = DurationText.class,
      description = "Time to wait before measuring (default: ${DEFAULT-VALUE}).")
  private Duration settle;

  @Option(
      names = "--warm",
      paramLabel = "TIME",
      defaultValue = "0s",
      converter = DurationText.class,
      description =
          "Time from the last start to a second measurement, or 0s for none (default: ${DEFAULT-VALUE}).")
  private Duration warm;

  @Option(
      names = "--baseline",
      paramLabel = "JAR",
      description = "Another gossip.jar to measure with the launcher's options. Requires --json.")
  private @Nullable Path baseline;

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      defaultValue = "60s",
      converter = DurationText.class,
      description = "Duration of the measurement (default: ${DEFAULT-VALUE}).")
  private Duration duration;

  @Option(
      names = "--peers",
      paramLabel = "N",
      defaultValue = "100",
      description = {
        "Number of peers that join sequentially in a new JVM, 3 to 1000, or 0 to skip this step",
        "(default: ${DEFAULT-VALUE})."
      })
  private int peers;

  @Option(names = "--json", description = "Print all results as JSON.")
  private boolean json;

  @Override
  public Integer call() throws Exception {
    Numbers.inRange("--agents", agents, 1, MAX_AGENTS);
    if (peers != 0) {
      Numbers.inRange("--peers", peers, 3, 1_000);
    }
    if (duration.toMillis() < 1_000) {
      throw new WrongUsage("--duration must be at least 1s, was " + duration.toMillis() + "ms");
    }
    if (!warm.isZero() && warm.compareTo(settle.plus(duration)) < 0) {
      throw new WrongUsage("--warm must be 0s, or at least the sum of --settle and --duration");
    }
    if (baseline != null && !Files.isRegularFile(baseline)) {
      throw new WrongUsage("--baseline must be a file, was " + baseline);
    }
    if (baseline != null && !json) {
      throw new WrongUsage("--baseline requires --json");
    }
    Path folder = TemporaryFolder.create("gossip-bench");
    JsonObject report;
    try (AgentBench bench =
        new AgentBench(agents, settle, warm, duration, folder, this::progress)) {
      Path serf = AgentBench.serf();
      Map<String, List<String>> programs = new LinkedHashMap<>();
      programs.put(AgentBench.SERF, List.of(serf.toString(), "agent"));
      Path jar = ThisProgram.jar();
      programs.put(JAR, ThisProgram.launchJar(jar, "agent"));
      progress("creating the agent's CDS archive");
      programs.put(DEPLOYED, deployed(jar, folder.resolve("classes.jsa")));
      if (baseline != null) {
        programs.put(BASELINE, deployed(baseline, folder.resolve("baseline.jsa")));
      }
      report =
          bench.run(programs).put("serf_bytes", Files.size(serf)).put("jar_bytes", Files.size(jar));
    } finally {
      TemporaryFolder.delete(folder);
    }
    if (peers != 0) {
      report.put(JAR + JOIN, join(List.of()));
      report.put(DEPLOYED + JOIN, join(List.of(BenchIdleCommand.DEPLOYED.split(" "))));
    }
    command.commandLine().getOut().println(json ? JsonFormat.indentedAscii(report) : table(report));
    command.commandLine().getOut().flush();
    return 0;
  }

  /** The command line that the files in {@code deploy/} use, with a CDS archive. */
  static List<String> deployed(Path jar, Path archive) throws Exception {
    List<String> flags = new ArrayList<>(List.of(BenchIdleCommand.DEPLOYED.split(" ")));
    flags.add("-XX:ArchiveClassesAtExit=" + archive);
    ProcessBuilder warmUp =
        new ProcessBuilder(ThisProgram.launchFrom(jar.toString(), flags, "warm-up"))
            .redirectErrorStream(true);
    int status = ChildProcess.run(warmUp, Duration.ofSeconds(WARM_UP_SECONDS), line -> {});
    if (!Files.isRegularFile(archive)) {
      // Java would silently start without the archive, and the result would be mislabeled.
      throw new CommandFailed(
          "cannot create the CDS archive (java exited with status "
              + status
              + "); run this benchmark with src/bench/bench.sh");
    }
    flags.set(flags.size() - 1, "-XX:SharedArchiveFile=" + archive);
    return ThisProgram.launchFrom(jar.toString(), flags, "agent");
  }

  private JsonObject join(List<String> flags) throws Exception {
    progress(peers + " peers are joining sequentially in a new JVM " + String.join(" ", flags));
    ProcessBuilder join =
        new ProcessBuilder(
                ThisProgram.launchBench(
                    flags,
                    "bench",
                    "join",
                    "--cold",
                    "--repeat=1",
                    "--patience=5m",
                    "--peers=" + peers))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    List<String> lines = new ArrayList<>();
    int status = ChildProcess.run(join, Duration.ofSeconds(JOIN_SECONDS), lines::add);
    if (status != 0) {
      throw new CommandFailed("the sequential join benchmark exited with status " + status);
    }
    return JsonFormat.object(String.join("\n", lines));
  }

  private String table(JsonObject report) {
    TextRows rows =
        new TextRows().add("median of " + agents, "serf agent", "java -jar", "launcher options");
    add("resident memory", "_rss_kb", kb -> Numbers.digits(kb / 1024, 0) + " MB", report, rows);
    add("time to join", "_joined_ms", BenchAgentCommand::seconds, report, rows);
    add("CPU time to join", "_cpu_until_joined_ms", BenchAgentCommand::seconds, report, rows);
    add("idle CPU", CPU, BenchAgentCommand::percent, report, rows);
    if (!warm.isZero()) {
      add(
          "idle CPU after warm-up",
          AgentBench.WARM + CPU,
          BenchAgentCommand::percent,
          report,
          rows);
    }
    String jar = megabytes(report.getLong("jar_bytes"));
    rows.add("executable size", megabytes(report.getLong("serf_bytes")), jar, jar);
    if (peers != 0) {
      joinRow(peers + " joins in a new JVM", "join_ms", BenchAgentCommand::seconds, report, rows);
      joinRow(
          "resident memory per peer",
          "rss_kb_per_node",
          kb -> Numbers.digits(kb / 1024, 2) + " MB",
          report,
          rows);
    }
    return rows.text();
  }

  private static void joinRow(
      String title, String field, DoubleFunction<String> words, JsonObject report, TextRows rows) {
    rows.add(
        title,
        "-",
        words.apply(median(field, report.getJsonObject(JAR + JOIN))),
        words.apply(median(field, report.getJsonObject(DEPLOYED + JOIN))));
  }

  private static void add(
      String title, String field, DoubleFunction<String> words, JsonObject report, TextRows rows) {
    rows.add(
        title,
        words.apply(median(AgentBench.SERF + field, report)),
        words.apply(median(JAR + field, report)),
        words.apply(median(DEPLOYED + field, report)));
  }

  private static double median(String field, JsonObject report) {
    Double median = report.getJsonObject(field).getDouble("median");
    return median == null ? Double.NaN : median;
  }

  private static String seconds(double millis) {
    return Numbers.digits(millis / 1_000, 2) + " s";
  }

  private static String percent(double share) {
    return Numbers.digits(share, 2) + " % of a core";
  }

  private static String megabytes(long bytes) {
    return Numbers.digits(bytes / 1e6, 1) + " MB";
  }

  private void progress(String words) {
    command.commandLine().getErr().println(words);
    command.commandLine().getErr().flush();
  }
}

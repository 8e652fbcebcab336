package io.gossip.bench;

import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Compares the startup time and idle cost of vertx-gossip and Serf agents. Each variant has its own
 * cluster. The variants take turns, so that other load on the machine affects them equally.
 */
public final class AgentBench implements AutoCloseable {
  /** The name of the variant that runs Serf's agent. */
  public static final String SERF = "serf";

  /** Follows a variant's name in the fields of the second measurement. */
  public static final String WARM = "_warm";

  private static final Duration JOIN = Duration.ofMinutes(2);

  private final int agents;
  private final Duration settle;
  private final Duration warm;
  private final Duration window;
  private final Path folder;
  private final Consumer<String> progress;
  private final List<Way> ways = new ArrayList<>();

  /** One variant: a command line that starts an agent, and the agents started with it. */
  private final class Way implements AutoCloseable {
    private final String name;
    private final ChildProcesses children;
    private final List<ProcessCost> costs = new ArrayList<>();
    private final List<Long> before = new ArrayList<>();

    /** Observes the joins. It leaves before the idle cost is measured. */
    private final BenchGroup observer =
        new BenchGroup(new GossipPeers(new GossipOptions().setDialect("serf")));

    Way(String name, List<String> program) {
      this.name = name;
      this.children = new ChildProcesses(program);
    }

    /** Starts one unmeasured agent, so that the program's files are in the page cache. */
    void warmUp() throws IOException {
      launch("first", "").kill();
    }

    void start(int number, BenchReport report) throws Exception {
      String seed = observer.peers().isEmpty() ? observer.start().address() : observer.address();
      long began = System.nanoTime();
      ChildProcess child = launch(name + "-" + number, seed);
      OptionalLong joined = observer.agreedAt(1, number + 1, began + JOIN.toNanos());
      ProcessCost cost = new ProcessCost(child.pid());
      if (joined.isEmpty()) {
        throw new IllegalStateException(name + " did not join within " + JOIN.toSeconds() + " s");
      }
      report.field(name + "_joined_ms").addMillis(joined.getAsLong() - began);
      report.field(name + "_cpu_until_joined_ms").add((double) cost.cpuMillis());
      costs.add(cost);
    }

    private ChildProcess launch(String agent, String seed) throws IOException {
      String store = folder.resolve(agent).toString();
      if (name.equals(SERF)) {
        List<String> options =
            List.of(
                "-node=" + agent,
                "-bind=127.0.0.1:" + SerfAgents.freePort(),
                "-rpc-addr=127.0.0.1:" + SerfAgents.freePort(),
                "-snapshot=" + store,
                "-join=" + seed);
        return children.start(
            seed.isEmpty() ? options.subList(0, 4) : options, SerfAgents.READY, line -> {});
      }
      List<String> options =
          List.of(
              "--name=" + agent,
              "--bind=127.0.0.1:0",
              "--web=127.0.0.1:0",
              "--db=" + store + ".db",
              "--join=" + seed);
      return children.start(seed.isEmpty() ? options.subList(0, 4) : options);
    }

    void begin() throws IOException {
      before.clear();
      for (ProcessCost cost : costs) {
        before.add(cost.cpuMillis());
      }
    }

    void end(BenchReport report, String phase) throws IOException {
      for (int i = 0; i < costs.size(); i++) {
        double used = costs.get(i).cpuMillis() - before.get(i);
        report.field(name + phase + "_cpu_percent_of_a_core").add(used * 100 / window.toMillis());
        report.field(name + phase + "_rss_kb").add((double) costs.get(i).rssKb());
      }
    }

    @Override
    public void close() {
      children.close();
      try {
        observer.close();
      } catch (Exception e) { // await() rethrows the cause unwrapped, even a checked exception.
        progress.accept("shutdown failed: " + e);
      }
    }
  }

  /**
   * Creates the benchmark without starting any agent.
   *
   * @param agents the number of agents per variant, at least 1
   * @param settle the time from the last start to the measurement
   * @param warm the time from the last start to a second measurement; zero for none
   * @param window the period in which the CPU time is measured
   * @param folder the directory for the agents' stores; the caller deletes it
   */
  public AgentBench(
      int agents,
      Duration settle,
      Duration warm,
      Duration window,
      Path folder,
      Consumer<String> progress) {
    this.agents = agents;
    this.settle = settle;
    this.warm = warm;
    this.window = window;
    this.folder = folder;
    this.progress = progress;
  }

  /** Returns the path of Serf, or throws with instructions for installing it. */
  public static Path serf() {
    return Path.of(SerfAgents.program());
  }

  /**
   * Measures all variants. Blocks.
   *
   * @param programs command lines up to and including {@code agent}, by the name in the report
   */
  public JsonObject run(Map<String, List<String>> programs) throws Exception {
    BenchReport report =
        new BenchReport("agent", agents)
            .with("settle_ms", settle.toMillis())
            .with("window_ms", window.toMillis())
            .with("machine", Machine.describe());
    programs.forEach((name, program) -> ways.add(new Way(name, program)));
    for (Way way : ways) {
      progress.accept("first start: " + way.name);
      way.warmUp();
    }
    for (int i = 1; i <= agents; i++) {
      progress.accept("start " + i + " of " + agents + " for each variant");
      for (Way way : ways) {
        way.start(i, report);
      }
    }
    for (Way way : ways) {
      way.observer.close();
    }
    measure(settle, report, "");
    if (!warm.isZero()) {
      measure(warm.minus(settle).minus(window), report.with("warm_ms", warm.toMillis()), WARM);
    }
    return report.toJson();
  }

  private void measure(Duration pause, BenchReport report, String phase) throws Exception {
    progress.accept("measurement starts in " + pause.toSeconds() + " s");
    BenchGroup.settle(pause);
    for (Way way : ways) {
      way.begin();
    }
    progress.accept("measuring for " + window.toSeconds() + " s");
    BenchGroup.settle(window);
    for (Way way : ways) {
      way.end(report, phase);
    }
  }

  /** Stops all agents. */
  @Override
  public void close() {
    ways.forEach(Way::close);
  }
}

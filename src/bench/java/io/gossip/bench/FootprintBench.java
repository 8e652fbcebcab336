package io.gossip.bench;

import io.gossip.cli.BenchMain;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs {@code bench agent}, and saves its results as samples. */
@Command(name = "agent", description = "Compares the footprint of the agent with that of Serf.")
final class FootprintBench extends Comparison {
  @Option(names = "--settle", description = "Seconds to wait before the idle measurements.")
  private int settle = 180;

  @Option(names = "--warm", description = "Seconds until they are repeated; 0 for never.")
  private int warm = 900;

  @Option(names = "--window", description = "Seconds in which idle use is measured.")
  private int window = 60;

  FootprintBench() {
    super(3, "serf", "jar", "deployed");
  }

  @Override
  protected void measure(List<String> selected) throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "bench",
                "agent",
                "--json",
                "--peers=0",
                "--agents=" + rounds(),
                "--settle=" + settle + "s",
                "--warm=" + warm + "s",
                "--duration=" + window + "s"));
    if (selected.contains(BASELINE)) {
      arguments.add("--baseline=" + jar(BASELINE));
    }
    ProcessBuilder command =
        new ProcessBuilder(ChildProcess.java(List.of(), BenchMain.class, arguments))
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    StringBuilder output = new StringBuilder();
    int status = ChildProcess.run(command, ChildProcess.UNLIMITED, output::append);
    if (status != 0) {
      throw new IOException("bench agent exited with status " + status);
    }
    for (Map.Entry<String, Object> field : new JsonObject(output.toString())) {
      String[] systemAndName = field.getKey().split("_", 2);
      if (selected.contains(systemAndName[0]) && field.getValue() instanceof JsonObject series) {
        samples().addAll(systemAndName[0], systemAndName[1], series);
      }
    }
  }
}

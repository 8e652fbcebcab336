package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** Measures what the option {@code sharedData} adds to the start and the memory of a member. */
@Command(
    name = "data-start",
    description = "Measures the start and the memory of a member with and without sharedData.")
final class DataStartBench extends Comparison {
  private static final String WITHOUT = "without";
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  DataStartBench() {
    super(5, WITHOUT, "memory", "disk");
  }

  @Override
  protected boolean takesBaseline() {
    return false;
  }

  @Override
  protected void measure(List<String> selected) {
    run(selected, rounds(), DataStartBench::measureMember);
  }

  private static void measureMember(Trial trial) throws IOException {
    // Vert.x would load the service providers of the other products on the class path.
    List<String> command =
        ChildProcess.java(
            ClusterBench.FLAGS,
            trial.classPath(jar -> false),
            StartedMember.class,
            List.of(config(trial).encode()));
    try (ChildProcess member = ChildProcess.answering(command, trial.file("member.log"))) {
      JsonObject times = member.answer(PATIENCE);
      times.fieldNames().forEach(name -> trial.add(name, times.getDouble(name)));
      ProcessCost cost = new ProcessCost(member.pid());
      trial.add("Resident memory, MiB", cost.rssKb() / 1024.0);
      trial.add("Heap, MiB", cost.heapAfterGcKb() / 1024.0);
    }
  }

  private static JsonObject config(Trial trial) {
    JsonObject config =
        JsonObject.of(
            "gossip", JsonObject.of("host", "127.0.0.1"),
            "storage", JsonObject.of("file", trial.file("gossip.db").toString()));
    if (!trial.system.equals(WITHOUT)) {
      config.put("sharedData", trial.system).put("expectNodes", 1);
    }
    if (trial.system.equals("disk")) {
      config.put("dataDirectory", trial.file("raft").toString());
    }
    return config;
  }
}

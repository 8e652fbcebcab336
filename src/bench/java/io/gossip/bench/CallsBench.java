package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;

/** Collects the times of {@link CallsRun}, from a new process in each round. */
@Command(name = "calls", description = "Compares the ways to ask all of 30 members.")
final class CallsBench extends Comparison {
  CallsBench() {
    super(3, "requestAll", "query");
  }

  @Override
  protected boolean takesBaseline() {
    return false;
  }

  @Override
  protected void measure(List<String> selected) {
    run(selected, rounds(), CallsBench::measureCalls);
  }

  private static void measureCalls(Trial trial) throws IOException {
    List<String> command =
        ChildProcess.java(
            ClusterBench.FLAGS,
            trial.classPath(jar -> false),
            CallsRun.class,
            List.of(trial.system));
    try (ChildProcess process = ChildProcess.answering(command, trial.file("members.log"))) {
      for (int call = 0; call < CallsRun.CALLS; call++) {
        JsonObject times = process.answer(ChildProcess.UNLIMITED);
        trial.add(
            call == 0 ? "First call ends, ms" : "Later call ends, ms", times.getDouble("end"));
        if (call > 0) {
          trial.add("Its last response arrives, ms", times.getDouble("lastResponse"));
        }
      }
    }
  }
}

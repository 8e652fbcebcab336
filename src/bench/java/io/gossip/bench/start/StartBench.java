package io.gossip.bench.start;

import io.gossip.bench.ChildProcess;
import io.gossip.bench.Comparison;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** Measures the CPU time that the three verticles add to the start of an application. */
@Command(
    name = "start",
    description = "Measures the CPU time that the three verticles add to a start.")
public final class StartBench extends Comparison {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final String NO_EVENTS = "-Dio.netty.jfr.enabled=false";

  StartBench() {
    super(11, "floor", "gossip", "cds");
  }

  @Override
  protected void measure(List<String> selected) {
    run(selected, rounds(), StartBench::measureStarts);
  }

  private static void measureStarts(Trial trial) throws IOException, InterruptedException {
    List<String> flags = trial.system.equals("cds") ? withArchive(trial) : List.of();
    JsonObject first = start(trial, flags, "gossip.db");
    trial.add("JVM and Vert.x alone, ms", first.getDouble("vertx"));
    trial.add("Added to a first start, ms", first.getDouble("all"));
    trial.add("Of that, the store, ms", first.getDouble("store"));
    trial.add(
        "Added with an existing database, ms", start(trial, flags, "gossip.db").getDouble("all"));
  }

  /** Follows the manual's recipe for class data sharing, and returns the flags of later starts. */
  private static List<String> withArchive(Trial trial) throws IOException, InterruptedException {
    Path archive = trial.file("start.log").resolveSibling("app.jsa");
    if (!Files.exists(archive)) {
      start(trial, List.of(NO_EVENTS, "-XX:ArchiveClassesAtExit=" + archive), "training.db");
    }
    // Without -Xshare:on, Java would ignore an unusable archive, and the result would be
    // mislabeled.
    return List.of(NO_EVENTS, "-XX:SharedArchiveFile=" + archive, "-Xshare:on");
  }

  private static JsonObject start(Trial trial, List<String> flags, String database)
      throws IOException, InterruptedException {
    Class<?> main = trial.system.equals("floor") ? Floor.class : StartedApplication.class;
    // Vert.x would load the service providers of the other products on the class path.
    List<String> command =
        ChildProcess.java(
            flags, trial.classPath(jar -> false), main, List.of(trial.file(database)));
    try (ChildProcess application = ChildProcess.answering(command, trial.file("start.log"))) {
      JsonObject figures = application.answer(PATIENCE);
      if (!application.endsWithin(PATIENCE)) {
        throw new IOException("the application did not exit; see " + trial.file("start.log"));
      }
      return figures;
    }
  }
}

package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The process of a {@link ClusterRun}, which is advanced one of its {@link Turns} at a time. */
@NullMarked
final class ClusterProcess implements AutoCloseable {
  static final String FIGURES = "FIGURES ";
  static final String PROGRESS = "PROGRESS ";

  /** How Java reports an uncaught exception. */
  private static final String PROBLEM = "Exception in thread \"main\" ";

  private final String manager;
  private final Process process;
  private final BufferedReader output;
  private final Consumer<String> progress;
  private @Nullable String figures;
  private String problem = "no output";
  private boolean waiting;

  ClusterProcess(String manager, List<String> command, Consumer<String> progress)
      throws IOException {
    this.manager = manager;
    this.progress = progress;
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    output = process.inputReader();
  }

  String manager() {
    return manager;
  }

  /** Runs one turn, and returns whether the process wants another. */
  boolean turn() throws IOException {
    if (waiting && process.isAlive()) {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
    }
    String line = output.readLine();
    while (line != null && !line.equals(Turns.WAITING)) {
      if (line.startsWith(PROGRESS)) {
        progress.accept(line.substring(PROGRESS.length()));
      }
      figures = line.startsWith(FIGURES) ? line.substring(FIGURES.length()) : figures;
      problem = line.startsWith(PROBLEM) ? line.substring(PROBLEM.length()) : problem;
      line = output.readLine();
    }
    waiting = line != null;
    return waiting;
  }

  /** The results, after the last turn. */
  JsonObject figures() throws IOException, InterruptedException {
    if (figures == null) {
      throw new IOException("the benchmark with " + manager + " did not finish: " + problem);
    }
    if (process.waitFor() != 0) {
      progress.accept("keeping only the figures so far, because the run failed: " + problem);
    }
    return new JsonObject(figures);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}

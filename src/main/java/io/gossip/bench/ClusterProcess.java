package io.gossip.bench;

import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The process of a {@link ClusterRun}, which is advanced one of its {@link Turns} at a time. */
@NullMarked
final class ClusterProcess implements AutoCloseable {
  static final String FIGURES = "FIGURES ";
  static final String PROGRESS = "PROGRESS ";

  /** How Java reports an uncaught exception. */
  private static final String PROBLEM = "Exception in thread \"main\" ";

  private static final Pattern WAITING = Pattern.compile("^(" + Turns.WAITING + ")$");

  /** A turn bounds its own waits, which depend on the plan. */
  private static final Duration UNLIMITED = Duration.ofMillis(Long.MAX_VALUE);

  private final String manager;
  private final ChildProcess process;
  private final Consumer<String> progress;
  private volatile @Nullable String figures;
  private volatile String problem = "no output";
  private boolean waiting;

  ClusterProcess(String manager, List<String> command, Consumer<String> progress)
      throws IOException {
    this.manager = manager;
    this.progress = progress;
    process =
        new ChildProcess(
            new ProcessBuilder(command).redirectErrorStream(true), WAITING, this::read);
  }

  private void read(String line) {
    if (line.startsWith(PROGRESS)) {
      progress.accept(line.substring(PROGRESS.length()));
    } else if (line.startsWith(FIGURES)) {
      figures = line.substring(FIGURES.length());
    } else if (line.startsWith(PROBLEM)) {
      problem = line.substring(PROBLEM.length());
    }
  }

  String manager() {
    return manager;
  }

  /** Runs one turn, and returns whether the process wants another. */
  boolean turn() throws IOException {
    if (waiting && process.alive()) {
      process.send("");
    }
    waiting = process.next(UNLIMITED).isPresent();
    return waiting;
  }

  /** The results, after the last turn. */
  JsonObject figures() throws IOException {
    if (figures == null) {
      throw new IOException("the benchmark with " + manager + " did not finish: " + problem);
    }
    if (process.ended().join() != 0) {
      progress.accept("keeping only the figures so far, because the run failed: " + problem);
    }
    return JsonFormat.object(figures);
  }

  @Override
  public void close() {
    process.close();
  }
}

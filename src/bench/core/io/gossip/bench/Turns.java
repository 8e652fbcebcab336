package io.gossip.bench;

import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the measuring node of a cluster take turns with those of other clusters. The node prints
 * {@link #WAITING} and continues when it reads a byte. It ends when its input does.
 */
@NullMarked
final class Turns {
  static final String FIGURES = "FIGURES ";
  static final String PROGRESS = "PROGRESS ";
  private static final String WAITING = "WAITING";

  /** How Java reports an uncaught exception. */
  private static final String PROBLEM = "Exception in thread \"main\" ";

  private static final Pattern REPORTS =
      Pattern.compile(
          "^(" + WAITING + "$|(" + String.join("|", FIGURES, PROGRESS, PROBLEM) + ").*)");

  private final Semaphore granted = new Semaphore(0);

  private Turns() {}

  /** The order of the systems in a round, counted from 1. Each round starts with another one. */
  static List<String> order(List<String> systems, int round) {
    List<String> order = new ArrayList<>(systems);
    Collections.rotate(order, 1 - round);
    return order;
  }

  /** Starts a measuring node, whose first turn begins at once. */
  static ChildProcess launch(List<String> command) throws IOException {
    return new ChildProcess(
        new ProcessBuilder(command).redirectErrorStream(true), REPORTS, line -> {});
  }

  /** Lets a node take one turn. Returns its figures if that was its last. */
  static Optional<JsonObject> grant(ChildProcess node, String manager, Consumer<String> progress)
      throws IOException {
    if (node.lastAnswer().equals(WAITING) && node.alive()) {
      node.send("");
    }
    String figures = "";
    String problem = "no output";
    while (node.next(ChildProcess.UNLIMITED).isPresent()) {
      String line = node.lastAnswer();
      if (line.equals(WAITING)) {
        return Optional.empty();
      } else if (line.startsWith(PROGRESS)) {
        progress.accept(line.substring(PROGRESS.length()));
      } else if (line.startsWith(FIGURES)) {
        figures = line.substring(FIGURES.length());
      } else {
        problem = line.substring(PROBLEM.length());
      }
    }
    if (figures.isEmpty()) {
      throw new IOException("the benchmark with " + manager + " did not finish: " + problem);
    }
    if (node.ended().join() != 0) {
      progress.accept("keeping only the figures so far, because the run failed: " + problem);
    }
    return Optional.of(JsonFormat.object(figures));
  }

  /** Starts to read the standard input. */
  static Turns start() {
    Turns turns = new Turns();
    Thread reader = new Thread(turns::read, "turns");
    reader.setDaemon(true);
    reader.start();
    return turns;
  }

  /** Ends this turn, and waits for the next. */
  void await() {
    System.out.println(WAITING);
    granted.acquireUninterruptibly();
  }

  private void read() {
    try {
      while (System.in.read() >= 0) {
        granted.release();
      }
    } catch (IOException e) {
      System.err.println("Cannot read the standard input: " + e.getMessage());
    }
    System.exit(1);
  }
}

package io.gossip.bench;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A process of a {@link Comparison}. It reads one step per line, and answers in lines of JSON. */
public final class Worker implements AutoCloseable {
  private static final Pattern ANSWER = Pattern.compile("^(\\{.*)");

  private final Path log;
  private final Duration patience;
  private final ChildProcess process;

  /**
   * Starts the process.
   *
   * @param patience the longest wait for an answer or a shutdown
   * @param lines receives every line of output, on another thread
   */
  public Worker(ProcessBuilder command, Path log, Duration patience, Consumer<String> lines)
      throws IOException {
    this.log = log;
    this.patience = patience;
    process = new ChildProcess(command.redirectError(log.toFile()), ANSWER, lines);
  }

  /** The command of a JVM like this one, with the same class path. */
  public static ProcessBuilder java(List<String> flags, Class<?> main, List<?> arguments) {
    return new ProcessBuilder(ChildProcess.java(flags, main, arguments));
  }

  /** A port that the kernel gives to no other socket before a worker binds it. */
  public static int freePort() throws IOException {
    return ClusterBench.freePorts(1).get(0);
  }

  public long pid() {
    return process.pid();
  }

  void begin(String step) throws IOException {
    try {
      process.send(step);
    } catch (IOException e) {
      throw new IOException("a process has ended; see " + log, e);
    }
  }

  public JsonObject answer() throws IOException {
    return process.next(patience).map(JsonObject::new).orElseThrow(() -> failure("answer"));
  }

  public JsonObject run(String step) throws IOException {
    begin(step);
    return answer();
  }

  /** Sends SIGTERM and waits for the orderly shutdown. */
  public void stop() throws IOException, InterruptedException {
    process.terminate();
    if (!process.endsWithin(patience)) {
      throw failure("stop");
    }
  }

  private IOException failure(String verb) {
    return new IOException("a process did not " + verb + "; see " + log);
  }

  @Override
  public void close() {
    process.close();
  }
}

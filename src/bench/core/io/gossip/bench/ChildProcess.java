package io.gossip.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossip.isolation.JsonFormat;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A process that a benchmark talks to in lines of text. It ends with this JVM at the latest. */
@NullMarked
public final class ChildProcess implements AutoCloseable {
  public static final Pattern NO_ANSWERS = Pattern.compile("(?!)");
  public static final Pattern JSON_ANSWERS = Pattern.compile("^(\\{.*)");

  /** For a process that bounds its own waits. */
  public static final Duration UNLIMITED = Duration.ofMillis(Long.MAX_VALUE);

  private static final String RAFT_LOG_LEVEL = "org.slf4j.simpleLogger.log.io.microraft";
  private static final int SIGNAL_SECONDS = 10;
  private static final Set<ChildProcess> OPEN = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> OPEN.forEach(ChildProcess::close), "bench-children"));
  }

  private final Process process;
  private final @Nullable File log;
  private final Thread reader;

  /** An empty element marks the end of the output. */
  private final BlockingQueue<Optional<String>> answers = new LinkedBlockingQueue<>();

  private volatile String lastLine = "no output";
  private String lastAnswer = "";

  /**
   * Starts the process.
   *
   * @param answer finds the lines that {@link #next} waits for; its first group is the answer
   * @param lines receives every line, on a thread of this object
   */
  public ChildProcess(ProcessBuilder command, Pattern answer, Consumer<String> lines)
      throws IOException {
    process = command.start();
    log = command.redirectError().file();
    OPEN.add(this);
    reader = new Thread(() -> read(answer, lines), "output-of-" + process.pid());
    reader.setDaemon(true);
    reader.start();
  }

  /** Starts a process that answers in lines of JSON, and writes its errors to a log. */
  public static ChildProcess answering(List<String> command, Path log) throws IOException {
    return new ChildProcess(
        new ProcessBuilder(command).redirectError(log.toFile()), JSON_ANSWERS, line -> {});
  }

  /** Runs a process, kills it when the time is up, and returns its exit code. */
  public static int run(ProcessBuilder command, Duration patience, Consumer<String> lines)
      throws IOException, InterruptedException {
    try (ChildProcess child = new ChildProcess(command, NO_ANSWERS, lines)) {
      if (child.endsWithin(patience)) {
        child.reader.join(patience.toMillis());
      } else {
        child.kill();
      }
      return child.ended().join();
    }
  }

  /** The command line of a JVM like this one, with the same class path and MicroRaft log level. */
  public static List<String> java(List<String> flags, Class<?> main, List<?> arguments) {
    return java(flags, System.getProperty("java.class.path"), main, arguments);
  }

  public static List<String> java(
      List<String> flags, String classPath, Class<?> main, List<?> arguments) {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.add("-D" + RAFT_LOG_LEVEL + "=" + System.getProperty(RAFT_LOG_LEVEL, "error"));
    line.addAll(flags);
    line.addAll(List.of("-cp", classPath, main.getName()));
    arguments.forEach(argument -> line.add(argument.toString()));
    return line;
  }

  public long pid() {
    return process.pid();
  }

  public void send(String line) throws IOException {
    try {
      process.getOutputStream().write((line + "\n").getBytes(UTF_8));
      process.getOutputStream().flush();
    } catch (IOException e) {
      throw new IOException(failure("read its input"), e);
    }
  }

  /** Waits for the next answer of a process with {@link #JSON_ANSWERS}. */
  public JsonObject answer(Duration patience) throws IOException {
    return next(patience)
        .map(JsonFormat::object)
        .orElseThrow(() -> new IOException(failure("answer")));
  }

  private String failure(String verb) {
    return "process "
        + pid()
        + " did not "
        + verb
        + (log != null && log.isFile() ? "; see " + log : ": " + lastLine);
  }

  /** Waits for the next answer. Empty if the output ends first, or the time is up. */
  Optional<String> next(Duration patience) {
    try {
      Optional<String> answer = answers.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
      if (answer == null) {
        return Optional.empty();
      }
      answer.ifPresentOrElse(text -> lastAnswer = text, () -> answers.add(answer));
      return answer;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  String lastAnswer() {
    return lastAnswer;
  }

  String lastLine() {
    return lastLine;
  }

  boolean alive() {
    return process.isAlive();
  }

  /** Completes with the exit code. */
  CompletableFuture<Integer> ended() {
    return process.onExit().thenApply(Process::exitValue);
  }

  /** Waits for the process to end, and returns whether it has. */
  public boolean endsWithin(Duration patience) throws InterruptedException {
    return process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Sends SIGKILL, without waiting. */
  void kill() {
    process.destroyForcibly();
  }

  /** Sends SIGTERM, and waits for the orderly shutdown. */
  public void stop(Duration patience) throws IOException, InterruptedException {
    // Process.destroy would also close the input, which ends a worker at once.
    process.toHandle().destroy();
    if (!endsWithin(patience)) {
      throw new IOException(failure("stop"));
    }
  }

  /** Sends SIGSTOP. The kernel still accepts the process's packets and connections. */
  void pause() throws IOException, InterruptedException {
    signal("STOP");
  }

  void resume() throws IOException, InterruptedException {
    signal("CONT");
  }

  /** Uses the shell's {@code kill}, because small systems have no program of that name. */
  private void signal(String name) throws IOException, InterruptedException {
    Process kill =
        new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + process.pid())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    if (!kill.waitFor(SIGNAL_SECONDS, TimeUnit.SECONDS) || kill.exitValue() != 0) {
      throw new IOException("cannot send SIG" + name + " to child process " + process.pid());
    }
  }

  /** Reads to the end, so that a full pipe never blocks the process. */
  private void read(Pattern answer, Consumer<String> lines) {
    try (BufferedReader output = process.inputReader(UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        lastLine = line;
        lines.accept(line);
        Matcher found = answer.matcher(line);
        if (found.find()) {
          answers.add(Optional.of(found.group(1)));
        }
      }
    } catch (IOException e) {
      lastLine = e.toString();
    } finally {
      answers.add(Optional.empty());
    }
  }

  /** Also kills the descendants, because a suspended one cannot notice that its parent is gone. */
  @Override
  public void close() {
    List<ProcessHandle> descendants = alive() ? process.descendants().toList() : List.of();
    kill();
    descendants.forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
    OPEN.remove(this);
  }
}

package io.gossip.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs commands, and starts and ends processes. The benchmarks compile it without JUnit. */
public final class Processes {
  private static final int KILL_SECONDS = 20;
  private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
  }

  private Processes() {}

  /** Only {@link #runWithSeparateErrors} fills {@code errors}. */
  public record Result(int exitCode, String output, String errors) {}

  /**
   * Runs a command to completion and captures both streams as its output. If the command redirects
   * its output to a file, that file is kept.
   *
   * @throws IOException if it does not exit in time
   */
  public static Result run(ProcessBuilder command, long seconds)
      throws IOException, InterruptedException {
    return run(command, seconds, "");
  }

  /** Also writes {@code input} to the command's standard input. */
  public static Result run(ProcessBuilder command, long seconds, String input)
      throws IOException, InterruptedException {
    return capture(command.redirectErrorStream(true), seconds, input);
  }

  public static Result runWithSeparateErrors(ProcessBuilder command, long seconds)
      throws IOException, InterruptedException {
    return capture(command.redirectErrorStream(false), seconds, "");
  }

  /** Runs a command that must exit with 0, and returns its output. */
  public static String runChecked(ProcessBuilder command, long seconds)
      throws IOException, InterruptedException {
    Result result = run(command, seconds);
    if (result.exitCode() != 0) {
      throw new IOException(
          command.command() + " exited with " + result.exitCode() + ": " + result.output());
    }
    return result.output();
  }

  // Uses files, because reading a pipe has no timeout.
  private static Result capture(ProcessBuilder command, long seconds, String input)
      throws IOException, InterruptedException {
    Redirect requested = command.redirectOutput();
    Path temporary = Files.createTempFile("command", ".out");
    File output = requested.file() == null ? temporary.toFile() : requested.file();
    File errors = Files.createTempFile("command", ".err").toFile();
    try {
      Process process = start(command.redirectOutput(output).redirectError(errors));
      try {
        if (!input.isEmpty()) {
          try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
          }
        }
        if (!process.waitFor(seconds, SECONDS)) {
          throw new IOException(
              "%s did not exit within %d s: %s%s"
                  .formatted(command.command(), seconds, read(output), read(errors)));
        }
        return new Result(process.exitValue(), read(output), read(errors));
      } finally {
        killTree(process);
      }
    } finally {
      command.redirectOutput(requested); // The caller may run it again.
      delete(temporary.toFile());
      delete(errors);
    }
  }

  // Windows can report the exit of a process before it has closed the files of that process.
  private static void delete(File file) {
    if (!file.delete()) {
      file.deleteOnExit();
    }
  }

  private static String read(File file) throws IOException {
    return Lines.withLf(new String(Files.readAllBytes(file.toPath()), UTF_8));
  }

  /** Starts a process that is killed when this JVM exits, because an aborted run closes nothing. */
  public static Process start(ProcessBuilder command) throws IOException {
    Process process = command.start();
    RUNNING.removeIf(earlier -> !earlier.isAlive());
    RUNNING.add(process);
    return process;
  }

  /** Returns the exit code, or fails with {@code details} if the process does not exit in time. */
  public static int awaitExit(Process process, long seconds, Object details)
      throws InterruptedException {
    if (!process.waitFor(seconds, SECONDS)) {
      throw new AssertionError("Still running after " + seconds + " s: " + details);
    }
    return process.exitValue();
  }

  /** Fails with the contents of the log unless the process exits with 0 in time. */
  public static void awaitSuccess(Process process, long seconds, Path log)
      throws IOException, InterruptedException {
    if (!process.waitFor(seconds, SECONDS) || process.exitValue() != 0) {
      throw new AssertionError(
          process + " did not succeed within " + seconds + " s:\n" + read(log.toFile()));
    }
  }

  /** Sends SIGTERM to the processes and their descendants, and kills those that remain. */
  public static void stop(List<Process> processes, long graceSeconds) {
    for (Process process : processes) {
      process.descendants().forEach(ProcessHandle::destroy);
      process.destroy();
    }
    for (Process process : processes) {
      if (!exits(process, graceSeconds)) {
        killTree(process);
      }
    }
  }

  /** Sends SIGKILL and waits for the exit. */
  public static void kill(Process process) {
    kill(process, KILL_SECONDS);
  }

  public static void kill(Process process, long seconds) {
    if (!exits(process.destroyForcibly(), seconds)) {
      throw new IllegalStateException("Process " + process.pid() + " did not exit after SIGKILL");
    }
  }

  /** Also kills the descendants, which a killed shell would leave running. */
  public static void killTree(Process process) {
    List<ProcessHandle> descendants =
        process.isAlive() ? process.descendants().toList() : List.of();
    process.destroyForcibly(); // First, so that a script cannot start its next command.
    descendants.forEach(ProcessHandle::destroyForcibly);
    kill(process);
  }

  // Ignores interrupts, so that a test that has timed out still cleans up.
  private static boolean exits(Process process, long seconds) {
    return !process.isAlive()
        || process.onExit().completeOnTimeout(null, seconds, SECONDS).join() != null;
  }
}

package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.harness.Processes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.condition.OS;

/** A command on a pseudoterminal, created by {@code script} of util-linux. */
final class PseudoTerminal implements AutoCloseable {
  private static final Path SCRIPT = Path.of("/usr/bin/script");
  private static final int SECONDS = 120;

  private final Process process;
  private final StringBuilder seen = new StringBuilder();

  private PseudoTerminal(Process process) {
    this.process = process;
  }

  /**
   * Starts a command.
   *
   * @param words a shell command line, which may contain redirections
   */
  static PseudoTerminal of(String... words) throws IOException {
    Assumptions.assumeTrue(
        OS.LINUX.isCurrentOs() && Files.exists(SCRIPT), "script (util-linux) is not installed");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // A shell starts background jobs with SIGINT ignored, which all their descendants inherit.
    String command =
        String.format(
            "exec env --default-signal=INT %s -XX:TieredStopAtLevel=1 -cp '%s' %s %s",
            java,
            System.getProperty("java.class.path"),
            Main.class.getName(),
            String.join(" ", words));
    Process process =
        Processes.start(
            new ProcessBuilder(SCRIPT.toString(), "-qefc", command, "/dev/null")
                .redirectErrorStream(true));
    // A read cannot be interrupted, but ends with the process.
    CompletableFuture.delayedExecutor(SECONDS, TimeUnit.SECONDS)
        .execute(() -> Processes.killTree(process));
    return new PseudoTerminal(process);
  }

  PseudoTerminal type(String keys) throws IOException {
    OutputStream in = process.getOutputStream();
    in.write(keys.getBytes(StandardCharsets.UTF_8));
    in.flush();
    return this;
  }

  /** Reads the output until it contains this text. */
  PseudoTerminal await(String text) throws IOException {
    InputStream out = process.getInputStream();
    while (seen.indexOf(text) < 0) {
      int next = out.read();
      assertTrue(next >= 0, text + " is missing in " + seen);
      seen.append((char) next);
    }
    return this;
  }

  /** Waits for the process to exit, and returns its exit code. */
  int exit() throws IOException, InterruptedException {
    seen.append(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    return process.waitFor();
  }

  String seen() {
    return seen.toString();
  }

  @Override
  public void close() {
    Processes.killTree(process);
  }
}

package io.gossip.cli.common;

import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The user's terminal. {@link System#console} is missing if the output is redirected. */
public final class Tty {
  private static final File DEVICE = new File("/dev/tty");

  private Tty() {}

  private static Optional<Console> console() {
    return Optional.ofNullable(System.console());
  }

  /** Whether both input and output are a terminal. */
  public static boolean interactive() {
    return console().filter(Console::isTerminal).isPresent();
  }

  /** Whether the input comes from a terminal, wherever the output goes. */
  public static boolean typed() throws IOException, InterruptedException {
    return DEVICE.exists() ? run(Redirect.INHERIT, "test -t 0") : interactive();
  }

  /**
   * Prompts for a value without echoing it.
   *
   * @throws CommandFailed if echo cannot be disabled, or the terminal was closed
   */
  public static String secret(String prompt)
      throws IOException, InterruptedException, CommandFailed {
    if (!DEVICE.exists()) {
      char[] typed = console().orElseThrow(Tty::nothing).readPassword("%s", prompt);
      if (typed == null) {
        throw nothing();
      }
      return new String(typed);
    }
    Redirect terminal = Redirect.from(DEVICE);
    // Ctrl-C must not leave the terminal with echo disabled.
    Thread restore = new Thread(() -> show(terminal), "show-input");
    Runtime.getRuntime().addShutdownHook(restore);
    try (OutputStream out = new FileOutputStream(DEVICE);
        InputStream in = new FileInputStream(DEVICE)) {
      if (!run(terminal, "stty -echo")) {
        throw new CommandFailed(
            "cannot disable terminal echo; pipe the value to standard input instead");
      }
      out.write(prompt.getBytes(StandardCharsets.UTF_8));
      String line = line(in);
      out.write('\n');
      return line;
    } finally {
      show(terminal);
      Runtime.getRuntime().removeShutdownHook(restore);
    }
  }

  private static String line(InputStream in) throws IOException, CommandFailed {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw nothing();
      }
      line.write(next);
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  private static CommandFailed nothing() {
    return new CommandFailed("no input was entered");
  }

  private static void show(Redirect terminal) {
    try {
      run(terminal, "stty echo");
    } catch (IOException e) {
      System.err.println("cannot restore terminal echo (run stty echo): " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean run(Redirect input, String command)
      throws IOException, InterruptedException {
    return new ProcessBuilder("/bin/sh", "-c", command)
            .redirectInput(input)
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }
}

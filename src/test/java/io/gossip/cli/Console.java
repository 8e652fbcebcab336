package io.gossip.cli;

import static io.gossip.harness.Lines.withLf;

import java.io.PrintWriter;
import java.io.StringWriter;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/** One command run in this JVM, with what it wrote. */
public record Console(int exit, String out, String err) {
  public static Console run(String... args) {
    return run(Main.commandLine(args), args);
  }

  /** Runs a command of {@code src/bench/bench.sh}. */
  public static Console runBench(String... args) {
    return run(BenchMain.commandLine(), args);
  }

  private static Console run(CommandLine commands, String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exit =
        commands
            // On Windows, picocli assumes a terminal whenever TERM is set, as in Git Bash.
            .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF))
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(args);
    return new Console(exit, withLf(out.toString()), withLf(err.toString()));
  }
}

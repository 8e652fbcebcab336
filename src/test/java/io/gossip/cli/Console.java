package io.gossip.cli;

import static io.gossip.harness.Lines.withLf;

import java.io.PrintWriter;
import java.io.StringWriter;

/** One command run in this JVM, with what it wrote. */
public record Console(int exit, String out, String err) {
  public static Console run(String... args) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exit =
        Main.commandLine(args)
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(args);
    return new Console(exit, withLf(out.toString()), withLf(err.toString()));
  }
}

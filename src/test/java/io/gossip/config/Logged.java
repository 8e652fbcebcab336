package io.gossip.config;

import static io.gossip.harness.Lines.withLf;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Captures the log, which slf4j-simple writes to standard error. */
public final class Logged {
  private Logged() {}

  public static String during(Runnable action) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream original = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      action.run();
    } finally {
      System.setErr(original);
    }
    return withLf(log.toString(UTF_8));
  }
}

package io.gossip.harness;

/** Lets tests expect the same output on every system. */
public final class Lines {
  private Lines() {}

  /** Replaces this system's line separator with LF. */
  public static String withLf(String output) {
    return output.replace(System.lineSeparator(), "\n");
  }
}

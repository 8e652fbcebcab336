package io.gossip.interop;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The {@code serf} of this machine: what {@code SERF} names, or the one on the {@code PATH}. */
public final class SerfProgram {
  private SerfProgram() {}

  /** Skips the test if Serf is not installed. */
  public static Path path() {
    return InstalledProgram.require("SERF", "serf");
  }

  public static ProcessBuilder process(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(path().toString()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    // It would name another agent than the one that a test means.
    builder.environment().remove("SERF_RPC_ADDR");
    return builder;
  }
}

package io.gossip.cli;

import io.gossip.ChildJvm;
import io.gossip.harness.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The runnable jar that the build made, run the way users run it. */
public final class Jar {
  private static final int SECONDS = 60;

  private Jar() {}

  /** One command that ends by itself, with what it wrote. */
  static Console run(Path folder, String command, String... options)
      throws IOException, InterruptedException {
    return run(process(folder, command, options));
  }

  static Console run(ProcessBuilder builder) throws IOException, InterruptedException {
    Processes.Result result = Processes.runWithSeparateErrors(builder, SECONDS);
    return new Console(result.exitCode(), result.output(), result.errors());
  }

  public static ProcessBuilder process(Path folder, String command, String... options) {
    List<String> line = ChildJvm.command("-Dstdout.encoding=" + StandardCharsets.UTF_8);
    line.addAll(List.of("-jar", System.getProperty("gossip.jar"), command));
    line.addAll(List.of(options));
    ProcessBuilder builder = new ProcessBuilder(line).directory(folder.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("GOSSIP_"));
    return builder;
  }
}

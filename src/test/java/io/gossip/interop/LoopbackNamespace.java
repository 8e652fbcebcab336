package io.gossip.interop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.harness.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A network namespace whose only interface is loopback, so its processes reach no other host. */
final class LoopbackNamespace implements AutoCloseable {
  private final Path nsenter;

  /** Keeps the namespace alive until its standard input is closed. */
  private final Process holder;

  private final List<Process> started = new ArrayList<>();

  /** Creates the namespace, or skips the test if that is not possible. */
  LoopbackNamespace() throws IOException, InterruptedException {
    String unshare = InstalledProgram.assume("unshare").toString();
    String ip = InstalledProgram.assume("ip").toString();
    nsenter = InstalledProgram.assume("nsenter");
    assumeTrue(InstalledProgram.succeeds(unshare, "-n", "true"), "network namespaces need root");
    String script = "\"$0\" link set lo up && echo up && exec cat";
    holder =
        Processes.start(
            new ProcessBuilder(unshare, "-n", "sh", "-c", script, ip).redirectErrorStream(true));
    assertEquals("up", holder.inputReader().readLine());
  }

  /** Starts a process that is killed when the namespace is closed. */
  Process start(ProcessBuilder program, Path log) throws IOException {
    Process process =
        Processes.start(inside(program).redirectErrorStream(true).redirectOutput(log.toFile()));
    started.add(process);
    return process;
  }

  /** Runs a command to completion. */
  Processes.Result run(List<String> command) throws IOException, InterruptedException {
    return Processes.run(inside(new ProcessBuilder(command)), 60);
  }

  private ProcessBuilder inside(ProcessBuilder program) {
    List<String> command =
        new ArrayList<>(List.of(nsenter.toString(), "-n", "-t", Long.toString(holder.pid())));
    command.addAll(program.command());
    return program.command(command);
  }

  @Override
  public void close() {
    started.add(holder);
    started.forEach(Processes::kill);
  }
}

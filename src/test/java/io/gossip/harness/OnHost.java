package io.gossip.harness;

import java.io.IOException;
import java.util.Optional;

/** A process that can be paused, and that does not outlive the tests. */
public final class OnHost {
  private Optional<Process> process = Optional.empty();

  public synchronized Process start(ProcessBuilder builder) throws IOException {
    Process started = Processes.start(builder);
    process = Optional.of(started);
    return started;
  }

  public synchronized Optional<Process> process() {
    return process;
  }

  public void kill() throws InterruptedException {
    process().ifPresent(Processes::kill);
  }

  /** Kills the process without waiting. */
  public void end() {
    process().ifPresent(Process::destroyForcibly);
  }

  public void signal(String name) throws IOException, InterruptedException {
    Optional<Process> running = process().filter(Process::isAlive);
    if (running.isPresent()) {
      Processes.runChecked(
          new ProcessBuilder("sh", "-c", "kill -" + name + " " + running.get().pid()), 20);
    }
  }
}

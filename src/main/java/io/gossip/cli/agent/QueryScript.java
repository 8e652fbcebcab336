package io.gossip.cli.agent;

import io.gossip.cli.common.AgentApi;
import io.gossip.cli.common.CommandFailed;
import io.gossip.config.Variable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A command of {@code --on-query}, and its runs that have not ended. All calls block. */
final class QueryScript {
  /** Variables that must not be passed on to other programs. */
  static final Set<String> SECRET_VARIABLES =
      Set.of(Variable.ENCRYPT.variable(), Variable.GOSSIP.variable(), AgentApi.PASSWORD);

  private static final long POLL_MILLIS = 2;

  private final String command;
  private final @Nullable String key;
  private final Set<Process> running = ConcurrentHashMap.newKeySet();

  /**
   * Creates a script.
   *
   * @param key the cluster key, which a configuration file can take from a variable of any name
   */
  QueryScript(String command, @Nullable String key) {
    this.command = command;
    this.key = key;
  }

  /**
   * Runs it once.
   *
   * @param input comes on its stdin
   * @param environment set besides that of the agent, whose secrets it does not get
   * @param limit bytes of its stdout that are kept; more is read and dropped
   * @param millis after which it is killed with all that it has started
   * @return what it wrote on stdout until it exited; its background jobs keep running
   * @throws CommandFailed if it was killed or ended with another code than 0
   */
  byte[] run(byte[] input, Map<String, String> environment, int limit, long millis)
      throws IOException, InterruptedException, CommandFailed {
    ProcessBuilder builder =
        new ProcessBuilder("/bin/sh", "-c", command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().keySet().removeAll(SECRET_VARIABLES);
    builder.environment().values().removeIf(value -> key != null && value.contains(key));
    builder.environment().putAll(environment);
    Process process = builder.start();
    running.add(process);
    // On another thread, so that a command that does not read its input still times out.
    Thread thread = new Thread(() -> feed(process, input), "on-query-stdin");
    thread.setDaemon(true);
    thread.start();
    try {
      byte[] output = output(process, limit, millis);
      if (process.exitValue() != 0) {
        throw new CommandFailed("the query handler exited with status " + process.exitValue());
      }
      return output;
    } catch (TimeoutException e) {
      throw new CommandFailed("the query handler timed out after " + millis + " ms", e);
    } catch (IOException e) {
      throw new CommandFailed("cannot read the output of the query handler: " + e, e);
    } finally {
      running.remove(process);
      kill(process);
    }
  }

  /** Ends all runs. */
  void close() {
    running.forEach(QueryScript::kill);
  }

  /** What it has started goes first: it would hold on to the pipes. */
  private static void kill(Process process) {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  /** It need not read what it is asked. */
  private static void feed(Process process, byte[] input) {
    try (OutputStream stdin = process.getOutputStream()) {
      stdin.write(input);
    } catch (IOException e) {
      // It has closed its stdin, or ended.
    }
  }

  /** Never blocks in a read, because a background job can keep the pipe open after the exit. */
  private static byte[] output(Process process, int limit, long millis)
      throws IOException, InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    InputStream stdout = process.getInputStream();
    ByteArrayOutputStream kept = new ByteArrayOutputStream();
    do {
      // Checked before the read, which then includes everything that the command wrote.
      boolean exited = !process.isAlive();
      byte[] read = stdout.readNBytes(stdout.available());
      kept.write(read, 0, Math.min(read.length, limit - kept.size()));
      if (exited) {
        return kept.toByteArray();
      }
      if (read.length == 0) {
        process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
      }
    } while (System.nanoTime() - deadline < 0);
    throw new TimeoutException();
  }
}

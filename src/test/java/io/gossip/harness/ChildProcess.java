package io.gossip.harness;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.ChildJvm;
import io.gossip.Owner;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * A named node that runs as one process at a time. One thread starts and stops it; any thread may
 * call it. A subclass adds the commands of its {@link Application}.
 */
public class ChildProcess {
  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  private final String name;
  private final Path log;
  private final String web;
  private final OnHost control = new OnHost();
  private CompletableFuture<Process> shutdown;
  private volatile Process process;
  private volatile CommandPipe pipe;
  private volatile boolean running;
  private volatile String authorization = "";

  /** {@code web} is the host and port of the HTTP API. */
  public ChildProcess(String name, Path log, String web) throws IOException {
    this.name = name;
    this.log = Files.writeString(log, "");
    this.web = web;
  }

  /** A JVM with times in its log. The arguments are further options, the class and its own. */
  public static ProcessBuilder java(int heapMiB, String classPath, String... arguments) {
    List<String> command =
        ChildJvm.command(
            "-Xmx" + heapMiB + "m",
            "-XX:+ExitOnOutOfMemoryError",
            "-Dorg.slf4j.simpleLogger.showDateTime=true",
            "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS",
            "-Dorg.slf4j.simpleLogger.log.io.microraft=error",
            "-cp",
            classPath);
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** {@code output} receives the lines that are not responses, on another thread. */
  public void start(ProcessBuilder command, Consumer<String> output) throws IOException {
    process = control.start(command.redirectError(Redirect.appendTo(log.toFile())));
    pipe = new CommandPipe(process, output);
    running = true;
  }

  public String name() {
    return name;
  }

  public String web() {
    return web;
  }

  /** The standard error of all processes so far. */
  public String log() throws IOException {
    return Files.readString(log);
  }

  /** Whether the test has started the process and not told it to end. */
  public boolean running() {
    return running;
  }

  /** Unlike {@link #running}, this is also true during a shutdown. */
  public boolean alive() {
    return process != null && process.isAlive();
  }

  void checkRunning() {
    assertTrue(!running || alive(), () -> name + " exited unexpectedly; see " + log);
  }

  public void signal(String signal) throws IOException, InterruptedException {
    control.signal(signal);
  }

  /** Sends SIGKILL without waiting. */
  void sendKill() {
    running = false;
    if (alive()) {
      process.toHandle().destroyForcibly();
    }
  }

  public void kill() throws InterruptedException {
    sendKill();
    control.kill();
  }

  /** Sends SIGTERM and starts the grace period of {@link #awaitShutdown}. */
  public void terminate(int graceSeconds) {
    running = false;
    process.toHandle().destroy(); // Process.destroy would also close the pipes.
    shutdown = process.onExit().completeOnTimeout(null, graceSeconds, SECONDS);
  }

  public void awaitShutdown() {
    assertNotNull(shutdown.join(), name + " did not shut down within the grace period");
    assertEquals(128 + 15, process.exitValue(), "Exit code of " + name + " after SIGTERM");
  }

  /** Waits for a process that is expected to exit by itself. */
  public void awaitExit(int seconds) throws InterruptedException {
    running = false;
    Processes.awaitExit(process, seconds, name);
  }

  /** Sends a command to the application without waiting for it. */
  public void send(String command, Object... args) {
    pipe.send(command, args, new CompletableFuture<>());
  }

  /**
   * Runs a command of the application, and returns an object with its {@code result}.
   *
   * @throws InterruptedIOException if the command neither succeeded nor failed in time
   * @throws IOException if it failed or the process exited; a write may still have taken effect
   */
  public JsonObject call(long seconds, String command, Object... args) throws IOException {
    CompletableFuture<JsonObject> call = new CompletableFuture<>();
    pipe.send(command, args, call);
    JsonObject response = call.completeOnTimeout(null, seconds, SECONDS).join();
    if (response == null) {
      throw new InterruptedIOException(command + " on " + name + " neither succeeded nor failed");
    }
    if (response.containsKey("error")) {
      throw new IOException(command + " on " + name + ": " + response.getString("error"));
    }
    return response;
  }

  /** Sends a GET request to the HTTP API, as its owner if necessary. */
  public CompletableFuture<HttpResponse<String>> request(String path, int seconds) {
    return get(path, seconds)
        .thenCompose(
            response -> {
              if (response.statusCode() != 401) {
                return CompletableFuture.completedFuture(response);
              }
              try {
                authorization = Owner.bearer(response.body());
              } catch (IOException e) {
                return CompletableFuture.failedFuture(e);
              }
              return get(path, seconds);
            });
  }

  private CompletableFuture<HttpResponse<String>> get(String path, int seconds) {
    URI uri = URI.create("http://" + web + path);
    HttpRequest.Builder request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(seconds));
    if (!authorization.isEmpty()) {
      request.header("Authorization", authorization);
    }
    return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the body of a successful response of the HTTP API. */
  public JsonObject json(String path, int seconds) throws IOException, InterruptedException {
    try {
      HttpResponse<String> response = request(path, seconds).get();
      if (response.statusCode() != 200) {
        throw new IOException(path + " on " + name + ": " + response.body());
      }
      return new JsonObject(response.body());
    } catch (ExecutionException e) {
      throw new IOException(path + " on " + name + ": " + e.getCause(), e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}

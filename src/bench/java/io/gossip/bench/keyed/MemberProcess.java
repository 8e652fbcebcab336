package io.gossip.bench.keyed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;

/** Controls a {@link MemberMain}. */
final class MemberProcess implements AutoCloseable {
  static final List<String> JVM_FLAGS = List.of("-Xms256m", "-Xmx6g", "-XX:+UseParallelGC");

  private static final int PATIENCE_SECONDS = Integer.getInteger("patience", 100);

  private final MemberSetup setup;
  private final Path log;
  private final Process process;
  private final BufferedReader answers;

  /** Starts the process. Its first {@link #answer} says that it is ready. */
  MemberProcess(MemberSetup setup, Path log) throws IOException {
    this.setup = setup;
    this.log = log;
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_FLAGS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(MemberMain.class.getName());
    command.addAll(setup.arguments());
    process = new ProcessBuilder(command).redirectError(log.toFile()).start();
    answers = process.inputReader(UTF_8);
  }

  int number() {
    return setup.number();
  }

  long pid() {
    return process.pid();
  }

  Map<Row, Double> run(String command) throws Exception {
    process.getOutputStream().write((command + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
    return answer();
  }

  Map<Row, Double> answer() throws Exception {
    FutureTask<String> reading = new FutureTask<>(answers::readLine);
    new Thread(reading).start();
    String line;
    try {
      line = reading.get(PATIENCE_SECONDS, SECONDS);
    } catch (TimeoutException e) {
      throw failure("did not answer within " + PATIENCE_SECONDS + " s");
    }
    if (line == null) {
      throw failure("has ended");
    }
    Map<Row, Double> figures = new EnumMap<>(Row.class);
    for (String figure : line.isEmpty() ? new String[0] : line.split(" ")) {
      String[] parts = figure.split("=", 2);
      figures.put(Row.valueOf(parts[0]), Double.valueOf(parts[1]));
    }
    return figures;
  }

  /** Sends SIGTERM and waits for the orderly shutdown. */
  void stop() throws IOException, InterruptedException {
    process.toHandle().destroy(); // Process.destroy would also close the input.
    if (!process.waitFor(PATIENCE_SECONDS, SECONDS)) {
      throw failure("did not stop within " + PATIENCE_SECONDS + " s");
    }
  }

  private IOException failure(String what) {
    return new IOException("member " + setup.number() + " " + what + "; see " + log);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}

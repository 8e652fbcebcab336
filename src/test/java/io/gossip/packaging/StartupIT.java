package io.gossip.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.ChildJvm;
import io.gossip.harness.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the settings that shorten the start, by the classes that the JVM loads. */
class StartupIT {
  private static final int TIMEOUT_SECONDS = 180;
  private static final String LOG_CLASSES = "-Xlog:class+load:file=classes.log";
  private static final String RECORDER = "jdk.jfr.FlightRecorder";

  @TempDir private Path folder;
  private ChildProcess child;

  @BeforeEach
  void create() throws IOException {
    child = new ChildProcess("java", folder.resolve("java.log"), "");
  }

  @AfterEach
  void kill() throws InterruptedException {
    child.kill();
  }

  @Test
  void commandsLoadFlightRecorderOnlyOnRequest() throws Exception {
    warmUp();
    assertThat(source(RECORDER)).isEmpty();

    warmUp("-Dio.netty.jfr.enabled=true");
    assertThat(source(RECORDER)).isNotEmpty();
  }

  private void warmUp(String... options) throws Exception {
    List<String> command = ChildJvm.command(options);
    command.addAll(List.of(LOG_CLASSES, "-jar", System.getProperty("gossip.jar"), "warm-up"));
    child.start(new ProcessBuilder(command).directory(folder.toFile()), line -> {});
    child.awaitExit(TIMEOUT_SECONDS);
    assertThat(source("io.gossip.web.WebVerticle")).as(child.log()).isNotEmpty();
  }

  /** The log line that says where the latest JVM found the class; empty if it was not loaded. */
  private String source(String className) throws IOException {
    return Files.readAllLines(folder.resolve("classes.log")).stream()
        .filter(line -> line.contains(" " + className + " source: "))
        .findFirst()
        .orElse("");
  }
}

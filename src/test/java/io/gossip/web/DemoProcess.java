package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.Jar;
import io.gossip.harness.Processes;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code gossip demo} in a process of its own, with its dashboard on a free port. */
final class DemoProcess {
  private final Process process;
  private String url;

  DemoProcess(Path folder, Path log, String... options) throws IOException {
    ProcessBuilder builder = Jar.process(folder, "demo", options);
    builder.command().add("--web=127.0.0.1:0");
    builder.command().add(1, "-Djava.io.tmpdir=" + folder);
    Files.createDirectories(log.getParent());
    process = Processes.start(builder.redirectError(log.toFile()));
  }

  /** Opens the overview, and waits until the application runs. */
  Dashboard open(SystemChromium chromium) throws IOException {
    BufferedReader out = process.inputReader();
    out.readLine();
    url = out.readLine().replace("dashboard ", "");
    assertTrue(out.readLine().contains("started"));
    // When the demo shows another peer, a request for the previous one is refused.
    Dashboard page = new Dashboard(chromium, url).expects("status of 409").at("");
    assertThat(page.find(".demo-keys i")).hasCount(40);
    assertThat(page.find(".demo-singleton")).hasCount(1);
    return page;
  }

  String url() {
    return url;
  }

  void stop() throws InterruptedException {
    Processes.stop(List.of(process), 20);
  }
}

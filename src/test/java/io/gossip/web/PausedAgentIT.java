package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import io.gossip.cli.Jar;
import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.gossip.interop.LoopbackPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two agents with default options, of which {@code b} is stopped with SIGSTOP. */
@Timeout(180)
class PausedAgentIT extends InTheBrowser {
  private final List<Process> agents = new ArrayList<>();
  private final int seed = LoopbackPorts.next();
  @TempDir Path folder;
  private int portOfA;
  private int portOfB;

  @BeforeEach
  void start() throws Exception {
    portOfA = agent("a", seed);
    portOfB = agent("b", 0);
  }

  @AfterEach
  void stop() {
    agents.forEach(Processes::kill);
  }

  @Test
  void itsOwnPagesStayMarkedAsOld() throws Exception {
    try (Dashboard look = open(portOfB).expects("ERR_").at("")) {
      assertThat(look.find(".verdict")).containsText("Both members are alive");
      signal("STOP");
      Locator banner = look.find(".page > [role=alert]");
      assertThat(banner).containsText("No connection to b");
      look.page.evaluate(
          """
          () => new MutationObserver(() => {
            window.lookedLive ||= !document.querySelector('.page > [role=alert]') || !document.querySelector('main.old');
          }).observe(document.body, { subtree: true, childList: true, attributes: true })""");
      // The page gives up its connection after 16 to 18 seconds of silence.
      assertThat(banner).containsText(Pattern.compile(" for ([2-5]\\d s|\\d+ min)"));
      assertEquals(false, look.page.evaluate("Boolean(window.lookedLive)"));
      for (String page :
          List.of(
              "Services",
              "Shared data",
              "History",
              "Events",
              "Metrics",
              "Members",
              "Topology",
              "Latency",
              "Views",
              "List")) {
        look.find("nav a", page).click();
        assertThat(look.page).hasTitle(Pattern.compile("^No connection"));
        assertThat(
                look.find("main .empty")
                    .filter(
                        new Locator.FilterOptions()
                            .setHasNotText(Pattern.compile("^(Loading|Cannot load)"))))
            .hasCount(0);
      }
      look.find("[data-member='a'] a").click();
      assertThat(look.find("[aria-label='Shared state'] .empty"))
          .containsText("Cannot load the shared state");
      assertEquals(false, look.page.evaluate("Boolean(window.lookedLive)"));
      signal("CONT");
      assertThat(look.find(".link-button .word")).hasText("live");
      assertThat(look.find("[aria-label='Shared state']")).containsText("no application keys");
    }
  }

  @Test
  void thePauseExplainsItsFailureAndIsNotCalledFlapping() throws Exception {
    try (Dashboard look = open(portOfA).at("?member=b")) {
      assertThat(look.find(".member .now")).containsText("alive for");
      signal("STOP");
      // A member reports only a pause of several seconds.
      assertThat(look.find(".member .now")).hasText(Pattern.compile("failed for ([3-9]|\\d\\d) s"));
      signal("CONT");
      Pattern explanation = Pattern.compile("b reported that it was paused for \\d+\\sseconds");
      assertThat(look.find(".member")).containsText(explanation);
      assertThat(look.find(".member")).not().containsText("flapping");
      assertThat(look.find(".fact", "Version")).containsText(Pattern.compile("\\d+\\.\\d+"));
      look.find("nav.pages a", "History").click();
      assertThat(look.find(".summary")).containsText(explanation);
    }
  }

  private int agent(String name, int port) throws Exception {
    int web = LoopbackPorts.next();
    ProcessBuilder builder =
        Jar.process(
            folder,
            "agent",
            "--name=" + name,
            "--bind=127.0.0.1:" + port,
            "--join=127.0.0.1:" + seed,
            "--web=127.0.0.1:" + web);
    builder.command().add(1, "-Djava.io.tmpdir=" + folder);
    builder.environment().keySet().removeAll(List.of("RUNTIME_DIRECTORY", "XDG_RUNTIME_DIR"));
    Path log = folder.resolve(name + ".log");
    agents.add(Processes.start(builder.redirectErrorStream(true).redirectOutput(log.toFile())));
    new Poll(Duration.ofSeconds(60), 50)
        .untilValue(
            "the start of " + name,
            () -> Files.readString(log),
            text -> text.contains(" listens on"),
            () -> "");
    return web;
  }

  private Dashboard open(int port) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      Path token =
          files
              .filter(file -> file.getFileName().toString().matches(".*-" + port + "-.*\\.token"))
              .findAny()
              .orElseThrow();
      return new Dashboard(chromium, "http://127.0.0.1:" + port)
          .keeps(Files.readString(token).strip());
    }
  }

  private void signal(String name) throws Exception {
    Processes.runChecked(
        new ProcessBuilder("sh", "-c", "kill -" + name + " " + agents.getLast().pid()), 20);
  }
}

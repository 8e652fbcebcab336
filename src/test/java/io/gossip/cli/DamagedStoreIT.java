package io.gossip.cli;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import io.gossip.NoRetry;
import io.gossip.Owner;
import io.gossip.web.SystemChromium;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An agent whose database is damaged starts and serves, and says so once in its log, in health and
 * on the dashboard; the file is kept under a dated name.
 */
@Timeout(120)
@NoRetry
class DamagedStoreIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final String ASIDE = "a\\.db\\.damaged-\\d{8}-\\d{6}";

  /** SQLite's first page, which tells whose file it is. */
  private static final int PAGE = 4_096;

  @TempDir private Path folder;

  @Test
  void aDamagedFileIsSetAsideAndSaidEverywhere() throws Exception {
    String[] options = {"--name", "a", "--db", "a.db", "--bind", "127.0.0.1:0"};
    try (Agent before = Agent.start(folder, options)) {
      before.terminate();
      before.exitCode(PATIENCE);
    }
    byte[] damaged = Files.readAllBytes(folder.resolve("a.db"));
    Arrays.fill(damaged, PAGE, damaged.length, (byte) 'x');
    Files.write(folder.resolve("a.db"), damaged);
    Agent agent = Agent.start(folder, with(options, "--web", "127.0.0.1:0"));
    String problem;
    try (agent) {
      JsonObject ready = get(agent.dashboard() + "/health/ready");
      assertEquals("UP", ready.getString("status"), ready.encode());
      problem = ready.getJsonArray("problems").getString(0);
      assertTrue(problem.startsWith("store: "), problem);
      assertTrue(problem.contains("a.db."), problem);
      onTheDashboard(Owner.link(agent.dashboard()), problem);
      agent.terminate();
      agent.exitCode(PATIENCE);
    }
    try (Stream<Path> files = Files.list(folder)) {
      List<Path> aside =
          files.filter(file -> file.getFileName().toString().matches(ASIDE)).toList();
      assertEquals(1, aside.size(), aside.toString());
      assertArrayEquals(damaged, Files.readAllBytes(aside.get(0)));
    }
    String said = problem.substring("store: ".length());
    List<String> log = agent.lines();
    assertEquals(1, log.stream().filter(line -> line.contains(said)).count(), log.toString());
  }

  private static void onTheDashboard(String dashboard, String problem) {
    try (SystemChromium chromium = new SystemChromium()) {
      Page page = chromium.browser().newPage();
      page.navigate(dashboard);
      Locator notice =
          page.locator(".finding").filter(new Locator.FilterOptions().setHasText(problem));
      assertThat(notice)
          .isVisible(new LocatorAssertions.IsVisibleOptions().setTimeout(PATIENCE.toMillis()));
    }
  }

  private static String[] with(String[] options, String... more) {
    return Stream.of(options, more).flatMap(Stream::of).toArray(String[]::new);
  }

  private static JsonObject get(String url) throws Exception {
    HttpRequest request = Owner.request(url).timeout(PATIENCE).build();
    HttpClient http = HttpClient.newHttpClient();
    return new JsonObject(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
  }
}

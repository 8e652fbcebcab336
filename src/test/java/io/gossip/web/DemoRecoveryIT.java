package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import io.gossip.monitoring.health.Finding;
import io.gossip.monitoring.health.Health;
import io.gossip.monitoring.health.Severity;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * After a member of the demo returns from a cut or a pause, health blames no other member and is
 * soon {@code ok}. The page shows the health of one undisturbed member; the log covers all members.
 */
@Timeout(400)
class DemoRecoveryIT extends InTheBrowser {
  private static final Path OUTPUT = Path.of("target/screenshots/recovery");
  private static final long OK_WITHIN_MILLIS = 5_000;
  private static final long WATCH_MILLIS = 10_000;
  private static final long SAMPLE_MILLIS = 150;
  private static final long SCREENSHOT_MILLIS = 2_000;
  private static final Pattern LOG_LINE = Pattern.compile("(?m)^(\\d\\S+) ([A-Z]+) (.*)");
  private static final Pattern NO_QUORUM =
      Pattern.compile(
          "(?i)quorum (is |was )?lost|lost (the |its )?quorum|no quorum|not elected a leader"
              + "|counters are unavailable");

  /** Says where the fault had an effect, as in "requests sent on web-1 fail: api-1 was cut off". */
  private static final Pattern AFFECTED =
      Pattern.compile("(?i)\\b(sent|calls|ran|runs) on( both)? \\w+-\\d((, | and )\\w+-\\d)*");

  @TempDir private Path folder;
  private final Set<String> disturbed = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private DemoProcess demo;
  private Dashboard page;
  private List<String> members;
  private String scenario;

  @AfterEach
  void stop() throws InterruptedException {
    if (demo != null) {
      demo.stop();
    }
  }

  @Test
  void plainPeersRecoverFromCuts() throws IOException {
    disturbEachRole(false, "cut");
  }

  @Test
  void plainPeersRecoverFromPauses() throws IOException {
    disturbEachRole(false, "pause");
  }

  @Test
  void clusteredNodesRecoverFromCuts() throws IOException {
    disturbEachRole(true, "cut");
  }

  @Test
  void clusteredNodesRecoverFromPauses() throws IOException {
    disturbEachRole(true, "pause");
  }

  private void disturbEachRole(boolean clustered, String action) throws IOException {
    scenario = (clustered ? "clustered-" : "plain-") + action;
    demo = new DemoProcess(folder, log(), "--clustered=" + clustered);
    try (Dashboard opened = demo.open(chromium)) {
      page = opened;
      members = page.find(".demo-name strong").allTextContents();
      if (clustered) {
        assertThat(page.find(".is-tolerance")).containsText("1 more voter can fail");
      }
      awaitHealthy();
      String host = page.find(".demo-peer:has(.demo-singleton)").getAttribute("data-peer");
      boolean leads = clustered && host.equals(leader());
      disturb(action, host, leads ? "singleton-and-leader" : "singleton");
      if (clustered && !leads) {
        awaitHealthy();
        disturb(action, leader(), "leader");
      }
      awaitHealthy();
      disturb(action, ordinaryMember(), "ordinary");
      Locator history = page.at("?page=history").find("main");
      assertThat(history).containsText("is catching up");
      if (!clustered) {
        assertThat(history).containsText(Pattern.compile("billing.? ran on both .*" + host));
      }
      screenshot("history");
    } finally {
      violations.forEach(System.out::println);
    }
    assertTrue(violations.isEmpty(), () -> String.join("\n", violations));
  }

  private Path log() {
    return OUTPUT.resolve(scenario + ".log");
  }

  private void awaitHealthy() {
    assertThat(page.find(".health .verdict"))
        .containsText(
            "All 5 members are alive",
            new LocatorAssertions.ContainsTextOptions().setTimeout(60_000));
  }

  private String leader() {
    return get("cluster").getJsonObject("sharedData").getJsonObject("raft").getString("leader");
  }

  private String ordinaryMember() {
    return page.find(".picture [data-member]:not(:has(.is-leader, .is-singleton))").all().stream()
        .map(row -> row.getAttribute("data-member"))
        .filter(name -> !disturbed.contains(name))
        .findFirst()
        .orElseThrow();
  }

  private JsonObject get(String path) {
    APIResponse response = page.page.request().get(demo.url() + "/api/v1/" + path);
    assertEquals(200, response.status(), response::text);
    return new JsonObject(response.text());
  }

  private void disturb(String action, String victim, String role) throws IOException {
    disturbed.add(victim);
    page.find(".demo-peer[data-peer='" + victim + "']").click();
    page.find(".demo-actions .demo-" + action).click();
    assertThat(page.find(".picture [data-member='" + victim + "']"))
        .hasAttribute("data-state", "failed");
    screenshot(role + "-1-away");

    long left =
        get("demo")
            .getJsonArray("peers")
            .getJsonObject(members.indexOf(victim))
            .getLong("leftMillis");
    Recovery recovery = new Recovery(victim, System.currentTimeMillis() + left);
    page.page.waitForTimeout((double) left);
    recovery.watchUntil(SCREENSHOT_MILLIS);
    screenshot(role + "-2-returned");
    recovery.watchUntil(WATCH_MILLIS);
    screenshot(role + "-3-recovered");
    recovery.checkPageIsOk();
    recovery.checkLog();
    recovery.checkExplained(action);
    recovery.found.forEach(
        (text, times) ->
            violations.add(
                "%s of %s (%s), %d to %d ms after the return: %s"
                    .formatted(scenario, victim, role, times.getMin(), times.getMax(), text)));
  }

  private void screenshot(String name) {
    page.page.screenshot(
        new Page.ScreenshotOptions().setPath(OUTPUT.resolve(scenario + "-" + name + ".png")));
  }

  /** Collects the violations after one return, each with the times at which it was seen. */
  private final class Recovery {
    final Map<String, LongSummaryStatistics> found = new LinkedHashMap<>();
    private final String victim;
    private final long returnedAt;
    private final Set<String> titles = new HashSet<>();
    private long lastFindingAt;

    Recovery(String victim, long returnedAt) {
      this.victim = victim;
      this.returnedAt = returnedAt;
    }

    private long elapsed() {
      return System.currentTimeMillis() - returnedAt;
    }

    void watchUntil(long millis) {
      for (long at = elapsed(); at < millis; at = elapsed()) {
        for (Finding finding : Health.ofJson(get("health")).findings()) {
          titles.add(finding.title());
          lastFindingAt = at;
          String source = "finding " + finding.code();
          check(at, source, finding.title() + ". " + finding.text(), finding.members());
          if (at >= OK_WITHIN_MILLIS && finding.severity() != Severity.OK) {
            note(at, source + " keeps health from being ok: " + finding.line());
          }
        }
        for (String title : page.find(".health :is(h2, h3)").allTextContents()) {
          check(at, "the page", title, List.of());
        }
        page.page.waitForTimeout(SAMPLE_MILLIS);
      }
    }

    void checkExplained(String action) {
      String expected =
          victim
              + (action.equals("cut") ? " was cut off" : " was paused")
              + " for 1\\d s and is catching up";
      if (titles.stream().noneMatch(title -> title.matches(expected))) {
        note(elapsed(), "no finding says what happened: " + titles);
      }
      System.out.printf("%s of %s: last finding after %d ms%n", scenario, victim, lastFindingAt);
    }

    void checkPageIsOk() {
      Locator notOk = page.find(".health:not(.tone-alive) .verdict");
      notOk.allTextContents().forEach(text -> note(elapsed(), "the page is not ok: " + text));
    }

    void checkLog() throws IOException {
      List<MatchResult> lines = LOG_LINE.matcher(Files.readString(log())).results().toList();
      assertFalse(lines.isEmpty(), "the log has the expected format");
      for (MatchResult line : lines) {
        long at = Instant.parse(line.group(1)).toEpochMilli() - returnedAt;
        if (at >= 0 && List.of("WARN", "ERROR").contains(line.group(2))) {
          check(at, "the log", line.group(2) + " " + line.group(3), List.of());
        }
      }
    }

    /** Any mention of another member blames it, unless it is only affected by the victim. */
    private void check(long at, String source, String text, List<String> listed) {
      String claim = text.contains(victim) ? AFFECTED.matcher(text).replaceAll("") : text;
      Set<String> blamed =
          members.stream()
              .filter(name -> !name.equals(victim))
              .filter(name -> text.contains(name) ? claim.contains(name) : listed.contains(name))
              .collect(Collectors.toCollection(TreeSet::new));
      if (NO_QUORUM.matcher(text).find()) {
        note(at, source + " claims a lost quorum: " + text);
      } else if (!blamed.isEmpty()) {
        note(at, source + " blames " + blamed + ": " + text);
      }
    }

    private void note(long at, String violation) {
      found.computeIfAbsent(violation, any -> new LongSummaryStatistics()).accept(at);
    }
  }
}

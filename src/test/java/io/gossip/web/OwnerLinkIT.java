package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The link that a start logs, in Chromium. */
@Timeout(180)
class OwnerLinkIT extends InTheBrowser {
  private static final String MEMBER = ".picture [data-member]";

  @TempDir private Path folder;
  private DefaultMember member;
  private String url;

  @BeforeEach
  void open() {
    member = new DefaultMember(folder);
    url = "http://127.0.0.1:" + member.port;
  }

  @AfterEach
  void close() {
    member.close();
  }

  /** Returns the logged link. */
  private String start() throws Exception {
    member.start(DefaultMember.Entry.START);
    return member.link();
  }

  private String restart() throws Exception {
    member.stop();
    return start();
  }

  private Dashboard browser() {
    return new Dashboard(chromium, url).expects("Failed to load resource");
  }

  @Test
  void oneClickLastsThroughAReloadAndASecondTabUntilARestart() throws Exception {
    String link = start();
    try (Dashboard look = browser()) {
      look.page.navigate(link);
      assertThat(look.find(MEMBER)).hasCount(1);
      assertEquals(url + "/", look.page.url());
      look.page.reload();
      assertThat(look.find(MEMBER)).hasCount(1);
      Page tab = look.page.context().newPage();
      tab.navigate(url);
      assertThat(tab.locator(MEMBER)).hasCount(1);
      tab.locator(".actions-button").click();
      assertThat(tab.locator(".actions .do").first()).isEnabled();
      assertThat(tab.locator(".permit")).hasCount(0);

      String next = restart();
      assertNotEquals(link, next);
      look.page.bringToFront();
      assertThat(look.find(".entrance")).containsText("creates a new one each time it starts");
      assertTrue(Files.exists(look.tokenFile()));
      look.isAccessible();
      look.shotsOfWindow("token-after-restart");

      tab.navigate(next);
      assertThat(tab.locator(MEMBER)).hasCount(1);
      look.page.bringToFront();
      assertThat(look.find(MEMBER)).hasCount(1);
    }
  }

  /** A browser sends no token when it follows a link. */
  @Test
  void theLinksOfThePageOpen() throws Exception {
    String link = start();
    try (Dashboard look = browser()) {
      look.page.navigate(link);
      assertThat(look.find(MEMBER)).hasCount(1);
      assertThat(look.find("footer a")).hasCount(2);
      for (Locator each : look.find("a[href]").all()) {
        String target = (String) each.evaluate("link => link.href");
        assertEquals(200, look.page.request().get(target).status(), target);
      }
    }
  }

  @Test
  void theTokenOpensADashboardWithoutActions() throws Exception {
    member.web.put("actions", "off");
    start();
    try (Dashboard look = browser().at("")) {
      assertThat(look.find(".entrance")).containsText("proves that you run this peer");
      look.entersOwnerToken();
      assertThat(look.find(MEMBER)).hasCount(1);
      look.find(".actions-button").click();
      assertThat(look.find(".permit")).hasText("Actions are disabled (option actions).");
    }
  }

  @Test
  void besideALoginTheOwnerStillLearnsWhereTheNewTokenIs() throws Exception {
    String line = "ada:" + PasswordHash.of("lovelace", 10_000);
    member
        .web
        .put("actions", "on")
        .put("users", Files.writeString(folder.resolve("users"), line).toString());
    String link = start();
    try (Dashboard look = browser()) {
      look.page.navigate(link);
      assertThat(look.find(MEMBER)).hasCount(1);
      restart();
      assertThat(look.find(".entrance #field-user")).isFocused();
      look.isAccessible();
      look.shotsOfWindow("token-beside-login");
      look.entersOwnerToken();
      assertThat(look.find(MEMBER)).hasCount(1);
    }
  }

  /** The test itself may run in a container, so it removes that from the response. */
  @Test
  void outsideAContainerThePageAlsoPointsToTheLink() throws Exception {
    start();
    try (Dashboard look = browser()) {
      look.page.route(
          "**/api/v1/session",
          route -> {
            JsonObject session = new JsonObject(route.fetch().text());
            session.remove("containerExec");
            route.fulfill(new Route.FulfillOptions().setBody(session.encode()));
          });
      assertThat(look.at("").find(".entrance")).containsText("Open the link in its log");
      assertThat(look.find(".command")).hasText("cat " + look.tokenFile());
      look.shotsOfWindow("token");
    }
  }

  @Test
  void inAContainerThePageAndTheLogGiveTheCommandThatPrintsTheToken() throws Exception {
    member.environment.putAll(Map.of("KUBERNETES_SERVICE_HOST", "set", "HOSTNAME", "gossip-0"));
    start();
    try (Dashboard look = browser().at("")) {
      String command = "kubectl exec gossip-0 -- cat " + look.tokenFile();
      assertThat(look.find(".command")).hasText(command);
      assertTrue(member.log().contains(command), member.log());
      assertThat(look.find(".entrance")).not().containsText("Open the link");
      look.shotsOfWindow("token-in-container");
      look.entersOwnerToken();
      assertThat(look.find(MEMBER)).hasCount(1);
    }
  }
}

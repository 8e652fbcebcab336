package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.options.Cookie;
import examples.MountedDashboard;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.web.auth.PasswordHash;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A mounted dashboard in Chromium. */
@Timeout(180)
class GossipDashboardIT extends InTheBrowser {
  @TempDir private Path folder;
  private final Vertx vertx = Vertx.vertx();
  private final FakePeer peer =
      new FakePeer(vertx, "gossip", "r").with(FakePeer.member("api-1", 1, MemberState.ALIVE, 9));

  @AfterEach
  void close() throws Exception {
    vertx.close().await(30, SECONDS);
  }

  @Test
  void manualExampleServesTheDashboardAndManual() throws Exception {
    int port = MountedDashboard.start(vertx, "127.0.0.1", 0).await(30, SECONDS).actualPort();
    try (Dashboard browser = new Dashboard(chromium, "http://127.0.0.1:" + port)) {
      browser.expects("status of 401").at("gossip");
      browser.find("#field-token").fill("x".repeat(43));
      browser.page.keyboard().press("Enter");
      assertThat(browser.find(".wrong")).containsText("Invalid token.");
      browser.shots("mounted-token");
      browser.entersOwnerToken();
      showsAJoin(browser);
      browser.shots("mounted");
      leaves(browser);
      assertEquals("orders", browser.page.evaluate("fetch('/orders').then(r => r.text())"));
      browser.expects("status of 404").at("gossip/docs/dashboard.html"); // There is no favicon.
      assertThat(browser.find("#mount")).isVisible();
    }
  }

  @Test
  void loginWorksOverHttp2BehindApplicationHandlers() throws Exception {
    Path users =
        Files.writeString(folder.resolve("users"), "ada:" + PasswordHash.of("secret", 10_000));
    TestCertificate tls = TestCertificate.in(folder, "tls");
    HostApplication application = new HostApplication(vertx);
    application
        .server
        .setSsl(true)
        .setUseAlpn(true)
        .setCompressionSupported(true)
        .setKeyCertOptions(
            new PemKeyCertOptions()
                .setCertPath(tls.certificate().toString())
                .setKeyPath(tls.key().toString()));
    application.start(
        new WebOptions().setActions("on").setReading("login").setUsers(users.toString()),
        HttpVersion.HTTP_2,
        application::commonHandlers);
    try (Dashboard browser =
        new Dashboard(chromium, "https://127.0.0.1:" + application.port() + "/gossip")) {
      browser.expects("status of 401").at("");
      assertEquals(
          "h2",
          browser.page.evaluate("performance.getEntriesByType('navigation')[0].nextHopProtocol"));
      browser.find("#field-user").fill("ada");
      browser.find("#field-password").fill("secret");
      browser.page.keyboard().press("Enter");
      showsAJoin(browser);
      leaves(browser);
      Cookie session =
          browser.page.context().cookies().stream()
              .filter(cookie -> cookie.name.startsWith("gossip-session"))
              .findFirst()
              .orElseThrow();
      assertTrue(session.secure && session.httpOnly);
      assertEquals("/gossip/api/v1", session.path);
    }
  }

  private void showsAJoin(Dashboard browser) {
    assertThat(browser.find(".picture [data-member]")).hasCount(1);
    peer.happens(MemberEventType.JOIN, FakePeer.member("api-2", 2, MemberState.ALIVE, 0), "news");
    assertThat(browser.find(".picture [data-member]")).hasCount(2);
  }

  private void leaves(Dashboard browser) {
    browser.find(".actions-button").click();
    browser.find(".actions .do", "Leave the").click();
    browser.find("dialog .go").click();
    assertThat(browser.find(".result")).containsText("api-1 has left the cluster.");
    assertEquals(List.of("leave"), peer.commands());
  }
}

package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import io.gossip.SpeedLimits;
import io.gossip.member.MemberState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dashboard in Chromium, behind a load balancer that passes each request to any member. */
@Timeout(300)
class LoadBalancerIT extends InTheBrowser {
  /** Collects each state of the connection indicator from now on. */
  private static final String RECORD_STATES =
      """
      () => {
        const word = document.querySelector(".link-button .word");
        window.states = new Set([word.textContent]);
        new MutationObserver(() => states.add(word.textContent)).observe(word, { childList: true });
      }
      """;

  @TempDir private Path folder;
  private final BalancedCluster cluster = new BalancedCluster();
  private Dashboard browser;
  private String url;
  private int updates;

  private void start(String setting) throws Exception {
    url = cluster.start(folder, setting);
    browser = new Dashboard(chromium, url).expects("status of 409");
  }

  @AfterEach
  void close() throws Exception {
    try (cluster) {
      if (browser != null) {
        browser.close();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"form, balance roundrobin, 20", "jwt, balance random(1), 4", "form, mode tcp, 4"})
  void everyLoadIsLiveAndEveryActionReachesTheNamedMember(String login, String setting, int loads)
      throws Exception {
    start(setting);
    if (login.equals("jwt")) {
      browser.page.setExtraHTTPHeaders(
          Map.of("authorization", cluster.members.get("web-1").bearer("operator")));
    } else {
      logIn("operator");
    }
    for (int load = 0; load < loads; load++) {
      browser.at(login + "/");
      assertLive();
      String named = named();
      assertThat(browser.page).hasTitle(Pattern.compile(named + " · storefront$"));
      leave();
      assertThat(browser.find(".result")).containsText(named + " has left the cluster.");
      assertEquals(Set.of(named), departed());
      cluster.members.get(named).gossip.client().rejoin().await(30, SECONDS);
    }
  }

  @Test
  void thePageStaysLiveThroughARollingUpdate() throws Exception {
    start("");
    browser.expects("ERR_").expects("status of 50").expects("status of 404");
    logIn("admin");
    assertLive();
    assertThat(browser.find(".who h1")).hasText("storefront · 3 members");
    browser.shots("balanced");
    browser.page.evaluate(RECORD_STATES);
    for (int i = 0; i < 3; i++) {
      String old = named();
      cluster.add();
      cluster.drain(old);
      cluster.stop(old);
      assertThat(browser.find(".is-moved")).containsText("no longer reached " + old);
      assertLive();
    }
    assertEquals(false, browser.page.evaluate("states.has('stale')"));
    browser.shots("balanced-moved");
    browser.isAccessible();
  }

  @Test
  void anOpenDialogDoesNotFollowThePageToAnotherMember() throws Exception {
    start("");
    logIn("admin");
    assertLive();
    String named = named();
    openLeaveDialog();
    cluster.drain(named);
    assertThat(browser.find(".who .self")).not().hasText(named);
    assertThat(browser.find("dialog .effect")).containsText(named + " will notify");
    browser.shotsOfWindow("balanced-dialog");
    browser.find("dialog .go").click();
    assertThat(browser.find(".result")).containsText("Nothing was sent.");
    assertEquals(Set.of(), departed());
  }

  @Test
  void theAttemptsOfAnActionAreBoundedAndExplained() throws Exception {
    start(
        """
        use-server web-2 if METH_POST { hdr(x-gossip-member) web-1 }
        use-server web-1 if METH_POST
        """);
    logIn("admin");
    assertLive();
    AtomicInteger attempts = new AtomicInteger();
    browser.page.onRequest(request -> attempts.addAndGet(request.url().endsWith("/leave") ? 1 : 0));
    leave();
    assertThat(browser.find(".result")).containsText("enable sticky sessions");
    browser.shotsOfWindow("balanced-unreachable");
    assertEquals(24, attempts.get());
    assertEquals(Set.of(), departed());
  }

  @Test
  void anActionThatMayHaveTakenEffectIsNotRepeated() throws Exception {
    start("");
    logIn("admin");
    assertLive();
    AtomicInteger attempts = new AtomicInteger();
    browser
        .expects("status of 504")
        .page
        .route(
            "**/leave",
            route -> {
              attempts.incrementAndGet();
              route.fulfill(new Route.FulfillOptions().setStatus(504));
            });
    leave();
    assertThat(browser.find(".result")).containsText("status 504");
    assertEquals(1, attempts.get());
  }

  /** Members of earlier releases also respond to requests that name another member. */
  @Test
  void responsesOfOtherMembersAreNeverShown() throws Exception {
    start("http-request del-header x-gossip-member");
    logIn("reader");
    assertLive();
    String named = named();
    for (int i = 0; i < 6; i++) {
      browser.find(".link-button").click();
      browser.find(".pause").click();
      browser.find(".resume").click();
      assertLive();
      assertEquals(named, named());
    }
  }

  @Test
  void theStreamPassesTheLoginAgainWithinAMinuteUnnoticed() throws Exception {
    start("");
    logIn("reader");
    assertLive();
    String named = named();
    browser.page.evaluate(RECORD_STATES);
    long opened = System.nanoTime();
    Request renewal =
        browser.page.waitForRequest(
            request -> request.url().contains("events?run="),
            new Page.WaitForRequestOptions().setTimeout(90_000),
            () -> {});
    SpeedLimits.assertWithin(60_000, (System.nanoTime() - opened) / 1_000_000, "The stream");
    assertEquals(named, renewal.headers().get("x-gossip-member"));
    assertLive();
    assertEquals(List.of("live"), browser.page.evaluate("[...states]"));

    var login = browser.page.context().cookies();
    browser.page.context().clearCookies();
    assertThat(browser.find(".entrance")).isVisible();
    browser.page.context().addCookies(login);
    assertLive();

    browser.page.context().clearCookies();
    assertThat(browser.find(".entrance")).containsText("Your login has ended");
    browser.shots("balanced-login-ended");
    browser.find(".entrance button", "Reload").click();
    submitLogin("guest");
    assertThat(browser.find(".entrance"))
        .containsText("The application gives guest no dashboard role.");
  }

  @Test
  void theOwnerTokenPassesAProxysPasswordAndLastsAsLongAsItsMember() throws Exception {
    start("http-request auth unless { http_auth(staff) }");
    browser.page.unrouteAll();
    String withPassword = url.replace("//", "//proxy:secret@");
    // The browser keeps this password as if the user had entered it.
    browser.expects("status of 404").page.navigate(withPassword + "/ready");
    List<Integer> statuses = new ArrayList<>();
    browser.page.onResponse(response -> statuses.add(response.status()));
    browser.page.navigate(withPassword + "/token/");
    assertThat(browser.find(".entrance")).containsText("Several members respond at this address.");
    browser.shots("balanced-token");
    browser.isAccessible();
    browser
        .find("#field-token")
        .fill(cluster.members.get("web-2").dashboard.ownerToken().orElseThrow());
    browser.page.keyboard().press("Enter");
    assertLive();
    browser.page.reload();
    assertLive();
    leave();
    assertThat(browser.find(".result")).containsText("web-2 has left the cluster.");
    assertEquals(Set.of("web-2"), departed());
    assertFalse(statuses.contains(401), "a 401 makes the browser ask for the password again");
    cluster.drain("web-2");
    assertThat(browser.find(".entrance")).containsText("Use the application's login");
  }

  @Test
  void theOwnerTokenPassesAProxyThatRemovesUnknownHeaders() throws Exception {
    start("http-request del-header x-gossip-token");
    browser.at("token/#token=" + cluster.members.get("web-2").dashboard.ownerToken().orElseThrow());
    assertLive();
    leave();
    assertThat(browser.find(".result")).containsText("web-2 has left the cluster.");
    assertEquals(Set.of("web-2"), departed());
  }

  private void logIn(String user) {
    browser.at("form/");
    submitLogin(user);
  }

  private void submitLogin(String user) {
    browser.find("[name=username]").fill(user);
    browser.find("[name=password]").fill(LoginApplication.PASSWORD);
    browser.find("button").click();
    browser.page.waitForURL("**/form/");
  }

  private String named() {
    return browser.find(".who .self").textContent();
  }

  /** The page's own claim is not enough: a new event must appear. */
  private void assertLive() throws Exception {
    assertThat(browser.find(".link-button .word")).hasText("live");
    assertTrue(cluster.members.containsKey(named()), named());
    LoginApplication member = cluster.members.get(named());
    String event = "update-" + ++updates + "-sent";
    member
        .site
        .asking(
            "/jwt/api/v1/event",
            "{\"name\":\"" + event + "\"}",
            "authorization",
            member.bearer("admin"))
        .await(30, SECONDS);
    assertThat(browser.find(".event[data-type='user-event']", event).first()).isVisible();
  }

  private void openLeaveDialog() {
    browser.find(".actions-button").click();
    browser.find(".actions .do", "Leave the").click();
  }

  private void leave() {
    openLeaveDialog();
    browser.find("dialog .go").click();
  }

  private Set<String> departed() throws Exception {
    Set<String> names = new HashSet<>();
    for (String name : cluster.members.keySet()) {
      if (cluster.self(name).state() != MemberState.ALIVE) {
        names.add(name);
      }
    }
    return names;
  }
}

package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import io.gossip.SpeedLimits;
import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.vertx.core.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(strings = {"leastconn", "random", "roundrobin"})
  void twentyActionsReachTheNamedMemberBehindHaproxy(String algorithm) throws Exception {
    start("balance " + algorithm);
    actAloneAndAmongOtherPages();
  }

  @Test
  void twentyActionsReachTheNamedMemberBehindNginx() throws Exception {
    cluster.start(folder, "");
    try (Nginx nginx = cluster.nginx(folder, "least_conn")) {
      url = "http://127.0.0.1:" + nginx.port;
      try (Dashboard behindNginx = new Dashboard(chromium, url).expects("status of 409")) {
        browser = behindNginx;
        actAloneAndAmongOtherPages();
      } finally {
        browser = null;
      }
    }
  }

  /** The streams of three pages would load all members equally, so the page is alone at first. */
  private void actAloneAndAmongOtherPages() throws Exception {
    logIn("admin");
    assertLive();
    String named = named();
    for (int round = 1; round <= 20; round++) {
      assertTagReaches(named, "a" + round);
    }
    Page tab = browser.page.context().newPage();
    tab.navigate(url + "/form/");
    try (Dashboard other = new Dashboard(chromium, url).expects("status of 409")) {
      other.page.setExtraHTTPHeaders(
          Map.of("authorization", cluster.members.get("web-1").bearer("reader")));
      other.at("jwt/");
      for (int round = 1; round <= 5; round++) {
        assertTagReaches(named, "b" + round);
      }
      for (Page page : List.of(browser.page, tab, other.page)) {
        assertThat(page.locator(".event", new Page.LocatorOptions().setHasText(lastUpdate())))
            .isVisible();
        assertThat(page.locator(".is-moved")).hasCount(0);
      }
    }
  }

  private void assertTagReaches(String member, String tag) throws Exception {
    openTagDialog(tag);
    assertLive();
    browser.find("dialog .go").click();
    assertThat(browser.find(".result")).containsText(tag + "=done");
    browser.find("dialog .go").click();
    assertEquals(Set.of(member), withTag(tag));
  }

  @Test
  void thePageDoesNotWaitForAMemberThatHasStopped() throws Exception {
    start("");
    browser.expects("ERR_").expects("status of 50");
    // With this clock, the time for a busy member never ends.
    browser.page.clock().setFixedTime(System.currentTimeMillis());
    logIn("reader");
    assertLive();
    String old = named();
    cluster.stop(old);
    assertThat(browser.find(".is-moved")).containsText("no longer reached " + old);
    assertLive();
  }

  @Test
  void thePageAvoidsABusierMemberAndAnActionForItSaysSo() throws Exception {
    start("balance leastconn");
    logIn("admin");
    assertLive();
    String busy = named();
    openTagDialog("first");
    List<Route> held = new ArrayList<>();
    browser.page.route("**/tags/update", held::add);
    browser.find("dialog .go").click();
    browser.page.waitForCondition(() -> !held.isEmpty());
    HttpClient load = cluster.members.get(busy).vertx.createHttpClient();
    cluster.occupy(busy, load);
    browser.page.unroute("**/tags/update");
    held.forEach(Route::resume);

    assertThat(browser.find(".result")).containsText("Requests for " + busy + " reached only");
    assertThat(browser.find(".result")).containsText("may be busier than the others");
    assertEquals(Set.of(), withTag("first"));
    browser.find("dialog .go").click();
    assertThat(browser.find(".is-moved")).containsText("no longer reached " + busy);
    assertLive();

    browser.page.reload();
    assertLive();
    assertNotEquals(busy, named());
    openTagDialog("second");
    browser.find("dialog .go").click();
    assertThat(browser.find(".result")).containsText("second=done");
    assertEquals(Set.of(named()), withTag("second"));
    load.close().await(30, SECONDS);
  }

  @Test
  void aLongActionDoesNotMoveThePageAwayFromItsMember() throws Exception {
    start("balance leastconn");
    logIn("admin");
    assertLive();
    String named = named();
    browser.find(".actions-button").click();
    browser.find(".actions .do", "Send a query").click();
    browser.find("#field-name").fill("unanswered");
    browser.find("#field-millis").selectOption("15 seconds");
    browser.find("dialog .go").click();
    browser.find("dialog .go", "Send query").click();
    assertThat(browser.find(".result"))
        .containsText(
            "No responses", new LocatorAssertions.ContainsTextOptions().setTimeout(60_000));
    assertLive();
    assertEquals(named, named());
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
    // After 24 quick attempts, the page pauses for 125 ms on average until 3 s have passed.
    assertTrue(attempts.get() >= 24 && attempts.get() < 72, attempts + " attempts");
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

  /** Behind a proxy that removes the header, a member responds to requests that name another. */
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
    start("balance first"); // Like sticky sessions, this lets the page keep its stream.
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLoginInASecondTabReturnsToThePage(boolean afterARecheck) throws Exception {
    start("");
    logIn("reader");
    assertLive();
    browser.page.context().clearCookies();
    assertThat(browser.find(".entrance")).containsText("Your login has ended");
    Page tab = browser.page.context().newPage();
    tab.navigate(url + "/login");
    if (afterARecheck) {
      browser.page.waitForResponse("**/login", () -> {});
    }
    tab.locator("[name=username]").fill("reader");
    tab.locator("[name=password]").fill(LoginApplication.PASSWORD);
    tab.locator("button").click();
    assertThat(tab).hasURL(url + "/form/");
    assertLive();
  }

  @Test
  void afterALogoutThePageGivesNoAdviceOnOtherCredentials() throws Exception {
    start("");
    logIn("reader");
    assertLive();
    browser.page.context().clearCookies();
    assertThat(browser.find(".entrance")).containsText("Your login has ended");
    assertThat(browser.find(".entrance .notice")).hasCount(0);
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
    updates++;
    String event = lastUpdate();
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

  private String lastUpdate() {
    return "update-" + updates + "-sent";
  }

  /** Leaves the dialog at its confirmation. */
  private void openTagDialog(String tag) {
    browser.find(".actions-button").click();
    browser.find(".actions .do", "Change tags").click();
    browser.find("dialog button", "Add a tag").click();
    browser.find(".pair:last-of-type input").first().fill(tag);
    browser.find(".pair:last-of-type input").last().fill("done");
    browser.find("dialog .go").click();
    assertThat(browser.find("dialog .effect")).containsText(tag);
  }

  private Set<String> withTag(String tag) throws Exception {
    return membersThat(member -> member.tags().containsKey(tag));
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
    return membersThat(member -> member.state() != MemberState.ALIVE);
  }

  private Set<String> membersThat(Predicate<Member> condition) throws Exception {
    Set<String> names = new HashSet<>();
    for (String name : cluster.members.keySet()) {
      if (condition.test(cluster.self(name))) {
        names.add(name);
      }
    }
    return names;
  }
}

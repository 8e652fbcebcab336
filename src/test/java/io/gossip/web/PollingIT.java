package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Clock;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PageAssertions;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the page polls for events instead of holding a stream, and what it shows meanwhile. */
class PollingIT extends NineOnThePage {
  private final List<Request> streams = new ArrayList<>();
  private final List<Request> polls = new ArrayList<>();

  @BeforeEach
  void recordRequests() {
    look.expects("status of 409")
        .page
        .onRequest(
            request -> {
              if (request.url().contains("events?run=")) {
                boolean stream = request.headers().get("accept").equals("text/event-stream");
                (stream ? streams : polls).add(request);
              }
            });
  }

  @Test
  void withoutABalancerThePageHoldsAStreamAlsoAfterARestartUnderAnotherName() throws Exception {
    look.expects("ERR_").expects("status of 404").expects("status of 503").at("");
    look.page.waitForCondition(() -> !streams.isEmpty());
    assertShowsAFailure("api-5");
    assertEquals(List.of(), polls);

    int port = site.verticle.actualPort();
    site.close();
    peer.stop();
    peer = new FakePeer(vertx, "nine", "r2");
    peer.with(FakePeer.member("next-1", 1, MemberState.ALIVE, 0));
    site = new Site(vertx, new WebOptions().setPort(port).setAddress("nine").setReading("open"));
    look.page.waitForCondition(() -> streams.stream().anyMatch(PollingIT::isForTheSuccessor));
    assertFalse(polls.stream().anyMatch(PollingIT::isForTheSuccessor));
  }

  /** A load balancer may count a stream for seconds after the page has closed it. */
  @Test
  void aBalancerThatOnlyALaterRequestRevealsPreventsTheStream() {
    AtomicInteger sessions = new AtomicInteger();
    look.page.route(
        "**/session",
        route -> {
          if (sessions.incrementAndGet() == 6) {
            refuse(route);
          } else {
            route.resume();
          }
        });
    look.at("");
    look.page.waitForCondition(() -> polls.size() > 1);
    assertEquals(List.of(), streams);
  }

  @Test
  void thePageClosesItsStreamWhenItNoticesABalancer() {
    List<Request> aborted = new ArrayList<>();
    look.page.onRequestFailed(aborted::add);
    look.at("");
    look.page.waitForCondition(() -> !streams.isEmpty());
    refuseOnce("**/stats");
    look.page.waitForCondition(() -> aborted.containsAll(streams));
    assertShowsAFailure("api-5");
    assertFalse(polls.isEmpty());
    assertEquals(1, streams.size());
  }

  @Test
  void aPollingPageUsesThePeersClock() {
    long ahead = System.currentTimeMillis() + Duration.ofHours(5).toMillis();
    look.page.clock().install(new Clock.InstallOptions().setTime(ahead));
    openBehindABalancer();
    assertShowsAFailure("api-5");
    assertThat(look.find(".event .when").first()).hasText(Pattern.compile("^(now|\\d+ s)$"));
  }

  @Test
  void aPollingPageReportsAPeerThatStopsAndFollowsItsRestart() {
    look.expects("status of 503");
    openBehindABalancer();
    peer.stop();
    assertThat(look.find(".link-button .word")).hasText("stale");
    peer = new FakePeer(vertx, "nine", "r2");
    peer.with(FakePeer.member("api-1", 1, MemberState.ALIVE, 0));
    assertThat(look.find(".event[data-type='restart']")).isVisible();
    assertThat(look.find(".link-button .word")).hasText("live");
    assertEquals(List.of(), streams);
  }

  @Test
  void aBackgroundTabStillShowsAFailure() {
    look.page.addInitScript("Object.defineProperty(document, 'hidden', { value: true })");
    openBehindABalancer();
    fail("api-5");
    assertThat(look.page)
        .hasTitle(
            "1 failed · 8/9 alive · api-1",
            new PageAssertions.HasTitleOptions().setTimeout(60_000));
    assertEquals(List.of(), streams);
  }

  private void openBehindABalancer() {
    refuseOnce("**/members");
    look.at("");
    look.page.waitForCondition(() -> !polls.isEmpty());
    assertThat(look.find(".link-button .word")).hasText("live");
  }

  private void refuseOnce(String url) {
    look.page.route(url, PollingIT::refuse, new Page.RouteOptions().setTimes(1));
  }

  /** Responds as another member does. */
  private static void refuse(Route route) {
    route.fulfill(
        new Route.FulfillOptions().setStatus(409).setHeaders(Map.of("x-gossip-server", "other")));
  }

  private static boolean isForTheSuccessor(Request request) {
    return "next-1".equals(request.headers().get("x-gossip-member"));
  }

  private void assertShowsAFailure(String name) {
    fail(name);
    assertThat(look.find(".event").first()).containsText(name + " failed");
  }

  private void fail(String name) {
    peer.happens(MemberEventType.FAILED, FakePeer.changed(peer.known(name), MemberState.DEAD), "");
  }
}

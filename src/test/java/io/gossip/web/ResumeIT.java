package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PageAssertions;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the dashboard shows after it was paused, disconnected or in a background tab. */
class ResumeIT extends NineOnThePage {
  private static final Pattern STREAM = Pattern.compile(".*/api/v1/events\\?run=.*");
  private static final Pattern LIST = Pattern.compile(".*/api/v1/members$");

  @Test
  void aPartitionThatHealedDuringAPauseIsNoLongerShown() {
    look.at("");
    Member lost = peer.known("api-2");
    peer.happens(MemberEventType.SUSPECT, FakePeer.changed(lost, MemberState.SUSPECT), "");
    parts("suspected");
    assertThat(look.find(".verdict")).containsText("Partition");
    look.find(".link-button").click();
    look.find(".pause").click();
    peer.happens(MemberEventType.ALIVE, lost, "");
    parts("healed");
    look.find(".resume").click();
    assertThat(look.find(".verdict")).hasText("All 9 members are alive.");
  }

  @Test
  void showsEventsSentWhileTheStreamWasDisconnected() {
    AtomicInteger opened = new AtomicInteger();
    look.page.route(
        STREAM,
        route -> {
          if (opened.getAndIncrement() == 0) {
            peer.says(new JsonObject("{\"name\":\"deploy\",\"payload\":\"djI=\",\"lamport\":3}"));
            Dashboard.respond(route, "retry: 100\n\n");
          } else {
            untilNoted("deploy");
            route.resume();
          }
        });
    look.at("");
    assertThat(look.find(".event[data-type='user-event']")).containsText("deploy");
  }

  @Test
  void showsEventsSentBeforeTheStreamOpened() {
    look.page.route(
        STREAM,
        route -> {
          peer.says(new JsonObject("{\"name\":\"deploy\",\"payload\":\"djI=\",\"lamport\":3}"));
          untilNoted("deploy");
          route.resume();
        });
    look.at("");
    assertThat(look.find(".event[data-type='user-event']")).containsText("deploy");
  }

  @Test
  void backgroundTabsDoNotExhaustTheBrowsersSixConnections() {
    List<Page> tabs = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      Page tab = look.page.context().newPage();
      tab.addInitScript(
          "window.away = true;"
              + " Object.defineProperty(document, 'hidden', { get: () => window.away });");
      tab.navigate(site.verticle.url());
      assertThat(tab.locator(".picture [data-member]")).hasCount(9);
      tabs.add(tab);
    }
    Page tab = tabs.get(0);
    assertThat(look.at("").find(".picture [data-member]")).hasCount(9);
    assertThat(tab).hasTitle("9/9 alive · api-1");
    Member failed = FakePeer.changed(peer.known("api-5"), MemberState.DEAD);
    peer.happens(MemberEventType.FAILED, failed, "no answer");
    // A background tab polls every ten seconds.
    assertThat(tab)
        .hasTitle(
            "1 failed · 8/9 alive · api-1",
            new PageAssertions.HasTitleOptions().setTimeout(60_000));
    tab.evaluate("window.away = false; document.dispatchEvent(new Event('visibilitychange'))");
    assertThat(tab.locator(".link-button")).hasClass(Pattern.compile("is-live"));
    peer.says(new JsonObject("{\"name\":\"deploy\",\"payload\":\"djI=\",\"lamport\":3}"));
    assertThat(tab.locator(".event[data-type='user-event']")).isVisible();
  }

  @Test
  void resumingTwiceShowsEachEventOnce() {
    look.at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    List<Route> held = new ArrayList<>();
    look.page.route(LIST, held::add);
    for (int i = 0; i < 2; i++) {
      look.find(".link-button").click();
      look.find(".pause").click();
      look.find(".resume").click();
    }
    look.page.waitForCondition(() -> held.size() == 2);
    look.page.unroute(LIST);
    held.forEach(Route::resume);
    assertThat(look.find(".link-button")).hasClass(Pattern.compile("is-live"));
    for (String name : List.of("first", "second")) {
      peer.says(new JsonObject().put("name", name).put("payload", "").put("lamport", 3));
      assertThat(look.find(".event[data-type='user-event']", name).first()).isVisible();
    }
    assertThat(look.find(".event[data-type='user-event']", "first")).hasCount(1);
  }

  @Test
  void anUnansweredRequestIsRetried() {
    look.page.clock().install();
    List<Route> held = new ArrayList<>();
    look.page.route(LIST, held::add);
    look.at("");
    look.page.waitForCondition(() -> !held.isEmpty());
    look.page.unroute(LIST);
    look.page.clock().runFor(60_000);
    assertThat(look.find(".picture [data-member]")).hasCount(9);
  }

  @Test
  void returningToTheTabRefreshesTheStatisticsAtOnce() {
    look.at("");
    assertThat(look.find(".link-button")).hasClass(Pattern.compile("is-live"));
    assertEquals(
        true,
        look.page.evaluate(
            "() => { const real = window.fetch; let asked = false;"
                + " window.fetch = (url, ...more) =>"
                + " { asked ||= String(url).endsWith('/stats'); return real(url, ...more); };"
                + " document.dispatchEvent(new Event('visibilitychange'));"
                + " window.fetch = real; return asked; }"));
  }

  @Test
  void aPausedViewSendsNoRequests() {
    look.page.clock().install();
    for (String page : List.of("?member=api-2", "?page=history")) {
      look.at(page);
      assertThat(look.find(".log li").first()).isVisible();
      look.find(".link-button").click();
      look.find(".pause").click();
      assertThat(look.find(".resume")).isVisible();
      List<String> asked = new ArrayList<>();
      look.page.onRequest(request -> asked.add(request.url()));
      look.page.clock().runFor(11_000);
      look.page.evaluate("fetch('health/live').then((answer) => answer.text())");
      assertEquals(1, asked.size(), page + ": " + asked);
    }
  }

  @Test
  void aRestartIsDatedByThePeersClock() {
    look.page
        .clock()
        .install(
            new com.microsoft.playwright.Clock.InstallOptions()
                .setTime(System.currentTimeMillis() + Duration.ofHours(5).toMillis()));
    look.at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    peer.stop();
    peer = new FakePeer(vertx, "nine", "r2");
    peer.with(FakePeer.member("api-1", 1, MemberState.ALIVE, 0));
    Locator restart = look.find(".event[data-type='restart'] time");
    assertThat(restart).isVisible();
    Instant told = Instant.parse(restart.getAttribute("datetime"));
    long off = Math.abs(Duration.between(told, Instant.now()).toSeconds());
    assertTrue(off < 60, off + " s");
  }

  private void parts(String type) {
    peer.parts(
        new JsonObject()
            .put("at", System.currentTimeMillis())
            .put("type", type)
            .put("since", System.currentTimeMillis())
            .put("hereCount", 7)
            .put("thereCount", 2)
            .put("here", new JsonArray().add("api-1"))
            .put("there", new JsonArray().add("api-2").add("store-3")));
  }

  private void untilNoted(String name) {
    try {
      while (!site.get("/api/v1/events").body().contains(name)) {
        Thread.onSpinWait();
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}

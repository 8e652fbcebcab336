package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.gossip.harness.Poll;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** No page shows old or missing data as current. */
class FreshnessIT extends NineOnThePage {
  private static final Pattern VIEW_REQUESTS =
      Pattern.compile(".*/api/v1/(state|rtts|samples|history|services|members/.*/why).*");

  @Test
  void aMembersKeysAreUnknownUntilTheyArrive() {
    List<Route> held = new ArrayList<>();
    look.page.route(Pattern.compile(".*/api/v1/state\\?peer=.*"), held::add);
    look.expects("ERR_").at("?member=api-2");
    Locator keys = look.find("[aria-label='Shared state'] .empty");
    assertThat(keys).hasText("Loading…");
    look.page.waitForCondition(() -> !held.isEmpty());
    held.getFirst().abort();
    assertThat(keys).hasText("Cannot load the shared state. The server is not responding.");
  }

  @Test
  void aMembersHistoryOutlivesTheServer() throws Exception {
    look.page.clock().install();
    look.expects("ERR_").at("?member=api-2");
    assertThat(look.find(".steps-of-one .event")).hasCount(1);
    site.close();
    assertThat(look.find("main.old")).hasCount(1);
    int[] failures = {0};
    look.page.onRequestFailed(request -> failures[0] += request.url().endsWith("/why") ? 1 : 0);
    repeatUntil(() -> failures[0] > 1);
    assertEquals(1, look.find(".steps-of-one .event").count());
  }

  @Test
  void everyViewSaysThatItsUpdateFailedAndForgetsItsDataWhenItCloses() {
    publishes("colour");
    peer.distances((a, b) -> 1);
    look.page.clock().install();
    look.expects("ERR_");
    Map.of(
            "?page=members&view=shared", ".everyone",
            "?page=views", ".views",
            "?page=latency", ".matrix",
            "?page=charts", ".charts, .charts-part .empty:text('No samples')",
            "?page=history", ".summary",
            "?member=api-2", "table.keys")
        .forEach(
            (address, content) -> {
              look.at(address);
              assertThat(look.find(content)).isVisible();
              look.page.route(VIEW_REQUESTS, Route::abort);
              repeatUntil(() -> look.find("main .notice").count() > 0);
              assertThat(look.find("main .notice").first()).containsText("Showing data from");
              assertThat(look.find(content)).isVisible();
              look.find("nav.pages a", "Overview").click();
              look.page.goBack();
              assertThat(look.find("main .empty", "Cannot load").first()).isVisible();
              assertThat(look.find(content)).hasCount(0);
              look.page.unroute(VIEW_REQUESTS);
            });
  }

  @Test
  void aNewKeyAppearsInTheSharedStateOfAllMembers() {
    // The fake peer would ignore the filter.
    look.page.route(
        Pattern.compile(".*/state\\?only=.*"),
        route -> Dashboard.respond(route, "{\"entries\":[]}"));
    publishes("first");
    look.at("?page=members&view=shared");
    assertThat(look.find(".everyone thead")).containsText("first");
    publishes("second");
    assertThat(look.find(".everyone thead")).containsText("second");
  }

  @Test
  void heartbeatsOfAServerWithoutItsPeerDoNotAdvanceTheTime() {
    look.expects("status of 503").at("");
    assertThat(look.find(".link-button .word")).hasText("live");
    peer.stop();
    Locator banner = look.find(".page > [role=alert]");
    assertThat(banner).containsText("Showing data from");
    String time = banner.textContent().replaceAll(".*(Showing data from \\S+).*", "$1");
    // A heartbeat arrives every five seconds.
    assertThat(look.find(".link-button .age")).hasText(Pattern.compile("^(1[1-9]|[2-5]\\d) s"));
    assertThat(banner).containsText(time);
  }

  @Test
  void aServerThatSwitchesItsPeerGivesNoAdviceAboutLoadBalancers() throws Exception {
    look.expects("status of 409").at("");
    assertThat(look.find(".verdict")).hasText("All 9 members are alive.");
    look.find(".link-button").click();
    look.find(".pause").click();
    peer.stop();
    new FakePeer(vertx, "nine", "r2").with(FakePeer.member("next", 1, MemberState.ALIVE, 5));
    new Poll(Duration.ofSeconds(30), 50)
        .untilEqual(
            "the served peer",
            "next",
            () -> site.get("/api/v1/members").headers().get("x-gossip-member"));
    look.find("nav.pages a", "Services").click();
    assertThat(look.find(".services-page")).containsText("has switched from api-1 to another peer");
    assertThat(look.find("body")).not().containsText("sticky");
  }

  @Test
  void aHeadlineThatTheMemberListHasOvertakenIsWithdrawn() {
    peer.happens(MemberEventType.FAILED, FakePeer.member("api-2", 2, MemberState.DEAD, 5), "");
    look.at("");
    assertThat(look.find(".verdict")).hasText("1 of 9 members has failed");
    List<Route> held = new ArrayList<>();
    look.page.route("**/api/v1/health", held::add, new Page.RouteOptions().setTimes(1));
    peer.happens(MemberEventType.ALIVE, FakePeer.member("api-2", 2, MemberState.ALIVE, 0), "");
    assertThat(look.find(".picture [data-member='api-2']")).hasAttribute("data-state", "alive");
    assertThat(look.find(".verdict")).not().containsText("has failed");
    held.forEach(Route::resume);
    assertThat(look.find(".verdict")).hasText("All 9 members are alive.");
  }

  @Test
  void theWallSaysThatUpdatesArePausedAndHasAWayOut() {
    look.at("");
    assertThat(look.find(".link-button .word")).hasText("live");
    look.find(".link-button").click();
    look.find(".pause").click();
    look.find(".link-button").click();
    look.find("a", "Wall display").click();
    assertThat(look.find(".wall .verdict")).containsText("Updates paused at");
    assertThat(look.find(".wall")).not().containsText("Disconnected");
    look.shots("wall-paused");
    look.find(".wall a", "Exit").click();
    assertThat(look.find(".resume")).isVisible();
  }

  /** Advances the page's clock, so that its views repeat their requests. */
  private void repeatUntil(BooleanSupplier condition) {
    look.page.waitForCondition(
        () -> {
          look.page.clock().runFor(500);
          return condition.getAsBoolean();
        });
  }

  private void publishes(String key) {
    JsonObject entry =
        JsonObject.of("peer", "api-2", "key", key, "value", 1, "since", 1)
            .put("version", JsonObject.of("generation", 1, "counter", 1));
    peer.answers(
        "state-list", JsonObject.of("peers", new JsonObject(), "entries", JsonArray.of(entry)));
  }
}

package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.LocatorAssertions;
import io.gossip.SpeedLimits;
import io.gossip.member.Member;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Situations in which the dashboard could easily show wrong information. */
class DisplayAccuracyIT extends NineOnThePage {
  private static final String LONG =
      "ip-10-0-4-20.eu-central-1.compute.internal.example-of-a-long-name";

  private static final String RIGHT_TO_LEFT = "خادم-واحد";

  @Test
  void aLostServerIsReportedWithinSeconds() throws Exception {
    look.expects("ERR_").at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    site.close();
    long closed = System.nanoTime();
    assertThat(look.find("[role=alert]")).containsText("Showing data from");
    assertThat(look.page).hasTitle(Pattern.compile("^No connection · "));
    SpeedLimits.assertWithin(10_000, (System.nanoTime() - closed) / 1_000_000, "The alert");
  }

  @Test
  void aPastViewListsMembersThatFailedLater() {
    peer.with(FakePeer.member("old-1", 20, MemberState.ALIVE, 9000)); // without a join event
    Member failed = FakePeer.changed(peer.known("old-1"), MemberState.DEAD);
    peer.happens(MemberEventType.FAILED, failed, "");
    look.at("");
    assertThat(look.find(".verdict")).hasText("1 of 10 members has failed");
    look.find(".link-button").click();
    look.find(".past").click();
    look.find("[aria-label='Previous event']").click(); // to its failure
    assertThat(look.find(".events .event").first()).containsText("old-1 failed");
    look.find("[aria-label='Previous event']").click();
    assertThat(look.find(".verdict")).hasText("All 10 members are alive.");
    assertThat(look.find(".picture [data-member='old-1']")).hasAttribute("data-state", "alive");
  }

  @Test
  void aFailedMemberHasNoRoundTripTime() {
    peer.happens(MemberEventType.FAILED, FakePeer.member("api-2", 2, MemberState.DEAD, 5), "");
    look.at("?page=members");
    assertThat(look.find("tr.row[data-member='api-4'] .is-rtt")).hasText("0.84");
    assertThat(look.find("tr.row[data-member='api-2'] .is-rtt")).hasText("–");
    look.at("?page=map");
    assertThat(look.find("[data-member='api-2'] a"))
        .hasAttribute("title", "api-2 · failed · 10.0.4.2:7946");
    look.at("?member=api-2");
    assertThat(look.find(".fact", "Address")).hasCount(1);
    assertThat(look.find(".fact", " ms")).hasCount(0);
  }

  @Test
  void anOpeningStreamIsNotReportedAsALostServer() {
    List<Route> held = new ArrayList<>();
    look.page.route(Pattern.compile(".*/api/v1/events\\?run=.*"), held::add);
    look.at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    look.page.waitForCondition(() -> !held.isEmpty());
    assertThat(look.find(".notice")).hasCount(0);
    held.forEach(Route::resume);
    assertThat(look.find(".link-button")).hasClass(Pattern.compile("is-live"));
  }

  @Test
  void aLinkToATimeBeforeTheHistoryShowsANotice() {
    look.at("?at=1000");
    assertThat(look.find(".machine .notice"))
        .containsText(
            Pattern.compile("No history is available for 1 Jan 1970, .* Showing the start"));
    assertThat(look.find(".machine .moment")).not().hasText(Pattern.compile("00:00:01$"));
  }

  @Test
  void userEventsSurviveAReload() {
    look.at("");
    assertThat(look.find(".picture [data-member]")).hasCount(9);
    peer.says(new JsonObject("{\"name\":\"deploy\",\"payload\":\"djI=\",\"lamport\":3}"));
    assertThat(look.find(".event[data-type='user-event']")).containsText("deploy");
    look.page.reload();
    assertThat(look.find(".event[data-type='user-event']")).containsText("deploy");
    assertThat(look.find(".event[data-type='user-event'] .reason")).hasText("v2");
    peer.happens(
        MemberEventType.FAILED, FakePeer.changed(peer.known("api-5"), MemberState.DEAD), "");
    assertThat(look.find(".event[data-type='user-event']")).hasCount(1);
  }

  @Test
  void longAndRightToLeftNamesKeepTheLayoutIntact() {
    for (String name : List.of(LONG, RIGHT_TO_LEFT)) {
      peer.happens(MemberEventType.JOIN, odd(name, name.length()), "");
    }
    peer.answers("state-list", new JsonObject("{\"peers\":{},\"entries\":[]}"));
    for (String page : List.of("members", "map", "latency", "views", "events", "")) {
      look.at("?page=" + page);
      assertThat(look.find("main bdi", RIGHT_TO_LEFT).first()).isAttached();
      for (int width : List.of(360, 768, 900, 1180, 1280)) {
        look.page.setViewportSize(width, 800);
        assertEquals(width, number("document.documentElement.scrollWidth"), page + " at " + width);
        if (page.equals("latency")) {
          double cell = look.find(".matrix tbody td[title]").first().boundingBox().x;
          assertTrue(cell < 0.8 * width, "the names leave no room at " + width + ": " + cell);
        } else if (page.equals("members")) {
          double name = look.find("tr.row[data-member='api-4'] .is-name").boundingBox().width;
          assertTrue(name >= 160, "the name is squeezed at " + width + ": " + name);
        }
      }
    }
  }

  @Test
  void aMembersPageShowsItsTagsInFull() {
    peer.with(odd(LONG, 20));
    look.at("?member=" + LONG);
    Locator value = look.find(".facts .fact", "description").locator("dd bdi");
    assertThat(value).hasText("x".repeat(160));
    assertThat(value).isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
  }

  @Test
  void copiedRowsKeepTheirWordsApart() {
    look.at("?page=members");
    assertThat(look.find("tr.row")).hasCount(9);
    String copied =
        (String)
            look.page.evaluate(
                "() => { getSelection().selectAllChildren(document.querySelector("
                    + "\"tr.row[data-member='api-1']\")); return getSelection().toString(); }");
    assertTrue(copied.matches("(?s)api-1\\s+this peer\\s.*\\szone=eu-2\\s+role=api\\s*"), copied);
  }

  private double number(String expression) {
    return ((Number) look.page.evaluate(expression)).doubleValue();
  }

  /** A member with a very long tag value and an empty tag name. */
  private static Member odd(String name, int host) {
    Member usual = FakePeer.member(name, host, MemberState.ALIVE, 60);
    return new Member(
        name,
        usual.address(),
        usual.state(),
        1,
        Map.of("zone", "eu-1", "description", "x".repeat(160), "", "nameless"),
        usual.since(),
        false,
        usual.dialect(),
        usual.details());
  }
}

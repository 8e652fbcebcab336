package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.options.BoundingBox;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The overview of a cluster that uses only membership. */
class OverviewIT extends NineOnThePage {
  /** Whether the page asks for services when the browser reports a change of visibility. */
  private static final String ASKS =
      """
      hidden => {
        const real = window.fetch;
        let asked = false;
        window.fetch = (url, ...more) => { asked ||= url.includes("/services"); return real(url, ...more); };
        Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
        document.dispatchEvent(new Event("visibilitychange"));
        window.fetch = real;
        return asked;
      }\
      """;

  @Test
  void showsMembersByZoneAndNoFeatureThatIsNotInUse() {
    look.at("");
    assertThat(look.find(".picture h3")).hasText(new String[] {"eu-1", "eu-2", "eu-3"});
    turn("api-5", MemberEventType.FAILED, MemberState.DEAD);
    turn("api-8", MemberEventType.LEAVE, MemberState.LEFT);
    assertThat(look.find(".picture .found")).hasText("7 alive, 1 left, 1 failed");
    assertThat(look.find(".picture .troubled .host"))
        .hasText(new String[] {"api-2alive", "api-5failed"});
    assertThat(look.find(".is-traffic, .raft-summary, .share, .role")).hasCount(0);
  }

  @Test
  void aThousandMembersFitOnOneScreen() throws Exception {
    TroubledGroup group = new TroubledGroup(vertx, 1000);
    Site large = Site.on(vertx, group.prefix()).following();
    large.heard(group.comesTo("failed"));
    try (Dashboard view = new Dashboard(chromium, large).at("")) {
      assertThat(view.find(".member-dots > span")).hasCount(1000);
      assertThat(view.find(".picture [data-member='" + group.concerned() + "']")).isVisible();
      BoundingBox picture = view.find(".picture").boundingBox();
      assertTrue(picture.y + picture.height < 720, "ends at " + (picture.y + picture.height));
      view.shots("overview-1000");
    }
  }

  @Test
  void servicesAreRequestedOnlyWhileAViewOfThemIsOpenAndVisible() {
    look.at("?page=services");
    assertThat(look.find("main")).containsText("No reachable member runs");
    assertEquals(false, look.page.evaluate(ASKS, true));
    look.page.waitForCondition(() -> (Boolean) look.page.evaluate(ASKS, false));
    look.find(".pages a", "Members").click();
    assertThat(look.find("tr.row")).hasCount(9);
    for (boolean hidden : List.of(true, false)) {
      assertEquals(false, look.page.evaluate(ASKS, hidden));
    }
  }

  @Test
  void aMembershipChangeEndsThePauseBetweenRequestsForServices() {
    String services =
        """
        {"keyed": {"total": 1, "items": [{"name": "carts", "members": {"total": 0, "items": []}}]},
         "singletons": {"total": 0, "items": []}}
        """;
    look.page.route(
        url -> url.endsWith("/services?activity=true"),
        route -> Dashboard.respond(route, services));
    // With this clock, a pause never ends by itself.
    look.page.addInitScript("performance.now = () => 1");
    assertThat(look.at("").find(".is-traffic")).containsText("carts");
    assertThat(look.find(".picture .found")).hasText("9 alive");
    assertEquals(false, look.page.evaluate(ASKS, false));
    turn("api-5", MemberEventType.FAILED, MemberState.DEAD);
    look.page.waitForCondition(() -> (Boolean) look.page.evaluate(ASKS, false));
  }

  private void turn(String name, MemberEventType type, MemberState state) {
    peer.happens(type, FakePeer.changed(peer.known(name), state), "");
  }
}

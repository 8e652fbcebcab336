package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.options.BoundingBox;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @Test
  void userEventsWithOneNameShareARow() {
    look.at("");
    assertThat(look.find(".link-button .word")).hasText("live");
    turn("api-5", MemberEventType.FAILED, MemberState.DEAD);
    assertThat(look.find(".event").first()).containsText("api-5 failed");
    for (int i = 1; i <= 12; i++) {
      send(i == 5 ? "deploy" : "chat", i);
    }
    assertThat(look.find(".event .what"))
        .containsText(
            new String[] {"chat event sent 11 timesline 12", "deploy event sentline 5", "failed"});
    look.shots("overview-user-events");
    look.find(".more-link", "All events").click();
    assertThat(look.find(".event[data-type='user-event']")).hasCount(12);
  }

  @ParameterizedTest
  @CsvSource({"1, chat-0 event sent at least", "1500, chat-0 event sentline 1500"})
  void aFloodOfUserEventsDisplacesNoFailure(int names, String newest) {
    look.at("");
    assertThat(look.find(".link-button .word")).hasText("live");
    turn("api-5", MemberEventType.FAILED, MemberState.DEAD);
    peer.conflicts(JsonObject.of("name", "api-7", "address", "10.0.0.7:1", "rival", "10.0.0.9:1"));
    assertThat(look.find(".event[data-type='conflict']")).isVisible();
    for (int i = 1; i <= 1500; i++) {
      send("chat-" + i % names, i);
      if (i % 100 == 0) { // A stream drops the user events that its client cannot take.
        assertThat(look.find(".event .reason").first()).hasText("line " + i);
      }
    }
    for (boolean reload : List.of(false, true)) {
      if (reload) {
        look.page.reload();
      }
      assertThat(look.find(".event").first()).containsText(newest);
      assertThat(look.find(".event", "api-5 failed")).isVisible();
      assertThat(look.find(".event", "api-7 has a name conflict")).isVisible();
      assertThat(look.find(".event:not([data-type='user-event'])")).hasCount(6);
    }
  }

  private void send(String name, int line) {
    byte[] payload = ("line " + line).getBytes(StandardCharsets.UTF_8);
    peer.says(
        JsonObject.of(
            "name", name, "payload", Base64.getEncoder().encodeToString(payload), "lamport", line));
  }

  private void turn(String name, MemberEventType type, MemberState state) {
    peer.happens(type, FakePeer.changed(peer.known(name), state), "");
  }
}

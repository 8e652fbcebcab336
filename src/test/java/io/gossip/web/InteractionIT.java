package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Response;
import com.microsoft.playwright.Route;
import io.vertx.core.json.JsonObject;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Page updates preserve the user's focus and input, and the page reports results accurately. */
class InteractionIT extends NineOnThePage {
  private static final Pattern HISTORY = Pattern.compile(".*/api/v1/history(/audited)?\\?.*");

  @Test
  void aMembersPageKeepsTheKeyboardFocusAcrossUpdates() {
    look.page.clock().install();
    look.at("?member=api-2");
    Locator copy = look.find("[aria-label='Copy tag zone']");
    copy.focus();
    look.page.clock().runFor(3000);
    assertThat(copy).isFocused();
  }

  @Test
  void aClickOutsideADialogKeepsItsInput() {
    look.asOwner();
    choose("Send an event");
    look.find("dialog #field-name").fill("deploy");
    look.find("dialog button", "Continue").click();
    assertThat(look.find("dialog .effect")).isVisible();
    look.page.mouse().click(3, 3);
    look.find("dialog button", "Back").click();
    assertThat(look.find("dialog #field-name")).hasValue("deploy");
  }

  @Test
  void keyRotationKeepsTheNewKeyVisibleAndCountsMembersWithTheOldOne() {
    keys(9);
    look.asOwner();
    choose("Rotate the cluster key");
    look.find("dialog button", "Install on").click();
    Locator key = look.find("dialog .new-key code");
    assertThat(key).isVisible();
    look.page.mouse().click(3, 3);
    assertThat(key).isVisible();
    look.find("dialog button", "Activate on").click();
    assertThat(look.find("dialog .step.is-past")).hasCount(2);
    keys(7);
    look.find("dialog button", "Remove on").click();
    look.find("dialog button", "Continue anyway").click();
    assertThat(look.find("dialog .finished")).containsText("2 of 9 members");
  }

  @Test
  void configurationDriftAppearsOnEveryPageThatShowsHealth() {
    peer.answers(
        "drift",
        new JsonObject(
            "{\"differ\":1,\"versions\":[],\"differing\":[{\"member\":\"api-2\",\"version\":\"1\","
                + "\"settings\":[{\"name\":\"watchers\",\"here\":\"3\",\"there\":\"0\"}]}]}"));
    for (String page : List.of("", "?page=events", "?page=wall")) {
      look.at(page);
      assertThat(look.find(".verdict")).hasText("Configuration differs on 1 of 9 members");
    }
  }

  @Test
  void aLateResponseDoesNotReplaceANewerHistory() {
    look.at("?page=history");
    Locator summary = look.find(".history .log");
    assertThat(summary).containsText("store-6");
    List<Route> held = new ArrayList<>();
    look.page.route(HISTORY, held::add);
    look.find(".history .choice", "24 h").click();
    look.page.waitForCondition(() -> !held.isEmpty());
    look.page.unroute(HISTORY);
    look.find(".history .choice", "15 min").click();
    assertThat(summary).not().containsText("store-6");
    Response late = look.page.waitForResponse(HISTORY, () -> held.forEach(Route::resume));
    late.finished();
    look.page.evaluate("new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))");
    assertFalse(summary.textContent().contains("store-6"), summary.textContent());
  }

  @Test
  void typingTheEndOfAPeriodKeepsItsStart() {
    LocalDateTime noon = LocalDateTime.of(2026, 1, 31, 12, 0);
    look.expects("Failed to load") // there is no history for that period
        .at("?page=history&from=" + millis(noon) + "&until=" + millis(noon.plusHours(6)));
    Locator until = look.find(".moment-field input").nth(1);
    until.focus();
    look.page.keyboard().press("Tab"); // skips day and month, in either order
    look.page.keyboard().press("Tab");
    look.page.keyboard().type("2027");
    assertThat(until).hasValue("2027-01-31T18:00");
    assertThat(look.find(".moment-field input").first()).hasValue("2026-01-31T12:00");
  }

  @Test
  void theDisconnectionTimerIsHiddenFromScreenReaders() throws Exception {
    look.expects("ERR_").at("?page=wall");
    Locator verdict = look.find(".wall .verdict [role=status]");
    assertThat(verdict).hasText("All 9 members are alive.");
    site.close();
    assertThat(verdict).hasText(Pattern.compile("Disconnected for \\d+ s"));
    assertEquals(
        "Disconnected",
        verdict.evaluate(
            "(all) => { const read = all.cloneNode(true);"
                + " read.querySelectorAll('[aria-hidden=true]').forEach((part) => part.remove());"
                + " return read.textContent; }"));
  }

  @Test
  void sortingByRoundTripTimeListsTheSlowestMemberFirst() {
    look.at("?page=members");
    Locator heading = look.find("th.is-rtt button");
    heading.click();
    assertThat(look.find("tr.row").first()).hasAttribute("data-member", "api-2");
    assertThat(look.find("tr.row").last()).hasAttribute("data-member", "api-1"); // not measured
    heading.click();
    assertThat(look.find("tr.row").first()).hasAttribute("data-member", "store-9");
    assertThat(look.find("tr.row").last()).hasAttribute("data-member", "api-1");
  }

  private static long millis(LocalDateTime local) {
    return local.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli();
  }

  private void keys(int obeyed) {
    peer.answers(
        "keys",
        new JsonObject()
            .put("members", 9)
            .put("obeyed", obeyed)
            .put("keys", new JsonObject().put("AAAAAAAAAAAAAAAAAAAAAA==", 9))
            .put("errors", new JsonObject()));
  }

  private void choose(String action) {
    look.find(".actions-button").click();
    look.find(".actions .do", action).click();
  }
}

package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The pages without a mouse. */
class KeyboardIT extends NineOnThePage {
  /** Each page, and an element that shows that it has loaded. */
  private static final Map<String, String> PAGES =
      Map.ofEntries(
          Map.entry("", ".findings"),
          Map.entry("?page=members", "tr.row"),
          Map.entry("?page=members&view=tiles", ".tile"),
          Map.entry("?page=members&view=shared", ".everyone"),
          Map.entry("?page=map", ".map"),
          Map.entry("?page=map&by=~rtt", ".space"),
          Map.entry("?page=latency", ".matrix"),
          Map.entry("?page=views", ".views"),
          Map.entry("?page=services", ".services-page"),
          Map.entry("?page=cluster", ".cluster-page"),
          Map.entry("?page=history", ".summary"),
          Map.entry("?page=events", ".event"),
          Map.entry("?page=charts", ".charts-part"),
          Map.entry("?page=wall", ".wall"),
          Map.entry("?member=api-2", ".incident"),
          Map.entry("?member=api-1", ".steps-of-one"));

  /** Notes each control that receives the focus, and whether the user can see that. */
  private static final String WATCH_FOCUS =
      """
      () => {
        window.unmarked = [];
        window.unreached = new Set([...document.querySelectorAll('a[href], button, input, select, summary')]
          .filter((each) => each.checkVisibility() && !each.disabled && each.tabIndex >= 0));
        addEventListener('keyup', () => {
          const focused = document.activeElement;
          const { outlineStyle, boxShadow } = getComputedStyle(focused);
          if (unreached.delete(focused) && outlineStyle === 'none' && boxShadow === 'none') {
            unmarked.push(focused.outerHTML);
          }
        });
      }""";

  private static final String ALL_REACHED = "[...unreached].every((each) => !each.isConnected)";

  @Test
  void theTabKeyReachesAndMarksEveryControl() {
    peer.happens(MemberEventType.FAILED, FakePeer.member("api-2", 2, MemberState.DEAD, 5), "");
    peer.distances((a, b) -> a.length() + b.length());
    peer.answers(
        "state-list", JsonObject.of("peers", new JsonObject(), "entries", new JsonArray()));
    List<Object> faults = new ArrayList<>();
    PAGES.forEach(
        (address, content) -> {
          look.at(address);
          assertThat(look.find(content).first()).isVisible();
          look.page.evaluate(WATCH_FOCUS);
          for (int i = 0; i < 150 && !(boolean) look.page.evaluate(ALL_REACHED); i++) {
            look.page.keyboard().press("Tab");
          }
          faults.addAll(
              (List<?>)
                  look.page.evaluate(
                      "[...unreached].filter((each) => each.isConnected)"
                          + ".map((each) => each.outerHTML).concat(unmarked)"));
        });
    assertEquals(List.of(), faults);
  }

  @Test
  void theFocusSurvivesControlsThatVanish() {
    look.at("");
    assertThat(look.find(".link-button .word")).hasText("live");
    press(".link-button", ".pause", ".resume");
    assertThat(look.find(".link-button")).isFocused();
    press(".link-button", ".past", ".machine .live");
    assertThat(look.find(".link-button")).isFocused();
    press(".link-button", "a[href='?page=wall']");
    assertThat(look.find(".wall .exit")).isFocused();
    press(".wall .exit");
    assertThat(look.find("nav.pages [aria-current]")).isFocused();
    press(".events .more-link");
    assertThat(look.find("nav.pages [aria-current]")).isFocused();
    press(".log a >> nth=0");
    assertThat(look.find("#member")).isFocused();
    press(".back");
    assertThat(look.find("body :focus")).hasCount(1);
    press("nav.pages a:text('Members')");
    look.page.keyboard().type("/nobody");
    press(".empty button");
    assertThat(look.find(".search")).isFocused();
  }

  private void press(String... selectors) {
    for (String selector : selectors) {
      look.find(selector).press("Enter");
    }
  }
}

package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A viewer breaks the peers of {@code gossip demo} from its page. */
@Timeout(300)
class DemoPageIT extends InTheBrowser {
  private static final String TIME = "\\+?[\\d.]+ m?s";
  private static final LocatorAssertions.ContainsTextOptions AFTER_A_FAULT =
      new LocatorAssertions.ContainsTextOptions().setTimeout(60_000);

  @TempDir private Path folder;
  private DemoProcess demo;

  private Dashboard open(String... options) throws Exception {
    demo = new DemoProcess(folder, folder.resolve("demo.log"), options);
    return demo.open(chromium);
  }

  @AfterEach
  void stop() throws Exception {
    if (demo != null) {
      demo.stop();
    }
  }

  private static Locator tile(Dashboard page, String peer) {
    return page.find(".demo-peer[data-peer='" + peer + "']");
  }

  private static String singletonPeer(Dashboard page) {
    return page.find(".demo-peer:has(.demo-singleton)").getAttribute("data-peer");
  }

  private static void awaitOutcome(Dashboard page, String pattern) {
    assertThat(page.find(".demo-outcome")).containsText(Pattern.compile(pattern), AFTER_A_FAULT);
  }

  /** The timeline is sorted by time, so these steps have no fixed order. */
  private static void awaitTakeover(Dashboard page, String fault) {
    for (String step : List.of("Known to all", "\\d+ carts moved", "billing on \\S+")) {
      awaitOutcome(page, "^0 s " + fault + " .*" + TIME + " " + step);
    }
  }

  /** Asks the servers, and not the demo's own record. */
  private JsonObject locate(Dashboard page, Object key) {
    RequestOptions request =
        RequestOptions.create()
            .setHeader("content-type", "application/json")
            .setHeader(
                "x-gossip-token", page.find("meta[name=gossip-token]").getAttribute("content"))
            .setData(JsonObject.of("service", "carts", "key", key).encode());
    return new JsonObject(
        page.page.request().post(demo.url() + "/api/v1/services/locate", request).text());
  }

  /** The delay lets the suggestion move to another peer between the two clicks. */
  @Test
  void aDoubleClickOrAHeldKeyActsOnce() throws Exception {
    try (Dashboard page = open("--peers=3")) {
      List<String> posted = new ArrayList<>();
      page.page.onRequest(
          request -> {
            if (request.method().equals("POST")) {
              posted.add(request.url().replaceFirst(".*/", ""));
            }
          });
      String victim = singletonPeer(page);
      page.find("button", "Crash " + victim).dblclick(new Locator.DblclickOptions().setDelay(200));
      assertThat(tile(page, victim)).containsText("crashed");
      tile(page, victim).press("Enter");
      page.find(".demo-restart").dblclick();
      awaitOutcome(page, victim + " restarted");
      page.find(".demo-add").focus();
      page.page.keyboard().down("Enter");
      assertThat(page.find(".demo-peer")).hasCount(4);
      assertThat(page.find(".demo-add")).hasAttribute("aria-disabled", "false");
      page.page.keyboard().down("Enter");
      page.page.keyboard().up("Enter");
      assertThat(page.find(".demo-add")).isFocused();
      assertThat(page.find(".demo .notice")).hasCount(0);
      assertEquals(List.of("crash", "restart", "add"), posted);
    }
  }

  @Test
  void theKeysAndTheSingletonOfACrashedPeerAreServedElsewhere() throws Exception {
    try (Dashboard page = open("--peers=3")) {
      assertThat(page.find(".demo-peer:has(i)")).hasCount(3);
      page.shots("demo");
      String victim = singletonPeer(page);
      assertThat(page.find(".demo-suggestion")).containsText("Crash " + victim);
      List<?> keys =
          (List<?>) tile(page, victim).locator("i").evaluateAll("all => all.map(key => key.title)");
      assertFalse(keys.isEmpty());

      page.find("button", "Crash " + victim).click();
      awaitTakeover(page, victim + " crashed");
      assertThat(tile(page, victim).locator("i")).hasCount(0);
      assertThat(page.find(".demo-keys i")).hasCount(40);
      String successor = singletonPeer(page);
      assertNotEquals(victim, successor);
      for (Object key : keys) {
        JsonObject location = locate(page, key);
        assertTrue(location.getBoolean("active"), location.encode());
        assertNotEquals(victim, location.getString("owner"));
        assertThat(tile(page, location.getString("owner")).locator("[data-key=" + key + "]"))
            .hasCount(1);
      }
      Locator host = page.find(".picture [data-member='" + successor + "']");
      assertThat(host.locator(".role.is-singleton")).containsText("billing");
      assertThat(host.locator(".share")).containsText("50%");
      assertThat(page.find(".picture [data-member='" + victim + "']"))
          .hasAttribute("data-state", "failed");
      page.shots("demo-crashed");
      page.isAccessibleInEveryLayout();

      page.find("a", "See the evidence").click();
      assertThat(page.find("main")).containsText("declared failed by");
      page.shots("demo-evidence");

      assertThat(page.at("?page=history").find("main"))
          .containsText(Pattern.compile("The owner of this peer crashed the peer .?" + victim));

      // Nothing else on this page asks what the viewer may do.
      page.at("?page=charts").find("button", "Restart").click();
      awaitOutcome(page, victim + " restarted " + TIME + " Alive to all");
      assertThat(tile(page, victim).locator("i")).not().hasCount(0);

      // The page outlasts the peer whose view it shows.
      String shown = page.at("").find("header .self").innerText();
      tile(page, shown).click();
      page.find("button", "Crash " + shown).click();
      awaitOutcome(page, shown + " crashed .*Known to all");
      assertThat(page.find("header .self")).not().hasText(shown);
      assertThat(page.find("header .word")).hasText("live");
      assertThat(page.find(".events"))
          .containsText(page.find("header .self").innerText() + " now provides this view");
      assertThat(page.find(".event[data-type=restart]")).hasCount(0);

      // With two crashed peers, Restart applies to the one that the page suggests.
      Locator last = page.find(".demo-peer.tone-alive").last();
      String second = last.getAttribute("data-peer");
      last.click();
      page.find("button", "Crash " + second).click();
      awaitOutcome(page, second + " crashed .*Known to all");
      String selected = page.find(".demo-peer[aria-pressed=true]").getAttribute("data-peer");
      assertThat(page.find(".demo-suggestion")).containsText("Restart " + selected);
    }
  }

  @Test
  void clusteredNodesRecoverFromAPauseAndACutAndTakeInAnother() throws Exception {
    try (Dashboard page = open("--clustered", "--peers=3")) {
      for (String action : List.of("Pause", "Cut off")) {
        assertThat(page.find(".demo-singleton")).hasCount(1);
        String victim = singletonPeer(page);
        tile(page, victim).click();
        page.find(".demo-actions button", action).click();
        awaitOutcome(page, "\\d+ waiting");
        awaitTakeover(page, victim + (action.equals("Pause") ? " paused" : " cut off"));
        page.shots("demo-clustered");
        awaitOutcome(
            page,
            "During the (pause|cut): [1-9]\\d* of .* (Resumed|Reconnected) "
                + TIME
                + " Alive to all Since then: \\d+ of");
        page.shots("demo-returned");
      }
      page.find("button", "Add a peer").click();
      awaitOutcome(page, "shop-4 added " + TIME + " Alive to all");
      assertThat(tile(page, "shop-4").locator("i")).not().hasCount(0);
      page.isAccessible();
    }
  }

  @Test
  void theControlsLeaveMostOfAPhoneToThePage() throws Exception {
    try (Dashboard page = open()) {
      page.page.setViewportSize(390, 844);
      double idle = page.find(".demo").boundingBox().height;
      assertTrue(idle < 200, idle + " px");
      page.find(".demo-cut").click();
      awaitOutcome(page, "Alive to all Since then");
      double withTimeline = page.find(".demo").boundingBox().height;
      assertTrue(withTimeline < 350, withTimeline + " px");
      page.isAccessibleInEveryLayout();
      page.shotsOfWindow("demo-timeline");
    }
  }

  @Test
  void theOverviewExplainsALostQuorumByMemberNames() throws Exception {
    try (Dashboard page = open("--clustered", "--peers=3")) {
      assertThat(page.find(".is-tolerance")).containsText("1 more voter can fail", AFTER_A_FAULT);
      for (String victim : List.of("shop-2", "shop-3")) {
        tile(page, victim).click();
        page.find("button", "Crash " + victim).click();
        awaitOutcome(page, victim + " crashed .*Known to all");
      }
      assertThat(page.find(".health")).containsText("calls on shop-1 fail", AFTER_A_FAULT);
      assertThat(page.find(".health"))
          .containsText(Pattern.compile("missing .shop-[23], shop-[23]. of"), AFTER_A_FAULT);
      assertThat(page.find(".not-running")).containsText("billing");
      page.shots("demo-quorum-lost");
    }
  }
}

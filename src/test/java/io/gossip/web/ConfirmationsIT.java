package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Keyboard;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import io.gossip.client.GossipClient;
import io.gossip.interop.LoopbackPorts;
import io.gossip.node.LoopbackPeers;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An action does what its confirmation says, once, and its heading gives the outcome. */
@Timeout(120)
class ConfirmationsIT extends Operator {
  private static SystemChromium chromium;
  private static LoopbackPeers peers;
  private static GossipClient client;

  @BeforeAll
  static void open() throws Exception {
    chromium = new SystemChromium();
    PlaywrightAssertions.setDefaultAssertionTimeout(20_000);
    peers = new LoopbackPeers();
    peers.start(LoopbackPeers.quick("ops-1").setTags(Map.of("tier", "gold", "zone", "eu")));
    client = peers.client("ops-1");
    look = new Dashboard(chromium, Site.on(peers.vertx(), "ops-1").following());
  }

  @AfterAll
  static void close() throws Exception {
    if (chromium != null) {
      try {
        look.close();
      } finally {
        chromium.close();
        peers.close();
      }
    }
  }

  @BeforeEach
  void showMember() {
    assertThat(look.at("?member=ops-1").find(".set-key")).isVisible();
  }

  private static Locator effect() {
    return dialog().locator(".effect");
  }

  private static Locator heading() {
    return dialog().locator(".outcome");
  }

  private static void edit(String key) {
    look.at("?member=ops-1").find("[aria-label='Edit " + key + "']").click();
  }

  @Test
  void aJoinThatReachesNobodyHasFailed() {
    choose("Join a cluster");
    field("Addresses").fill("127.0.0.1:" + LoopbackPorts.next());
    press("Continue");
    press("Join");
    assertThat(heading()).hasText("Action failed");
  }

  @Test
  void aQueryThatNobodyAnswersIsNotDone() {
    choose("Send a query");
    field("Name").fill("unknown");
    field("Timeout").selectOption("0.5 seconds");
    press("Continue");
    press("Send query");
    assertThat(heading()).hasText("No responses");
  }

  @Test
  void editingAValueKeepsItsExpiry() throws Exception {
    long expiry = await(client.state().set("lease", 1, 3_600_000, "")).expiresAt().orElseThrow();
    edit("lease");
    field("Value").fill("2");
    press("Continue");
    assertThat(effect()).containsText("as before");
    press("Set lease");
    assertThat(heading()).hasText("Done");
    long shift = await(client.state().get("lease")).expiresAt().orElseThrow() - expiry;
    assertTrue(Math.abs(shift) < 30_000, "the expiry moved by " + shift + " ms");
  }

  @Test
  void theConfirmationDescribesTheKeyThatIsSet() throws Exception {
    await(client.state().set("first", "one"));
    await(client.state().set("second", "two", 3_600_000, ""));
    edit("first");
    field("Key").fill("third");
    press("Continue");
    assertThat(effect()).containsText("This is a new key.The key first is not renamed");
    press("Back");
    field("Key").fill("second");
    press("Continue");
    assertThat(effect()).containsText("overwrites the current value \"two\", which would expire");
    assertThat(effect()).containsText("The key does not expire.");
  }

  @Test
  void renamingATagNamesWhatItOverwritesAndWhatARestartDoes() {
    look.find("[aria-label='Edit tag tier']").click();
    field("Name of tag 1").fill("zone");
    press("Add a tag");
    field("Name of tag 2").fill("constructor");
    field("Value of tag 2").fill("x");
    press("Continue");
    assertThat(effect().locator("li"))
        .hasText(
            new String[] {
              "constructor is added: x", "tier is removed, was gold", "zone eu becomes gold"
            });
    assertThat(effect()).containsText("A restart undoes this change");
  }

  @Test
  void tagsThatAreTooLongAreCalledTags() {
    look.expects("status of 413").find("[aria-label='Edit tag tier']").click();
    field("Value of tag 1").fill("x".repeat(600));
    press("Continue");
    press("Change tags");
    assertThat(dialog().locator(".result")).containsText("tags must not exceed 512 bytes");
  }

  @Test
  void aMemberNameIsTypedWhole() {
    choose("Remove member");
    look.page.keyboard().type("typo", new Keyboard.TypeOptions().setDelay(20));
    press("Continue");
    assertThat(button("Remove")).hasText("Remove typo");
  }

  @Test
  void aHeldKeyOrADoubleClickDoesNotSkipTheConfirmation() {
    choose("Send an event");
    field("Name").fill("deploy");
    look.page.keyboard().down("Enter");
    assertThat(button("Back")).isFocused();
    look.page.keyboard().down("Enter");
    look.page.keyboard().up("Enter");
    button("Send event").dispatchEvent("click", Map.of("detail", 2));
    assertThat(effect()).containsText("deploy will be sent");
  }

  @Test
  void aLostResponseLeavesTheOutcomeUnknown() {
    look.expects("ERR_FAILED").page.route("**/api/v1/event", Route::abort);
    choose("Send an event");
    field("Name").fill("deploy");
    press("Continue");
    press("Send event");
    assertThat(heading()).hasText("Outcome unknown");
    assertThat(dialog()).containsText("may have taken effect");
  }

  @Test
  void theFocusOutlivesTheButtonThatItWasOn() throws Exception {
    look.find("[aria-label='Edit tag tier']").press("Enter");
    look.find("[aria-label='Remove tag tier']").press("Enter");
    assertThat(button("Add a tag")).isFocused();
    await(client.state().set("obsolete", 1));
    Locator delete = look.at("?member=ops-1").find("[aria-label='Delete obsolete']");
    delete.press("Enter");
    button("Delete obsolete").press("Enter");
    assertThat(delete).hasCount(0);
    look.page.keyboard().press("Escape");
    assertThat(look.find(".actions-button")).isFocused();
  }
}

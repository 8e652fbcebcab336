package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.client.StateClient;
import io.gossip.node.LoopbackPeers;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** State values pass through the page and its exports unchanged. */
@Timeout(120)
class ExactValuesIT extends Operator {
  private static SystemChromium chromium;
  private static LoopbackPeers peers;
  private static StateClient state;

  @BeforeAll
  static void open() throws Exception {
    chromium = new SystemChromium();
    peers = new LoopbackPeers();
    peers.start(LoopbackPeers.quick("ops-1"));
    state = peers.client("ops-1").state();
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

  @Test
  void typedNumbersAreStoredWithTheirDigits() throws Exception {
    String value = "[1234567890123456789,1.10,0.00000001,2.0,0.1234567890123456789]";
    look.at("?member=ops-1").find(".set-key").click();
    field("Key").fill("typed");
    field("Value").fill(value);
    press("Continue");
    assertThat(dialog().locator(".effect")).containsText(value);
    press("Set typed");
    assertThat(dialog().locator(".result")).containsText(value);
    assertEquals(value, await(state.get("typed")).value().text());
    press("Close");
    look.find("[aria-label='Edit typed']").click();
    assertThat(field("Value")).hasValue(value);
  }

  @Test
  void storedNumbersAreShownAndExportedWithTheirDigits() throws Exception {
    String digits = "-9007199254740993";
    await(state.set("id", Long.valueOf(digits)));
    assertThat(look.at("?member=ops-1").find(".keys tbody tr", digits)).isVisible();
    assertTrue(saved("state-keys", "JSON", "json").contains("\"value\": " + digits + ","));
    assertTrue(saved("state-keys", "CSV", "csv").contains("ops-1,id," + digits + ","));
    assertThat(look.at("?page=members&view=shared").find(".everyone")).containsText(digits);
    assertTrue(saved("shared-state", "JSON", "json").contains("\"id\": " + digits));
  }

  @Test
  void aKeyNamedLikeAColumnGetsItsOwnAndNoSeparatorStartsAFormula() throws Exception {
    await(state.set("version", "a;=1+1"));
    await(state.set("state.version", "last"));
    assertThat(look.at("?page=members&view=shared").find(".everyone")).containsText("last");
    List<String> lines = lines(saved("shared-state", "CSV", "csv"));
    assertTrue(lines.get(0).startsWith("\uFEFFmember,version,"), lines.get(0));
    assertTrue(lines.get(0).contains(",state.version,"), lines.get(0));
    assertTrue(lines.get(0).endsWith(",state.state.version"), lines.get(0));
    assertTrue(lines.get(1).endsWith(",\"a;'=1+1\""), lines.get(1));
  }
}

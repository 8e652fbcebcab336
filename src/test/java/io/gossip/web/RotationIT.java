package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The rotation dialog of ops-1, in a cluster with api-1. */
@Timeout(120)
class RotationIT extends InTheBrowser {
  private static final String OLD = "AAECAwQFBgcICQoLDA0ODw==";
  private static final String NEW = "DwECAwQFBgcICQoLDA0ODw==";

  @TempDir private Path folder;
  private final LoopbackPeers peers = new LoopbackPeers();
  private String seed;
  private Dashboard look;

  @BeforeEach
  void open() throws Exception {
    seed = "127.0.0.1:" + peers.start(withKeyring("ops-1")).actualPort();
    look = new Dashboard(chromium, Site.on(peers.vertx(), "ops-1").following());
    look.expects("status of 409").at("");
  }

  @AfterEach
  void close() throws Exception {
    try {
      look.close();
    } finally {
      peers.close();
    }
  }

  @Test
  void aFailedMemberIsNamedAndTheRotationSucceedsOnceItIsBack() throws Exception {
    GossipVerticle other = join(withKeyring("api-1"));
    await(LoopbackPeers.nodeOf(other).close());
    await(peers.vertx().undeploy(other.deploymentID()));
    peers.awaitState("ops-1", 30, "api-1", MemberState.DEAD);
    openDialog();
    assertThat(look.find("dialog .notice")).containsText("api-1 (failed)");
    install();
    press("Activate on");
    assertThat(look.find("dialog .wrong")).containsText("api-1 (failed): start each again");
    look.isAccessible();
    look.shotsOfWindow("action-keys-refused");
    join(withKeyring("api-1").setPort(other.actualPort()));
    press("Repeat from the install step");
    press("Install on 2");
    press("Activate on 2");
    press("Remove on 2");
    assertThat(look.find(".finished")).hasText("Key rotation is complete.");
    assertEquals(Map.of(NEW, 2), await(peers.client("api-1").listKeys()).keys());
  }

  @Test
  void aForcedRotationNamesTheMemberWithoutAKeyring() throws Exception {
    join(LoopbackPeers.quick("api-1").setEncrypt(OLD));
    openDialog();
    install();
    for (String step : List.of("Activate on", "Remove on")) {
      press(step);
      assertThat(look.find("dialog .wrong")).containsText("A restart of api-1");
      press("Force this step");
    }
    assertThat(look.find(".finished")).containsText("may be locked out");
    assertThat(look.find(".finished")).containsText("api-1");
    assertEquals(Map.of(NEW, 2), await(peers.client("api-1").listKeys()).keys());
  }

  @Test
  void anInterruptedRotationIsResumedWithTheKeyboard() throws Exception {
    join(withKeyring("api-1"));
    openDialog();
    assertThat(look.find("#field-key")).isFocused();
    look.find("#field-key").fill(NEW);
    look.page.keyboard().press("Enter");
    assertThat(look.find("dialog button", "Activate on")).isFocused();
    look.page.keyboard().press("Enter");
    assertThat(look.find("dialog button", "Remove on")).isVisible();
    assertThat(look.find("dialog button", "Stop here")).isFocused();
    look.page.keyboard().press("Escape");

    openDialog();
    install();
    assertThat(look.find("dialog button", "Activate on")).isVisible();
    look.page.keyboard().press("Escape");

    openDialog();
    Locator active = look.find(".held li", "active on 2");
    assertThat(active).containsText(NEW.substring(0, 8));
    look.shotsOfWindow("action-keys-resume");
    active.locator("button").press("Enter");
    look.find("dialog button", "Remove on").press("Enter");
    assertThat(look.find(".finished")).hasText("Key rotation is complete.");
    assertEquals(Map.of(NEW, 2), await(peers.client("api-1").listKeys()).keys());
  }

  private GossipOptions withKeyring(String name) {
    return LoopbackPeers.quick(name).setEncrypt(OLD).setKeyring(folder.resolve(name).toString());
  }

  private GossipVerticle join(GossipOptions options) throws Exception {
    GossipVerticle peer = peers.start(options.setSeeds(List.of(seed)));
    peers.awaitState("ops-1", 30, "api-1", MemberState.ALIVE);
    return peer;
  }

  private void openDialog() {
    look.find(".actions-button").click();
    look.find(".actions .do", "Rotate the cluster key").click();
  }

  private void install() {
    look.find("#field-key").fill(NEW);
    press("Install on");
  }

  private void press(String label) {
    look.find("dialog button", label).click();
  }
}

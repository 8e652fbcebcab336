package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.Console;
import io.gossip.client.NotExclusive;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Future;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name with a meaning in URLs or in JavaScript works like any other. */
@Timeout(90)
class MemberNamesIT extends InTheBrowser {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"..", ".", "-", "%2e%2e", "a/../b\\c?d=e&f#g+ ;h", "__proto__"})
  void thePageAndTheCommandsFindTheMember(String name) throws Exception {
    int port = peers.start(LoopbackPeers.options("agent").setAddress("agent")).actualPort();
    List<String> seeds = List.of("127.0.0.1:" + port);
    peers.start(LoopbackPeers.options("witness").setAddress("witness").setSeeds(seeds));
    Site site = Site.on(peers.vertx(), "agent").following();
    peers.start(LoopbackPeers.options(name).setAddress("odd").setSeeds(seeds));
    await(
        peers
            .client("odd")
            .singleton(
                "billing", () -> context -> Future.succeededFuture(), NotExclusive.singleton()));
    String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8);

    try (Dashboard page = new Dashboard(chromium, site).at("?page=map")) {
      page.find(".spot", name).hover();
      assertThat(page.find(".told")).containsText(name + " monitors");
      page.find(".spot", name).click();
      assertThat(page.find(".workload")).containsText("billing");
      assertThat(page.find(".steps-of-one")).containsText("joined");
      page.find(".witnesses summary").click();
      assertThat(page.find(".witnesses")).containsText("witness reports it as alive");
    }
    assertEquals(name, site.get("/api/v1/members/-?name=" + encoded).json().getString("name"));
    assertEquals(
        "agent", site.get("/api/v1/members/agent?name=" + encoded).json().getString("name"));
    String web = "--web=" + site.verticle.url();
    Console why = Console.run("why", web, "--others", name);
    assertTrue(why.out().startsWith(name + " has been alive"), why.out() + why.err());
    Console services = Console.run("services", web, "--member=" + name);
    assertTrue(services.out().contains("billing"), services.out() + services.err());
  }
}

package io.gossip.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.gossip.Futures.await;

import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import io.gossip.client.GossipClient;
import io.gossip.client.KeyedService;
import io.gossip.client.SingletonDeployment;
import io.gossip.client.SingletonOptions;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The Services page of a member that runs no service itself. */
@Timeout(120)
class ServicesPageIT extends InTheBrowser {
  private static final String MARKUP = "<img src=x>\u202e";

  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private static Deployable job() {
    return context -> Future.succeededFuture();
  }

  private static KeyedService serve(GossipClient client) throws Exception {
    KeyedService carts = client.keyed("carts");
    await(
        carts.serve(
            key -> Future.succeededFuture(""),
            (cart, request) -> Future.succeededFuture(cart),
            (key, cart) -> Future.succeededFuture()));
    return carts;
  }

  @Test
  void showsWhereSingletonsRunAndHowKeysAreDistributed() throws Exception {
    List<String> seeds =
        List.of(
            "127.0.0.1:"
                + peers.start(LoopbackPeers.options("agent").setAddress("agent")).actualPort());
    for (String name : List.of("shop-1", "shop-2")) {
      peers.start(LoopbackPeers.options(name).setAddress(name).setSeeds(seeds));
    }
    try (Dashboard dashboard = new Dashboard(chromium, Site.on(peers.vertx(), "agent"))) {
      dashboard.at("").find(".pages a", "Services").click();
      assertThat(dashboard.find("main")).containsText("No reachable member runs a keyed service");

      serve(peers.client("shop-1"));
      KeyedService carts = serve(peers.client("shop-2"));
      SingletonDeployment first = await(peers.client("shop-1").singleton("billing", () -> job()));
      await(
          peers
              .client("shop-2")
              .singleton(
                  MARKUP,
                  () -> context -> Future.failedFuture("expected by the test"),
                  new SingletonOptions().setRetryMillis(600_000)));
      assertThat(dashboard.find(".is-singletons tbody tr", "billing"))
          .hasText("billingRunningshop-1No–1");
      assertThat(dashboard.find(".is-singletons tbody tr", "Not running"))
          .hasText("<img src=x>\\u202eNot running––shop-21");
      assertThat(dashboard.find(".is-keyed tbody tr"))
          .containsText(new String[] {"shop-1Serving50%", "shop-2Serving50%"});
      for (int key = 0; key < 40; key++) {
        await(carts.request("cart-" + key, ""));
      }
      await(peers.client("shop-2").singleton("billing", () -> job()));
      await(first.close());
      assertThat(dashboard.find(".is-singletons tbody tr", "billing")).containsText("shop-2");
      assertThat(dashboard.find(".is-keyed .toolbar"))
          .containsText("40 active keys", new ContainsTextOptions().setTimeout(60_000));
      assertThat(dashboard.find("main img")).hasCount(0);
      dashboard.isAccessible();
      dashboard.shots("services");
    }
  }
}

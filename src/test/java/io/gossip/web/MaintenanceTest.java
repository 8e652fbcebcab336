package io.gossip.web;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.cli.Console;
import io.gossip.client.NotExclusive;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code gossip away} predicts what then happens to requests. */
@Timeout(90)
@Slow
class MaintenanceTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  private void serve(String member, String service) throws Exception {
    await(
        peers
            .client(member)
            .keyed(service)
            .serve(
                NotExclusive.keyed(),
                key -> Future.succeededFuture(member),
                (server, request) -> Future.succeededFuture(server),
                (key, server) -> Future.succeededFuture()));
  }

  private Site siteOf(String member, int announcements) throws Exception {
    Site site = Site.on(peers.vertx(), member);
    Waiting.until(
        peers.vertx(),
        30,
        () -> site.getting("/api/v1/services").map(Site.Answer::body),
        list -> list.split("\"serving\"", -1).length == announcements + 1);
    Schemas.assertValid("services", site.get("/api/v1/services").json());
    return site;
  }

  private static Console away(Site site) {
    return Console.run("away", "2m", "--json", "--web", "127.0.0.1:" + site.verticle.actualPort());
  }

  @Test
  void theCommandListsTheServicesThatMoveAndWarnsOnTheLastServer() throws Exception {
    peers.group("a", "b");
    serve("a", "carts");
    serve("b", "carts");
    serve("a", "orders");
    serve("b", "stock");
    String remedy = "; requests fail until another server starts or you run 'gossip away off'\n";

    assertEquals(
        new Console(
            0,
            "{}\n",
            "keyed services that move to other members: carts\n"
                + "warning: this member is the last server of orders"
                + remedy),
        away(siteOf("a", 4)));

    Site other = siteOf("b", 2);
    for (int key = 0; key < 20; key++) {
      assertEquals("b", await(peers.client("a").keyed("carts").request("cart-" + key, "")));
    }
    DeliveryOptions soon = new DeliveryOptions().setSendTimeout(300);
    assertThrows(
        Exception.class, () -> await(peers.client("b").keyed("orders").request("1", "", soon)));
    // A server in maintenance cannot take over.
    assertEquals(
        "warning: this member is the last server of carts, stock" + remedy, away(other).err());
  }
}

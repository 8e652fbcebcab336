package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.internal.Addresses;
import io.gossip.bus.internal.LocalBus;
import io.gossip.bus.internal.StorageOpened;
import io.gossip.interop.LoopbackPorts;
import io.gossip.member.MemberAddress;
import io.gossip.node.HandTimers;
import io.gossip.node.LoopbackDns;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NodeStartTest {
  @RegisterExtension final ManualNode manual = new ManualNode();

  @Test
  void aPeerSignsWithATemporaryKeyIfItsStoreHasFailed() throws Exception {
    manual.options.setSigned(true);
    GossipNode node = manual.create();
    await(node.start(new Remembered("", 7, List.of())));
    assertThat(Base64.getDecoder().decode(node.publicKey())).hasSize(32);
  }

  @Test
  void aSeedWithoutAPortUsesThePortOfThePeer() throws Exception {
    int port = LoopbackPorts.next();
    manual.options.setPort(port);
    assertEquals(
        List.of(MemberAddress.parse("127.0.0.1:" + port)),
        await(manual.start().call(running -> running.parts().seeds().resolve("127.0.0.1"))));
  }

  @Test
  void anUnresolvedSeedIsCounted() throws Exception {
    manual.options.setDnsServer(new LoopbackDns(manual.vertx).address());
    GossipNode node = manual.start();
    await(node.execute(running -> running.effects().resolve("nobody.test:7946")));
    JsonObject counters =
        Waiting.until(
            manual.vertx,
            10,
            () -> node.stats().map(stats -> stats.getJsonObject("counters")),
            all -> all.containsKey("seeds.unresolved"));
    assertEquals(1, counters.getLong("seeds.unresolved"));
  }

  @Test
  void theStoreIsAskedForTheConfiguredNameAndNotAgainIfItHasAProblem() throws Exception {
    LocalBus bus = new LocalBus(manual.vertx);
    List<Object> requests = new CopyOnWriteArrayList<>();
    bus.serve(
        Addresses.DEFAULT.storageOpen(),
        body -> {
          requests.add(body);
          return Future.succeededFuture(
              new StorageOpened("a", 7, List.of(), List.of(), "disk full").toJson());
        });
    HandTimers timers = new HandTimers();
    Store store = new Store(timers.vertx(), bus, Addresses.DEFAULT, true);
    assertThat(await(store.open(Optional.of("a")))).contains(new Remembered("a", 7, List.of()));
    assertEquals(List.of(JsonObject.of("name", "a", "signingKey", "")), requests);
  }

  @Test
  void withoutAStoreThePeerStartsAtTheFirstIncarnation() throws Exception {
    Store store = new Store(manual.vertx, new LocalBus(manual.vertx), Addresses.DEFAULT, false);
    assertThat(await(store.open(Optional.of("a")))).contains(new Remembered("", 1, List.of()));
  }
}

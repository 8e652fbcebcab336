package io.gossip.web;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.bus.StateJson;
import io.gossip.cli.Console;
import io.gossip.isolation.JsonFormat;
import io.gossip.member.Bytes;
import io.gossip.member.StateEntry;
import io.gossip.node.LoopbackPeers;
import io.gossip.storage.store.StoredJson;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Numbers in state values keep their digits outside the page. */
@Slow
@Timeout(60)
class ExactValuesTest {
  private static final String NUMBERS =
      "[1.10,0.5,1e3,0.00000001,-0.00,0.1234567890123456789,123456789012345678901234567890]";

  @Test
  void aValueFromTheCommandLineReachesAnotherMemberAndTheStoreUnchanged() throws Exception {
    LoopbackPeers peers = new LoopbackPeers();
    try {
      peers.group("a", "b");
      Site site = Site.on(peers.vertx(), "a");
      String web = "--web=" + site.verticle.url();
      Promise<StateEntry> replicated = Promise.promise();
      peers
          .client("b")
          .state()
          .onChange(
              entry -> {
                if (entry.key().equals("prices")) {
                  replicated.tryComplete(entry);
                }
              });

      assertThat(Console.run("state", "set", "prices", NUMBERS, web).err()).isEmpty();

      assertThat(Console.run("state", "get", "prices", web).out().strip()).isEqualTo(NUMBERS);
      assertThat(site.get("/api/v1/state?key=prices").body()).contains(NUMBERS);
      StateEntry entry = await(replicated.future());
      assertThat(entry.value().text()).isEqualTo(NUMBERS);
      String stored = JsonFormat.text(StateJson.encode(entry));
      assertThat(StateJson.decode(StoredJson.parse(stored))).isEqualTo(entry);
    } finally {
      peers.close();
    }
  }

  @Test
  void anApplicationReadsAFractionAsADouble() {
    assertThat(((JsonArray) StateJson.value(Bytes.ofText(NUMBERS))).getValue(0)).isEqualTo(1.1);
  }
}

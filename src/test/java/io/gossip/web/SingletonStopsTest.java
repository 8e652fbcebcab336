package io.gossip.web;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.Slow;
import io.gossip.bus.Schemas;
import io.gossip.client.GossipClient;
import io.gossip.config.Logged;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A singleton's log and the Services page of another member give the same reason for a stop. */
@Slow
@Timeout(180)
class SingletonStopsTest {
  private final QuorumCluster cluster = new QuorumCluster();
  private Site site;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    cluster.start(folder, 3);
    site = Site.on(cluster.agent, "gossip");
    await(
        GossipClient.create(cluster.survivor())
            .singleton("news", () -> context -> Future.succeededFuture()));
    awaitServices("/singletons/items/0/instances/items/0/since");
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private Object awaitServices(String pointer) throws Exception {
    JsonPointer wanted = JsonPointer.from(pointer);
    JsonObject services =
        Waiting.until(
                cluster.agent,
                60,
                () -> site.getting("/api/v1/services?activity=true"),
                response -> wanted.queryJson(response.json()) != null)
            .json();
    Schemas.assertValid("services", services);
    return wanted.queryJson(services);
  }

  @Test
  void aLostQuorum() {
    String reason =
        " may run it (the quorum or database was unreachable, or the member was paused)";
    String log =
        Logged.during(
            () -> {
              try {
                cluster.crashMajority();
                assertThat(awaitServices("/singletons/items/0/lastMove/text"))
                    .isEqualTo("shared data no longer confirmed that node-3" + reason);
              } catch (Exception e) {
                throw new AssertionError(e);
              }
            });
    assertThat(log)
        .contains(
            "Stopped singleton news because shared data no longer confirmed that this member"
                + reason);
  }
}

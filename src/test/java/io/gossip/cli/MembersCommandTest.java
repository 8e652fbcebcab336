package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.interop.LoopbackPorts;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class MembersCommandTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--timeout 20s",
        "--timeout 20s --label shop",
        "--timeout 20s --encrypt " + KEY,
        "--timeout 50ms --udp"
      })
  void aMissingKeyOrLabelNamesBothFlags(String flags) {
    GossipVerticle peer =
        new GossipVerticle(
            new GossipOptions().setHost("127.0.0.1").setPort(0).setEncrypt(KEY).setLabel("shop"));
    vertx.deployVerticle(peer).await();

    Console result =
        Console.run(("members --peer 127.0.0.1:" + peer.actualPort() + " " + flags).split(" ", -1));

    assertThat(result.exit()).isEqualTo(1);
    assertThat(result.err()).contains("--encrypt", "--label").doesNotContain(KEY);
  }

  @Test
  void aClosedPortIsNotBlamedOnTheKey() {
    assertThat(Console.run("members", "--peer", "127.0.0.1:" + LoopbackPorts.next()).err())
        .contains("cannot connect")
        .doesNotContain("--encrypt");
  }
}

package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.GossipVerticle;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.gossip.web.WebOptions;
import io.gossip.web.WebVerticle;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LostSigningKeyTest {
  @TempDir private Path folder;
  private final LoopbackPeers peers = new LoopbackPeers();
  private final LoopbackPeers crashing = new LoopbackPeers();
  private boolean crashed;

  @AfterEach
  void close() throws Exception {
    if (!crashed) {
      crashing.close();
    }
    peers.close();
  }

  @Test
  void whyNamesTheRemedyAndTheRemedyWorks() throws Exception {
    Vertx vertx = peers.vertx();
    GossipVerticle a = peers.start(signed("a", "a.key"));
    List<String> seeds = List.of(LoopbackPeers.nodeOf(a).address().toString());
    WebVerticle site = new WebVerticle(new WebOptions().setPort(0).setAddress("a"));
    vertx.deployVerticle(site).await(20, TimeUnit.SECONDS);
    crashing.start(signed("b", "lost.key").setSeeds(seeds));
    peers.awaitState("a", 20, "b", MemberState.ALIVE);
    crashed = true;
    crashing.close();
    peers.awaitState("a", 30, "b", MemberState.DEAD);
    peers.start(signed("b", "new.key").setSeeds(seeds));
    Waiting.until(
        vertx,
        30,
        () -> vertx.executeBlocking(() -> Console.run("why", "b", "--web", site.url()).out()),
        why -> why.contains("new signing key") && why.contains("'gossip force-leave b'"));
    assertEquals(0, Console.run("force-leave", "b", "--web", site.url()).exit());
    peers.awaitState("a", 40, "b", MemberState.ALIVE);
  }

  private GossipOptions signed(String name, String key) {
    return LoopbackPeers.quick(name).setSigned(true).setSigningKey(folder.resolve(key).toString());
  }
}

package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.core.message.Dead;
import io.gossip.member.Bytes;
import io.gossip.node.Waiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class LinkFailuresTest {
  @RegisterExtension final ManualNode manual = new ManualNode();

  @Test
  void aRefusedLinkIsFailingUntilItsMemberLeaves() throws Exception {
    NodeLinks links = new NodeLinks();
    GossipNode node = manual.create().listen(links);
    await(node.start());
    await(node.execute(running -> links.attach(node, (from, message) -> {})));
    manual.join("b");
    assertFalse(await(node.<Boolean>get(running -> links.send("b", Bytes.ofText("hello")))));
    manual.member("b").accept().close();
    Waiting.until(
        manual.vertx, 10, () -> node.get(running -> links.failing("b")), failing -> failing);
    manual.receive("b", new Dead(1, "b", "b"));
    assertFalse(await(node.<Boolean>get(running -> links.failing("b"))));
  }
}

package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.gossip.Slow;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
@Timeout(90)
class NodeLinksTest {
  private final LoopbackPeers peers = new LoopbackPeers();
  private final NodeLinks links = new NodeLinks();
  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
  private GossipNode a;
  private GossipNode b;

  @BeforeEach
  void start() throws Exception {
    GossipOptions options = LoopbackPeers.quick("a");
    a = LoopbackPeers.nodeOf(peers.start(options, links));
    b =
        LoopbackPeers.nodeOf(
            peers.start(LoopbackPeers.quick("b").setSeeds(List.of("127.0.0.1:" + a.actualPort()))));
    peers.awaitState("a", 20, "b", MemberState.ALIVE);
  }

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void nothingIsSentOrKnownBeforeAttachment() throws Exception {
    assertFalse(await(send("b")));
    assertFalse(await(onNode(() -> links.failing("b"))));
    assertFalse(await(onNode(() -> links.extended("b"))));
  }

  @Test
  void onlyKnownMembersAreReached() throws Exception {
    connect();
    Waiting.until(peers.vertx(), 20, () -> onNode(() -> links.extended("b")), known -> known);
    assertFalse(await(onNode(() -> links.failing("b"))));
    assertFalse(await(onNode(() -> links.extended("unknown"))));
    assertFalse(await(send("unknown")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void nothingIsSentAfterEitherMemberHasLeft(String member) throws Exception {
    connect();
    (member.equals("a") ? a : b).leaveGroup();
    peers.awaitState("a", 20, member, MemberState.LEFT);
    assertFalse(await(send("b")));
  }

  private void connect() throws Exception {
    await(b.openLinks((from, message) -> received.add(from + ": " + message.text())));
    await(
        onNode(
            () -> {
              links.attach(a, (from, message) -> {});
              return links;
            }));
    Waiting.until(peers.vertx(), 20, () -> send("b"), sent -> sent);
    assertEquals("a: hello", received.poll(20, SECONDS));
  }

  private Future<Boolean> send(String member) {
    return onNode(() -> links.send(member, Bytes.ofText("hello")));
  }

  private <T> Future<T> onNode(Supplier<T> action) {
    return a.get(running -> action.get());
  }
}

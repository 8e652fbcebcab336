package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.QueryAnswers;
import io.gossip.bus.QueryRequest;
import io.gossip.core.message.Watch;
import io.gossip.member.Bytes;
import io.gossip.node.SilentMember;
import io.gossip.node.transport.OutboundLinks;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeShutdownTest {
  @RegisterExtension final ManualNode manual = new ManualNode();

  @Test
  void aNodeThatLeftBeforeItsStartCannotStart() {
    GossipNode node = manual.create();
    assertTrue(node.leave().succeeded());
    assertThat(node.start().cause()).hasMessage("a node can be started only once");
    assertEquals(0, node.actualPort());
    assertEquals("", node.publicKey());
    assertFalse(node.addressLost());
    assertFalse(node.extended("b"));
  }

  @Test
  void closingEndsEveryPendingOperation() throws Exception {
    GossipNode node = manual.start("b");
    await(node.setTags(Map.of("role", "web")));
    Future<?> confirmed = node.everywhere(60_000);
    Future<QueryAnswers> query =
        node.commands().ask(QueryRequest.of("load", Bytes.EMPTY), response -> {}, _ -> {});
    node.calls().serve("slow", (from, body, timeout) -> Promise.<Bytes>promise().future());
    Future<?> call = node.calls().call("a", "slow", Bytes.EMPTY, 60_000);
    Future<?> left = node.leaveGroup();
    await(node.close());
    assertThat(confirmed.cause()).hasMessage("the peer has stopped");
    assertThat(call.cause()).hasMessageContaining("this peer has stopped");
    assertEquals(List.of(), query.result().responses());
    assertTrue(left.succeeded());
  }

  @Test
  void closingCancelsAllTimersAndDetachesThePeer() throws Exception {
    manual.options.setStateViewIntervalMillis(10_000L);
    GossipNode node = manual.start("b");
    NodeParts parts = await(node.get(RunningPeer::parts));
    assertThat(manual.timers()).isPositive();
    await(node.close());
    assertEquals(0, manual.timers());
    assertFalse(parts.inputs().attached());
  }

  @Test
  void closingAbortsAJoin() throws Exception {
    GossipNode node = manual.start();
    Future<String> joined = node.join(manual.member("b").host());
    try (Socket socket = manual.member("b").accept()) {
      await(node.close());
      assertEquals("the peer has stopped", joined.result());
      assertEquals(0, manual.timers());
      SilentMember.assertClosed(socket);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWatchConnectionEndsOnRequestOrWithTheNode(boolean closeNode) throws Exception {
    GossipNode node = manual.start();
    SilentMember b = manual.member("b");
    await(node.execute(running -> running.effects().openWatch(7, b.address, new Watch("a", 1))));
    try (Socket socket = b.accept()) {
      await(closeNode ? node.close() : node.execute(running -> running.effects().closeWatch(7)));
      SilentMember.assertClosed(socket);
    }
  }

  @Test
  void closingEndsPacketLinks() throws Exception {
    manual.options.setTransport("tcp").setProbeIntervalMillis(60_000L);
    GossipNode node = manual.start("b");
    NodeParts parts = await(node.get(RunningPeer::parts));
    await(node.commands().event("deploy", Bytes.EMPTY, false));
    manual.advance(100);
    assertEquals(1, await(node.stats()).getJsonObject("gauges").getInteger("packets.links"));
    await(node.close());
    assertEquals(0, parts.fallback().links());
  }

  @Test
  void closingEndsMessageLinks() throws Exception {
    GossipNode node = manual.start();
    SilentMember b = manual.member("b");
    OutboundLinks links = await(node.openLinks((from, message) -> {}));
    await(node.get(running -> links.send("b", b.address, Bytes.ofText("hello"))));
    try (Socket socket = b.accept()) {
      await(node.close());
      SilentMember.assertClosed(socket);
    }
  }

  @Test
  void aNodeThatIsAloneLeavesWithoutDelay() throws Exception {
    GossipNode node = manual.start();
    manual.leaveGroup();
    await(node.leave());
    assertEquals(List.of(), manual.delays);
    assertThatThrownBy(() -> await(node.members())).hasMessage("the peer is not running");
  }

  @ParameterizedTest
  @CsvSource({"200, 400", "600, 1000"})
  void aLeavingNodeStaysForTwoGossipIntervalsUpToOneSecond(long interval, long delay)
      throws Exception {
    manual.options.setGossipIntervalMillis(interval);
    GossipNode node = manual.start("b");
    manual.leaveGroup();
    await(node.leave());
    assertEquals(List.of(delay), manual.delays);
  }
}

package io.gossip.node;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.Slow;
import io.gossip.bus.KeysAnswer;
import io.gossip.client.GossipClient;
import io.gossip.member.MemberState;
import io.vertx.core.Future;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A step that could lock out the member b is refused, and the refusal's advice works. */
@Slow
@Timeout(120)
class RotationRefusalTest {
  private static final String OLD = "AAECAwQFBgcICQoLDA0ODw==";
  private static final String NEW = "DwECAwQFBgcICQoLDA0ODw==";

  @TempDir private Path folder;
  private final LoopbackPeers peers = new LoopbackPeers();
  private final GossipClient client = peers.client("a");
  private String seed;
  private GossipVerticle b;

  @BeforeEach
  void startA() throws Exception {
    GossipOptions options = LoopbackPeers.quick("a").setEncrypt(OLD);
    seed =
        "127.0.0.1:" + peers.start(options.setKeyring(folder.resolve("a").toString())).actualPort();
  }

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  @Test
  void aFailedMemberIsStartedAndTheRotationRepeated() throws Exception {
    startB(withKeyring());
    crashB();
    await(client.installKey(NEW));
    assertRefused(client.useKey(NEW), "would not reach b (failed): start each again");
    startB(withKeyring());
    rotateAndRestartB();
  }

  @Test
  void aMemberThatFailsAfterTheActivationKeepsTheOldKeyInstalled() throws Exception {
    startB(withKeyring());
    complete(client.installKey(NEW));
    crashB();
    complete(client.useKey(NEW, true));
    complete(client.useKey(NEW));
    assertRefused(client.removeKey(OLD), "would not reach b (failed)");
    startB(withKeyring());
    rotateAndRestartB();
  }

  @Test
  void aFailedMemberIsMarkedAsLeftAndReturnsWithTheNewKey() throws Exception {
    startB(withKeyring());
    crashB();
    await(client.forceLeave("b", false));
    peers.awaitState("a", 30, "b", MemberState.LEFT);
    rotate();
    Files.delete(folder.resolve("b"));
    startB(withKeyring().setEncrypt(NEW));
  }

  @Test
  void aFailedMemberThatHasBeenReplacedDoesNotPreventARotation() throws Exception {
    startB(withKeyring());
    crashB();
    peers.start(withoutKeyring().setName("c").setKeyring(folder.resolve("c").toString()));
    Waiting.until(peers.vertx(), 60, client::stats, stats -> stats.containsKey("replaced"));
    rotate();
    assertThat(await(client.listKeys()).keys()).isEqualTo(Map.of(NEW, 2));
  }

  @Test
  void aMemberWithoutAKeyringIsRestartedWithOne() throws Exception {
    startB(withoutKeyring());
    complete(client.installKey(NEW));
    assertRefused(client.useKey(NEW), "restart of b would lose the new key");
    stopB();
    startB(withKeyring());
    rotateAndRestartB();
  }

  @Test
  void afterAForcedActivationAMemberGetsAKeyringWithTheNewKey() throws Exception {
    startB(withoutKeyring());
    complete(client.installKey(NEW));
    complete(client.useKey(NEW, true));
    assertRefused(client.removeKey(OLD), "restart of b would activate this key again");
    stopB();
    Files.writeString(folder.resolve("b"), JsonArray.of(NEW, OLD).encode());
    startB(withKeyring());
    complete(client.removeKey(OLD));
  }

  @Test
  void aRotationIsUndoneWithoutAKeyring() throws Exception {
    startB(withoutKeyring());
    complete(client.installKey(NEW));
    complete(client.useKey(NEW, true));
    complete(client.useKey(OLD));
    complete(client.removeKey(NEW));
    assertThat(await(client.listKeys()).keys()).isEqualTo(Map.of(OLD, 2));
  }

  @Test
  void aKeyringThatCannotBeWrittenCountsAsMissing() throws Exception {
    Path volume = Files.createDirectory(folder.resolve("volume"));
    Files.writeString(volume.resolve("b"), JsonArray.of(OLD).encode());
    startB(withoutKeyring().setKeyring(volume.resolve("b").toString()));
    Files.move(volume, folder.resolve("unmounted"));
    assertThat(await(client.installKey(NEW)).errors()).containsOnlyKeys("b");
    assertRefused(client.useKey(NEW), "restart of b would lose the new key");
  }

  private GossipOptions withoutKeyring() {
    return LoopbackPeers.quick("b").setEncrypt(OLD).setSeeds(List.of(seed));
  }

  private GossipOptions withKeyring() {
    return withoutKeyring().setKeyring(folder.resolve("b").toString());
  }

  private void startB(GossipOptions options) throws Exception {
    b = peers.start(b == null ? options : options.setPort(b.actualPort()));
    for (String name : List.of("a", "b")) {
      peers.awaitView(name, 30, Map.of("a", MemberState.ALIVE, "b", MemberState.ALIVE));
    }
  }

  private void stopB() throws Exception {
    await(peers.vertx().undeploy(b.deploymentID()));
  }

  private void crashB() throws Exception {
    await(LoopbackPeers.nodeOf(b).close());
    stopB();
    peers.awaitState("a", 30, "b", MemberState.DEAD);
  }

  private void rotate() throws Exception {
    complete(client.installKey(NEW));
    complete(client.useKey(NEW));
    complete(client.removeKey(OLD));
  }

  private void rotateAndRestartB() throws Exception {
    rotate();
    stopB();
    startB(withKeyring());
    assertThat(await(client.listKeys()).keys()).isEqualTo(Map.of(NEW, 2));
  }

  private static void complete(Future<KeysAnswer> step) throws Exception {
    assertThat(await(step)).matches(KeysAnswer::complete);
  }

  private void assertRefused(Future<KeysAnswer> step, String reason) throws Exception {
    ReplyException refusal = assertThrows(ReplyException.class, () -> await(step));
    assertThat(refusal.failureCode()).isEqualTo(409);
    assertThat(refusal.getMessage()).contains(reason).doesNotContain(OLD, NEW);
    assertThat(Files.readString(folder.resolve("a"))).contains(OLD);
  }
}

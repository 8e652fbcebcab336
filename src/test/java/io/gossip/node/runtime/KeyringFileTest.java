package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Platform;
import io.gossip.member.Bytes;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class KeyringFileTest {
  private static final String KEY = "MTIzNDU2Nzg5MDEyMzQ1Ng==";
  private static final String SECOND = "AAECAwQFBgcICQoLDA0ODw==";
  private static final String THIRD = "EBESExQVFhcYGRobHB0eHw==";

  private static final String REMEDIES =
      "restore the previous key, or delete the keyring to use the new one";

  @TempDir private Path folder;

  /** Otherwise a power cut could leave an empty file, and the cluster keys would be lost. */
  @Test
  void theKeyringAndItsDirectoryEntryAreFlushed() throws Exception {
    Path keyring = folder.resolve("keys");
    Path said = folder.resolve("forced.jfr");
    Vertx vertx = Vertx.vertx();
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      GossipOptions options = new GossipOptions().setEncrypt(KEY).setKeyring(keyring.toString());
      KeyringFile.open(vertx, options).await(10, TimeUnit.SECONDS);
      recording.stop();
      recording.dump(said);
    } finally {
      vertx.close().await(10, TimeUnit.SECONDS);
    }
    assertTrue(Files.readString(keyring).contains(KEY));
    List<String> forced =
        RecordingFile.readAllEvents(said).stream().map(event -> event.getString("path")).toList();
    // Windows cannot open a directory to flush it.
    List<String> directory = Platform.POSIX ? List.of(folder.toString()) : List.of();
    // The mark of an unconfirmed key is written first.
    assertThat(forced.get(0)).startsWith(keyring + ".unconfirmed.");
    int second = forced.size() / 2;
    assertThat(forced.get(second)).startsWith(keyring + ".").doesNotContain("unconfirmed");
    assertEquals(directory, forced.subList(second + 1, forced.size()));
  }

  @Test
  void theDirectoryOfANewKeyringOrSigningKeyIsCreated() throws Exception {
    Path keyring = folder.resolve("a/b/keys");
    Vertx vertx = Vertx.vertx();
    try {
      await(KeyringFile.open(vertx, options(KEY).setKeyring(keyring.toString())));
    } finally {
      await(vertx.close());
    }
    assertThat(keyring).content().contains(KEY);
    assertThat(keyring.resolveSibling("keys.unconfirmed")).exists();

    Path signingKey = folder.resolve("c/d/signing");
    String key = SigningKey.ofFile(signingKey.toString());
    assertThat(signingKey).hasContent(key);
  }

  /** The configuration can be several rotations behind, and a restart may lie between them. */
  @Test
  void aPeerStartsWithItsKeyringIfItHasRetiredTheConfiguredKey() throws Exception {
    rotate(open(KEY), KEY, SECOND);
    rotate(open(KEY), SECOND, THIRD);

    for (String configured : List.of(KEY, SECOND, THIRD)) {
      NodeKeys keys = open(configured);
      assertEquals(List.of(bytes(THIRD)), keys.all());
      assertEquals(configured.equals(THIRD), keys.notice().isEmpty());
    }
    assertThat(Files.readString(folder.resolve("keys.retired")))
        .matches("([0-9a-f]{64}\\n){2}")
        .doesNotContain(bytes(KEY).hex());
  }

  @Test
  void anUnknownKeyIsRefusedEvenAfterACommandToRemoveIt() throws Exception {
    NodeKeys keys = open(KEY);
    rotate(keys, KEY, SECOND);
    keys.remove(bytes(THIRD));

    assertThatThrownBy(() -> open(THIRD)).hasMessageEndingWith(REMEDIES);
  }

  @Test
  void aKeyIsRemovedEvenIfThatCannotBeRecorded() throws Exception {
    Files.createDirectory(folder.resolve("keys.retired"));
    rotate(open(KEY), KEY, SECOND);

    assertEquals(List.of(bytes(SECOND)), open(SECOND).all());
  }

  @Test
  void aConfiguredKeyReplacesOneWithWhichNoMemberWasMet() throws Exception {
    for (String configured : List.of(KEY, SECOND, THIRD, KEY)) {
      assertEquals(List.of(bytes(configured)), open(configured).all());
      assertEquals(List.of(bytes(configured)), open(null).all());
      assertEquals(JsonArray.of(configured), new JsonArray(Files.readString(keyring())));
    }
  }

  @Test
  @SuppressWarnings("try") // LoopbackPeers.close may be interrupted.
  void aKeyWithWhichAMemberWasMetIsNotReplaced() throws Exception {
    try (LoopbackPeers peers = new LoopbackPeers()) {
      int port = peers.start(LoopbackPeers.quick("a").setEncrypt(KEY)).actualPort();
      peers.start(
          LoopbackPeers.quick("b")
              .setEncrypt(KEY)
              .setKeyring(keyring().toString())
              .setSeeds(List.of("127.0.0.1:" + port)));
      Waiting.until(
          peers.vertx(), 10, () -> Future.succeededFuture(Files.exists(mark())), exists -> !exists);
    }

    assertThatThrownBy(() -> open(SECOND)).hasMessageEndingWith(REMEDIES);
    assertEquals(List.of(bytes(KEY)), open(KEY).all());
    Files.delete(keyring());
    assertEquals(List.of(bytes(SECOND)), open(SECOND).all());
  }

  @Test
  @SuppressWarnings("try") // LoopbackPeers.close may be interrupted.
  void aPeerThatHasRunAloneHasNotConfirmedItsKey() throws Exception {
    try (LoopbackPeers peers = new LoopbackPeers()) {
      peers.start(LoopbackPeers.quick("a").setEncrypt(KEY).setKeyring(keyring().toString()));
    }

    assertEquals(List.of(bytes(SECOND)), open(SECOND).all());
  }

  @Test
  void aKeyringThatWasChangedAndChangedBackIsNotReplaced() throws Exception {
    NodeKeys keys = open(KEY);
    keys.install(bytes(SECOND));
    keys.remove(bytes(SECOND));

    assertThatThrownBy(() -> open(THIRD)).hasMessageEndingWith(REMEDIES);
  }

  @Test
  void aKeyringOfAnOperatorIsNotReplacedEvenBesideAMark() throws Exception {
    open(KEY);
    Files.writeString(keyring(), JsonArray.of(SECOND).encode());

    assertThatThrownBy(() -> open(THIRD)).hasMessageEndingWith(REMEDIES);
  }

  @Test
  void aKeyringOfAnEarlierReleaseIsNotReplaced() throws Exception {
    open(KEY);
    Files.delete(mark());
    open(KEY);

    assertThatThrownBy(() -> open(SECOND)).hasMessageEndingWith(REMEDIES);
  }

  @Test
  void aCrashDuringTheReplacementLeavesAKeyringThatCanBeReplaced() throws Exception {
    open(KEY);
    String before = Files.readString(keyring());
    open(SECOND);
    List<String> texts = List.of(before, Files.readString(keyring()));
    for (String left : texts) {
      new UnconfirmedKeyring(keyring().toString()).mark(texts);
      Files.writeString(keyring(), left);
      assertEquals(List.of(bytes(THIRD)), open(THIRD).all());
    }
  }

  private Path keyring() {
    return folder.resolve("keys");
  }

  private Path mark() {
    return folder.resolve("keys.unconfirmed");
  }

  private static void rotate(NodeKeys keys, String from, String to) {
    keys.install(bytes(to));
    keys.use(bytes(to));
    keys.remove(bytes(from));
  }

  private NodeKeys open(String configured) throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      return await(KeyringFile.open(vertx, options(configured)));
    } finally {
      await(vertx.close());
    }
  }

  private GossipOptions options(String key) {
    return new GossipOptions().setEncrypt(key).setKeyring(folder.resolve("keys").toString());
  }

  private static Bytes bytes(String key) {
    return Bytes.wrap(Base64.getDecoder().decode(key));
  }
}

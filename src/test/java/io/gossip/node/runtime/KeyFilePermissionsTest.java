package io.gossip.node.runtime;

import static io.gossip.Futures.await;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.NeedsPosix;
import io.gossip.node.GossipOptions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsPosix("permissions")
class KeyFilePermissionsTest {
  @TempDir private Path folder;

  @Test
  void aPublicSigningKeyIsRestrictedToItsOwner() throws Exception {
    String key = SigningKey.generate();
    Path file = publicFile(key);
    assertEquals(key, SigningKey.ofFile(file.toString()));
    assertEquals("rw-------", permissions(file));
  }

  @Test
  void aFileThatIsNotASigningKeyKeepsItsPermissions() throws Exception {
    Path file = publicFile("notes");
    assertThatThrownBy(() -> SigningKey.ofFile(file.toString()))
        .hasMessageEndingWith("was a string of 5 characters");
    assertEquals("rw-r--r--", permissions(file));
  }

  @Test
  void aPublicKeyringIsRestrictedToItsOwner() throws Exception {
    Path file = publicFile("[\"AAECAwQFBgcICQoLDA0ODw==\"]");
    Vertx vertx = Vertx.vertx();
    try {
      await(KeyringFile.open(vertx, new GossipOptions().setKeyring(file.toString())));
    } finally {
      await(vertx.close());
    }
    assertEquals("rw-------", permissions(file));
  }

  private Path publicFile(String content) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("key"), content),
        PosixFilePermissions.fromString("rw-r--r--"));
  }

  private static String permissions(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}

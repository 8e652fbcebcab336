package io.gossip.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.NeedsPosix;
import io.gossip.member.HostAndPort;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Any process that responds on an agent's port can name any file. */
class OwnerTokenReaderTest {
  private static final String TOKEN = "A_-z".repeat(10) + "xyz";
  private static final HostAndPort AGENT = new HostAndPort("127.0.0.1", 8080);

  @TempDir Path folder;

  private String file(String name, String text) throws Exception {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  @Test
  void readsTheTokenOfAnAgentOnThisMachine() throws Exception {
    String file = file("gossip-web-8080-123.token", TOKEN + "\n");
    for (String host : List.of("127.0.0.1", "localhost", "::1")) {
      assertEquals(
          Optional.of(TOKEN), OwnerTokenReader.read(file, new HostAndPort(host, 8080)), host);
    }
  }

  @Test
  void everyAddressOfThisMachineCounts() throws Exception {
    for (InetAddress own :
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(Inet4Address.class::isInstance)
            .toList()) {
      assertTrue(
          OwnerTokenReader.onThisMachine(new HostAndPort(own.getHostAddress(), 8080)),
          own.toString());
    }
  }

  @Test
  void sendsNoTokenToAnotherMachineOrAgent() throws Exception {
    String file = file("gossip-web-8080-123.token", TOKEN + "\n");
    for (String host : List.of("203.0.113.9", "gossip.example", "localhost.example")) {
      assertEquals(
          Optional.empty(), OwnerTokenReader.read(file, new HostAndPort(host, 8080)), host);
    }
    assertEquals(Optional.empty(), OwnerTokenReader.read(file, new HostAndPort("127.0.0.1", 8081)));
  }

  @Test
  void readsNoOtherFiles() throws Exception {
    assertEquals(Optional.empty(), OwnerTokenReader.read(file("id_rsa", TOKEN), AGENT));
    String secret = file("gossip-web-8080-1.token", "a secret of another kind");
    assertEquals(Optional.empty(), OwnerTokenReader.read(secret, AGENT));
    assertEquals(
        Optional.empty(), OwnerTokenReader.read(folder.resolve("absent").toString(), AGENT));
    assertEquals(Optional.empty(), OwnerTokenReader.read("", AGENT));
    assertEquals(Optional.empty(), OwnerTokenReader.read("\0", AGENT));
  }

  @Test
  @NeedsPosix("symbolic links")
  void followsNoLink() throws Exception {
    Path link = folder.resolve("gossip-web-8080-2.token");
    Files.createSymbolicLink(link, Path.of(file("target", TOKEN)));
    assertEquals(Optional.empty(), OwnerTokenReader.read(link.toString(), AGENT));
  }
}

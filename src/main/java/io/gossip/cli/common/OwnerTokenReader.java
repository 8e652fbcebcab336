package io.gossip.cli.common;

import io.gossip.member.HostAndPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the owner token, with which an agent recognizes its own user. The agent's response names
 * the file, and the responder may be an impostor. Therefore only a token file for that port is
 * read, and the token is never sent to another machine.
 */
final class OwnerTokenReader {
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9_-]{43}\\R?");
  private static final int MOST_BYTES = 64;

  private OwnerTokenReader() {}

  /** Returns the token, or empty if this user cannot read the file or it holds no token. */
  static Optional<String> read(String file, HostAndPort agent) {
    try {
      if (!onThisMachine(agent)) {
        return Optional.empty();
      }
      Path path = Path.of(file);
      String name = String.valueOf(path.getFileName());
      if (!name.matches("gossip-web-" + agent.port() + "-\\d+\\.token")
          || !Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)
          || Files.size(path) > MOST_BYTES) {
        return Optional.empty();
      }
      String text = Files.readString(path, StandardCharsets.ISO_8859_1);
      return TOKEN.matcher(text).matches() ? Optional.of(text.strip()) : Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Host names are not resolved, because the next lookup could return another address. */
  static boolean onThisMachine(HostAndPort agent) throws IOException {
    if (!agent.literal()) {
      return agent.host().equalsIgnoreCase("localhost");
    }
    InetAddress address = InetAddress.getByName(agent.host());
    return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
  }
}

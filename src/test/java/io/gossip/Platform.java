package io.gossip;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.FileSystems;

/** What the system that runs the tests provides. */
public final class Platform {
  /**
   * Whether there are POSIX permissions, symbolic links, signals and {@code /bin/sh}, and whether
   * an open file can be deleted or replaced.
   */
  public static final boolean POSIX =
      FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

  private Platform() {}

  /** Whether all of 127.0.0.0/8 is local. The last address is the least likely to be an alias. */
  public static boolean hasLoopbackAddresses() {
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress("127.255.255.254", 0));
      return true;
    } catch (IOException notLocal) {
      return false;
    }
  }
}

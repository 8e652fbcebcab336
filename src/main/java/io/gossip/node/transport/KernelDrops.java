package io.gossip.node.transport;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads how many datagrams Linux has dropped because a socket's receive buffer was full. */
final class KernelDrops {
  private KernelDrops() {}

  /** Returns the count of the socket with this address, or 0 if unknown. Reads a file. */
  static long of(InetSocketAddress bound) {
    InetAddress host = bound.getAddress();
    Path table = Path.of("/proc/self/net", host instanceof Inet4Address ? "udp" : "udp6");
    try {
      return Files.isReadable(table)
          ? of(Files.readString(table).lines().toList(), host, bound.getPort())
          : 0;
    } catch (IOException e) {
      return 0;
    }
  }

  /** The count is in the last column, and the local address in the second. */
  static long of(List<String> table, InetAddress host, int port) {
    String address = ": " + hex(host) + String.format(":%04X ", port);
    return table.stream()
        .filter(line -> line.contains(address))
        .map(String::strip)
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  /** Linux prints an address as 32-bit words, each in the native byte order. */
  private static String hex(InetAddress host) {
    StringBuilder text = new StringBuilder();
    ByteBuffer words = ByteBuffer.wrap(host.getAddress()).order(ByteOrder.nativeOrder());
    while (words.hasRemaining()) {
      text.append(String.format("%08X", words.getInt()));
    }
    return text.toString();
  }
}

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

/** Datagrams that came while a socket's buffer was full, as Linux counts them for each socket. */
final class KernelDrops {
  private KernelDrops() {}

  /** Of the socket that is bound here; 0 where the system does not tell. Reads a file. */
  static long of(InetSocketAddress bound) {
    InetAddress host = bound.getAddress();
    Path table = Path.of("/proc/self/net", host instanceof Inet4Address ? "udp" : "udp6");
    try {
      return Files.isReadable(table) ? of(Files.readAllLines(table), host, bound.getPort()) : 0;
    } catch (IOException e) {
      return 0;
    }
  }

  /** The last column of the line whose second is this address. */
  static long of(List<String> table, InetAddress host, int port) {
    String address = ": " + hex(host) + String.format(":%04X ", port);
    return table.stream()
        .filter(line -> line.contains(address))
        .map(String::strip)
        .mapToLong(line -> Long.parseLong(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  /** In words of 32 bits, each in the machine's own order. */
  private static String hex(InetAddress host) {
    StringBuilder text = new StringBuilder();
    ByteBuffer words = ByteBuffer.wrap(host.getAddress()).order(ByteOrder.nativeOrder());
    while (words.hasRemaining()) {
      text.append(String.format("%08X", words.getInt()));
    }
    return text.toString();
  }
}

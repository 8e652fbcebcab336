package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.api.Test;

class KernelDropsTest {
  @Test
  void findsTheSocketByAddressAndPort() throws UnknownHostException {
    List<String> table =
        List.of(
            "   sl  local_address rem_address   st tx_queue rx_queue inode ref pointer drops",
            "12902: 0100007F:1F0A 00000000:0000 07 00000000:00000000 60410 2 0000000024 7       ",
            "12902: 0200007F:1F0A 00000000:0000 07 00000000:00000000 60410 2 0000000024 8       ",
            "12902: 0100007F:1F0B 0100007F:1F0A 07 00000000:00000000 60410 2 0000000024 9       ",
            "  902: 00000000000000000000000001000000:1F0A 0:0 07 0:0 60410 2 0000000024 12");
    int port = 0x1f0a;
    assertEquals(7, KernelDrops.of(table, address(127, 0, 0, 1), port));
    assertEquals(
        12, KernelDrops.of(table, address(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1), port));
    assertEquals(0, KernelDrops.of(table, address(127, 0, 0, 3), port));
  }

  private static InetAddress address(int... bytes) throws UnknownHostException {
    byte[] ip = new byte[bytes.length];
    for (int i = 0; i < ip.length; i++) {
      ip[i] = (byte) bytes[i];
    }
    return InetAddress.getByAddress(ip);
  }
}

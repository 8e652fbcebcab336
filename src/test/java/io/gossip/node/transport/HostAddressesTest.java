package io.gossip.node.transport;

import static io.gossip.node.transport.AddressChoiceTest.ip;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostAddressesTest {
  @ParameterizedTest
  @CsvSource({
    "true, 0x80, false, false",
    "true, 0x00, false, false",
    "true, 0x01, true, false",
    "true, 0xa0, true, false",
    "false, 0x80, true, false",
    "false, 0x00, false, true"
  })
  void theSubnetAndFlagsClassifyAnAddress(
      boolean subnet, int flags, boolean extra, boolean leased) {
    assertEquals(
        new HostAddresses.Assigned("eth0", ip("fd00::5"), true, extra, leased),
        HostAddresses.classify("eth0", ip("fd00::5"), true, subnet, flags));
  }

  @Test
  void anAddressOnTwoInterfacesHasTheFlagsOfBoth() {
    assertEquals(
        Map.of("a", 0x81),
        HostAddresses.ipv6Flags(List.of("a 02 40 00 01 eth0", "a 03 40 00 80 eth1")));
  }

  @Test
  void aLineWithoutFlagsIsSkipped() {
    assertEquals(Map.of(), HostAddresses.ipv6Flags(List.of("", "a 02 40 00")));
  }
}

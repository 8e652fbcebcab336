package io.gossip.node.transport;

import static io.gossip.node.transport.AddressChoiceTest.ip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks {@code advertiseHost} against the socket. Nothing is opened. */
class AdvertisedAddressTest {
  private static final HostAddresses HOST =
      AddressChoiceTest.host("", "lo 127.0.0.1", "eth0 10.0.0.5", "eth0 fd00::5", "eth1 10.1.0.5");

  private static InetAddress select(String bound, String configured, boolean samePort) {
    return AdvertisedAddress.servable(
        Stream.of(configured.split(" ", -1)).map(AddressChoiceTest::ip).toList(),
        ip(bound),
        samePort,
        HOST);
  }

  @ParameterizedTest
  @CsvSource({
    "::, fd00::5, true, fd00::5",
    "::, 10.0.0.5, true, 10.0.0.5",
    "::, fd00::5 10.0.0.5, true, 10.0.0.5",
    "::, 203.0.113.7 fd00::5, true, fd00::5",
    "fd00::5, 10.0.0.5 fd00::5, true, fd00::5",
    "10.0.0.5, 203.0.113.7, true, 203.0.113.7",
    "127.0.0.1, 10.0.0.5, false, 10.0.0.5"
  })
  void anAddressThatCanLeadToTheSocketIsUsed(
      String bound, String configured, boolean samePort, String expected) {
    assertEquals(ip(expected), select(bound, configured, samePort));
  }

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0, fd00::5, IPv6 is disabled",
    "10.0.0.5, fd00::5, the peer listens only on 10.0.0.5",
    "fd00::5, 203.0.113.7, the peer listens only on fd00::5",
    "10.0.0.5, 10.1.0.5, the peer listens only on 10.0.0.5",
    "127.0.0.1, 10.0.0.5, the peer listens only on 127.0.0.1"
  })
  void anyOtherIsAnError(String bound, String configured, String reason) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> select(bound, configured, true))
            .getMessage();
    assertTrue(message.startsWith("advertiseHost must"), message);
    assertTrue(message.contains("was " + configured + ": " + reason), message);
  }
}

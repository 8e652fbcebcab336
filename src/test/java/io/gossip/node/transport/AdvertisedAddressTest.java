package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which address is told to others, on hosts as they are; nothing is opened. */
class AdvertisedAddressTest {
  private static final String NOWHERE = "";

  @Test
  void aPublicAddressIsChosenAndNotThatOfTheContainersBridge() {
    assertChosen(
        "203.0.113.7", "203.0.113.7", "lo 127.0.0.1", "eth0 203.0.113.7", "docker0 172.17.0.1");
  }

  @Test
  void anAddressSharedByAProviderIsNoWorse() {
    assertChosen("100.72.3.9", "100.72.3.9", "eth0 100.72.3.9", "br-1a2b 172.18.0.1");
  }

  @Test
  void theOrderOfTheInterfacesDoesNotMatter() {
    assertChosen("10.0.0.5", "10.0.0.5", "docker0 172.17.0.1", "eth1 10.0.0.5");
  }

  @Test
  void withoutADefaultRouteANetworkWithinTheHostIsTheLastChoice() {
    assertChosen("10.0.0.5", NOWHERE, "docker0 172.17.0.1", "eth1 10.0.0.5");
    assertChosen("203.0.113.7", NOWHERE, "eth0 203.0.113.7", "docker0 172.17.0.1");
    assertChosen("172.17.0.1", NOWHERE, "lo 127.0.0.1", "docker0 172.17.0.1");
  }

  @Test
  void ofTheInterfaceOfTheDefaultRouteThePrivateAddressIsChosen() {
    assertChosen(
        "10.0.0.5", "203.0.113.7", "eth0 203.0.113.7", "eth0 10.0.0.5", "eth1 192.168.0.5");
  }

  @Test
  void aUniqueLocalAddressIsPrivate() {
    assertChosen("fd00::5", NOWHERE, "eth0 2001:db8::5", "eth1 fd00::5");
    assertChosen("2001:db8::5", "2001:db8::5", "eth0 2001:db8::5", "wg0 fd00::5");
    assertTrue(AdvertisedAddress.isPrivate(ip("fd12:3456::1")));
    assertTrue(AdvertisedAddress.isPrivate(ip("100.127.255.255")));
    assertFalse(AdvertisedAddress.isPrivate(ip("100.128.0.0")));
    assertFalse(AdvertisedAddress.isPrivate(ip("2001:db8::5")));
  }

  @Test
  void loopbackAndLinkLocalAddressesAreNeverChosen() {
    assertEquals(Optional.empty(), chosen(false, NOWHERE, "lo 127.0.0.1", "eth0 fe80::1"));
  }

  @Test
  void aPeerThatListensOnIpv4OnlyAdvertisesNoOther() {
    assertEquals(Optional.empty(), chosen(true, "2001:db8::5", "eth0 2001:db8::5"));
    assertEquals(
        Optional.of(ip("10.0.0.5")),
        chosen(true, "2001:db8::5", "eth0 2001:db8::5", "eth1 10.0.0.5"));
  }

  private static void assertChosen(String expected, String routed, String... interfaces) {
    assertEquals(Optional.of(ip(expected)), chosen(false, routed, interfaces));
  }

  /** Of interfaces such as {@code eth0 10.0.0.5}. */
  private static Optional<InetAddress> chosen(
      boolean ipv4Only, String routed, String... interfaces) {
    List<AdvertisedAddress.Candidate> candidates =
        Stream.of(interfaces)
            .map(text -> text.split(" ", -1))
            .map(parts -> new AdvertisedAddress.Candidate(parts[0], ip(parts[1])))
            .toList();
    List<InetAddress> routes = routed.equals(NOWHERE) ? List.of() : List.of(ip(routed));
    return AdvertisedAddress.best(candidates, ipv4Only, routes)
        .map(AdvertisedAddress.Candidate::address);
  }

  private static InetAddress ip(String literal) {
    try {
      return InetAddress.getAllByName(literal)[0];
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }
}

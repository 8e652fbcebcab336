package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.node.transport.AddressChoice.Family;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The choice of the advertised address on models of typical hosts. */
class AddressChoiceTest {
  private static final String NOWHERE = "";
  private static final String LOOPBACK = "127.0.0.1";

  private final AddressChoice choice = new AddressChoice(Family.BOTH);

  @Test
  void aPublicAddressIsChosenAndNotThatOfTheContainersBridge() {
    assertChosen(
        "203.0.113.7", "203.0.113.7", "lo 127.0.0.1", "eth0 203.0.113.7", "docker0 172.17.0.1");
  }

  @Test
  void anAddressThatMembersReachIsKeptForAsLongAsTheHostHasIt() {
    HostAddresses both = host("10.0.2.15", "eth0 10.0.2.15", "docker0 172.17.0.1");
    assertEquals(ip("10.0.2.15"), choice.choose(0, both, Family.IPV4));
    choice.prefer(ip("172.17.0.1"));
    assertEquals(ip("172.17.0.1"), choice.choose(1, both, Family.IPV4));
    assertEquals(ip("172.17.0.1"), choice.choose(60_000, both, Family.IPV4));

    HostAddresses one = host("10.0.2.15", "eth0 10.0.2.15");
    assertEquals(ip("10.0.2.15"), choice.choose(61_000, one, Family.IPV4));
    assertEquals(ip("10.0.2.15"), choice.choose(62_000, both, Family.IPV4));
  }

  @Test
  void aCarrierGradeNatAddressIsChosenToo() {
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
  void thePrivateAddressOfTheDefaultInterfaceIsChosen() {
    assertChosen(
        "10.0.0.5", "203.0.113.7", "eth0 203.0.113.7", "eth0 10.0.0.5", "eth1 192.168.0.5");
  }

  @Test
  void aUniqueLocalAddressIsPrivate() {
    assertChosen("fd00::5", NOWHERE, "eth0 2001:db8::5", "eth1 fd00::5");
    assertChosen("2001:db8::5", "2001:db8::5", "eth0 2001:db8::5", "wg0 fd00::5");
    assertTrue(AddressChoice.isPrivate(ip("fd12:3456::1")));
    assertTrue(AddressChoice.isPrivate(ip("100.127.255.255")));
    assertFalse(AddressChoice.isPrivate(ip("100.128.0.0")));
    assertFalse(AddressChoice.isPrivate(ip("2001:db8::5")));
  }

  @Test
  void loopbackIsChosenOnlyIfNoAddressIsRoutable() {
    assertChosen(LOOPBACK, NOWHERE, "eth0 fe80::1", "eth0 169.254.0.9", "clat 192.0.0.4");
  }

  @Test
  void aSocketWithoutIpv6GetsAnIpv4Address() {
    AddressChoice ipv4 = new AddressChoice(Family.IPV4);
    assertEquals(ip(LOOPBACK), ipv4.choose(0, host(NOWHERE, "eth0 fd00::5"), Family.IPV6));
  }

  @Test
  void thePreferredVersionWinsUnlessItIsOnAContainerNetwork() {
    assertEquals(ip("10.0.0.5"), choose(0, "eth0 fd00::5", "eth1 10.0.0.5"));
    HostAddresses both = host(NOWHERE, "eth0 10.0.0.5", "eth0 2001:db8::5");
    assertEquals(ip("2001:db8::5"), new AddressChoice(Family.BOTH).choose(0, both, Family.IPV6));
    HostAddresses docker = host(NOWHERE, "docker0 172.17.0.1", "eth0 fd00::5");
    assertEquals(ip("fd00::5"), new AddressChoice(Family.BOTH).choose(0, docker, Family.IPV4));
  }

  @Test
  void aLateNetworkIsFollowedUntilThePreferredAddressIsThere() {
    assertEquals(ip(LOOPBACK), choose(0));
    assertEquals(ip("172.17.0.1"), choose(1, "docker0 172.17.0.1"));
    assertEquals(ip("fd00::5"), choose(2, "docker0 172.17.0.1", "eth0 fd00::5"));
    assertEquals(ip("10.0.0.5"), choose(3, "eth0 fd00::5", "eth0 10.0.0.5"));
  }

  @Test
  void anAddressIsKeptWhenAnotherNetworkTakesTheDefaultRoute() {
    choose(0, "eth0 203.0.113.7");
    HostAddresses vpn = host("10.8.0.2", "eth0 203.0.113.7", "tun0 10.8.0.2");
    assertEquals(ip("203.0.113.7"), choice.choose(60_000, vpn, Family.IPV4));
  }

  @Test
  void anInterfaceThatIsDownKeepsItsAddressButIsNotChosen() {
    choose(0, "eth0 10.0.0.5");
    assertEquals(ip("10.0.0.5"), choose(60_000, "eth0 10.0.0.5 down", "eth1 10.1.0.5"));
    assertChosen("10.1.0.5", NOWHERE, "eth0 10.0.0.5 down", "eth1 10.1.0.5");
  }

  @Test
  void aNewAddressOfTheSameInterfaceIsUsedAtOnceAndAnotherInterfaceLater() {
    choose(0, "eth0 10.0.0.5");
    assertEquals(ip("10.0.0.6"), choose(1, "eth1 10.1.0.5", "eth0 10.0.0.6"));
    assertEquals(ip("10.0.0.6"), choose(AddressChoice.RENEWAL_MILLIS, "eth1 10.1.0.5"));
    assertEquals(ip("10.1.0.5"), choose(AddressChoice.RENEWAL_MILLIS + 1, "eth1 10.1.0.5"));
  }

  @Test
  void aLostAddressIsNotReplacedByOneThatMembersAreUnlikelyToReach() {
    choose(0, "eth0 10.0.0.5");
    assertEquals(ip("10.0.0.5"), choose(60_000, "eth0 fd00::5", "docker0 172.17.0.1"));
  }

  @Test
  void aFloatingAddressIsNotPreferredToTheHostsOwn() {
    assertChosen("10.0.0.5", "10.0.0.5", "eth0 10.0.0.100", "eth0 10.0.0.5");
    assertChosen("10.0.0.5", NOWHERE, "eth0 10.0.0.100 extra", "eth0 10.0.0.5");
    assertChosen("10.0.0.5", NOWHERE, "eth0 10.0.0.5", "eth0 10.0.0.100");
    assertChosen("203.0.113.7", "203.0.113.7", "eth0 203.0.113.7", "eth0 10.0.0.100 extra");
  }

  @Test
  void anAddressWithoutASubnetIsTheHostsOwnIfItRoutesFromIt() {
    assertChosen("10.0.0.5", "10.0.0.5", "eth0 10.9.0.1", "eth0 10.0.0.5 extra");
  }

  @Test
  void aTemporaryIpv6AddressIsNotPreferredAlthoughTheHostRoutesFromIt() {
    assertChosen("2001:db8::5", "2001:db8::77", "eth0 2001:db8::77 extra", "eth0 2001:db8::5");
    assertEquals(
        Map.of("a", 0x01, "b", 0x80, "c", 0xa0),
        HostAddresses.ipv6Flags(
            List.of("a 02 40 00 01     eth0", "b 02 40 00 80     eth0", "c 02 80 00 a0     eth0")));
  }

  @Test
  void aDhcpv6LeaseIsPreferredToAnAddedAddress() {
    assertEquals(ip("2001:db8::5"), chooseBesideSubnet(0x00), "leased");
    assertEquals(ip("2001:db8::100"), chooseBesideSubnet(0x80), "permanent");
    assertEquals(ip("2001:db8::100"), chooseBesideSubnet(0x20), "deprecated");
  }

  /** Chooses between a /128 with these flags and a permanent /64 that the host routes from. */
  private static InetAddress chooseBesideSubnet(int flags) {
    HostAddresses host =
        new HostAddresses(
            List.of(
                HostAddresses.classify("eth0", ip("2001:db8::100"), true, true, 0x80),
                HostAddresses.classify("eth0", ip("2001:db8::5"), true, false, flags)),
            List.of(ip("2001:db8::100")));
    return new AddressChoice(Family.BOTH).choose(0, host, Family.BOTH);
  }

  @Test
  void anIpv6AddressWithoutASubnetIsKept() {
    choose(0, "eth0 2001:db8::5 extra");
    assertEquals(ip("2001:db8::5"), choose(60_000, "eth0 2001:db8::100", "eth0 2001:db8::5 extra"));
  }

  @Test
  void anIpv4AddressWithoutASubnetIsKeptUntilItIsGone() {
    choose(0, "eth0 10.0.0.5 extra");
    assertEquals(ip("10.0.0.5"), choose(60_000, "eth0 10.0.0.5 extra", "eth0 10.0.0.100"));
    assertEquals(ip("10.0.0.100"), choose(60_001, "eth0 10.0.0.100"));
  }

  @Test
  void aMissingSubnetDoesNotMakeTheChoiceProvisional() {
    choose(0, "eth0 10.0.0.5 extra");
    assertFalse(choice.provisional(Family.IPV4));
    assertTrue(choice.provisional(Family.IPV6));
  }

  @Test
  void theTimeForARenewalCountsFromTheLastQuickCheck() {
    choose(0, "eth0 10.0.0.5");
    choice.seen(50_000);
    assertEquals(ip("10.0.0.5"), choose(51_000, "eth1 10.1.0.5"));
  }

  private InetAddress choose(long now, String... interfaces) {
    return choice.choose(now, host(NOWHERE, interfaces), Family.IPV4);
  }

  private static void assertChosen(String expected, String routed, String... interfaces) {
    assertEquals(
        ip(expected),
        new AddressChoice(Family.BOTH).choose(0, host(routed, interfaces), Family.BOTH));
  }

  /** A host with interfaces such as {@code eth0 10.0.0.5}, followed by "down" or "extra". */
  static HostAddresses host(String routed, String... interfaces) {
    return new HostAddresses(
        Stream.of(interfaces)
            .map(text -> text.split(" ", -1))
            .map(
                parts ->
                    new HostAddresses.Assigned(
                        parts[0],
                        ip(parts[1]),
                        !List.of(parts).contains("down"),
                        List.of(parts).contains("extra"),
                        false))
            .toList(),
        routed.equals(NOWHERE) ? List.of() : List.of(ip(routed)));
  }

  static InetAddress ip(String literal) {
    try {
      return InetAddress.getAllByName(literal)[0];
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }
}

package io.gossip.node.transport;

import static io.gossip.node.transport.AddressChoiceTest.ip;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.member.MemberAddress;
import io.gossip.node.stats.MonotonicClock;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The advertised address follows the addresses of a simulated host. */
class AddressChangesTest {
  private static final MemberAddress REMOTE = MemberAddress.parse("10.0.0.9:7946");
  private static final MemberAddress REMOTE_V6 = MemberAddress.parse("[fd00::9]:7946");
  private static final MemberAddress LOCAL = MemberAddress.parse("127.0.0.1:7947");

  private final FakeLoop loop = new FakeLoop();
  private final List<String> moves = new ArrayList<>();
  private long millis;
  private final MonotonicClock clock = new MonotonicClock(() -> 0, () -> millis * 1_000_000);
  private AdvertisedAddress address = new AdvertisedAddress(loop.context, clock, "0.0.0.0");

  @Test
  void aPeerWithoutANetworkTalksOnlyToItsOwnHost() {
    assertEquals("127.0.0.1:7946", select("0.0.0.0", List.of()));
    assertFalse(address.unusable());
    assertTrue(address.mayConnect(LOCAL));
    assertFalse(address.mayConnect(REMOTE));
    assertFalse(address.mayAnswer(REMOTE));

    loop.tick(1);
    list("eth0 10.0.0.5");
    assertEquals(List.of("10.0.0.5:7946"), moves);
    assertEquals("10.0.0.5:7946", String.valueOf(address.current()));
    assertTrue(address.mayConnect(REMOTE));
  }

  @Test
  void aMissingNetworkIsAProblemOnlyIfASeedMayBeRemote() {
    select("0.0.0.0", List.of());
    assertEquals("", address.problem());
    assertTrue(address.seedResolved("seed", List.of()).succeeded());
    assertThat(address.problem()).startsWith("this host has no address other than loopback");
    assertTrue(address.seedResolved("seed", List.of(LOCAL)).succeeded());
    assertEquals("", address.problem());
  }

  @Test
  void aRemoteSeedWaitsUntilTheAddressHasBeenChecked() {
    select("0.0.0.0", List.of());
    Future<Void> checked = address.seedResolved("seed", List.of(REMOTE));
    assertFalse(checked.isComplete());
    list("eth0 10.0.0.5");
    assertTrue(checked.succeeded());
    assertEquals(List.of("10.0.0.5:7946"), moves);
    assertEquals("", address.problem());
    assertTrue(address.seedResolved("seed", List.of(REMOTE)).succeeded());
  }

  @Test
  void theIpVersionOfTheSeedsIsPreferred() {
    assertEquals("10.0.0.5:7946", select("::", List.of(), "eth0 10.0.0.5", "eth0 fd00::5"));
    address.seedResolved("seed", List.of(REMOTE_V6));
    list("eth0 10.0.0.5", "eth0 fd00::5");
    assertEquals(List.of("[fd00::5]:7946"), moves);
  }

  @ParameterizedTest
  @CsvSource({"10.0.0.5, . Restore it", "0.0.0.0, ', and no equivalent one'"})
  void aLostAddressStopsTrafficUntilItReturns(String bound, String advice) {
    select(bound, List.of(), "eth0 10.0.0.5");
    quickCheck(false);
    list();
    assertTrue(address.unusable());
    assertThat(address.problem())
        .startsWith("this host no longer has the advertised address 10.0.0.5" + advice);
    assertTrue(address.mayAnswer(LOCAL));
    assertFalse(address.mayConnect(LOCAL));
    assertFalse(address.mayAnswer(REMOTE));

    loop.tick(1);
    list("eth0 10.0.0.5");
    assertFalse(address.unusable());
    assertEquals("", address.problem());
    assertEquals(List.of(), moves);
  }

  @ParameterizedTest
  @CsvSource({"eth0 10.0.0.5, 60000", "docker0 172.17.0.1, 10000"})
  void addressesAreListedMoreOftenWhileABetterOneMayAppear(String assigned, long interval) {
    millis = 5_000;
    select("0.0.0.0", List.of(), assigned);
    for (String listed : List.of(assigned, "eth0 10.0.0.6")) {
      millis += interval - 1;
      quickCheck(true);
      assertThat(loop.work).isEmpty();
      millis++;
      loop.tick(1);
      list(listed);
    }
    assertEquals(List.of("10.0.0.6:7946"), moves);
  }

  @Test
  void anotherInterfaceIsUsedTenSecondsAfterTheAddressWasLastSeen() {
    select("0.0.0.0", List.of(), "eth0 10.0.0.5");
    millis = 30_000;
    quickCheck(true);
    millis = 39_999;
    quickCheck(false);
    list("eth1 10.1.0.5");
    assertEquals(List.of(), moves);
    millis = 40_000;
    loop.tick(1);
    list("eth1 10.1.0.5");
    assertEquals(List.of("10.1.0.5:7946"), moves);
  }

  @Test
  void aFailedListingChangesNothingAndTheChecksContinue() {
    select("10.0.0.5", List.of(), "eth0 10.0.0.5");
    quickCheck(false);
    assertEquals(List.of(), loop.timers.set());
    loop.work.remove().fail("too many open files");
    assertFalse(address.unusable());
    assertThat(loop.timers.set()).hasSize(1).allMatch(delay -> delay > 0 && delay <= 1_000);
    address.close();
    assertEquals(List.of(), loop.timers.set());
  }

  @Test
  void aListingThatEndsAfterTheCloseIsIgnored() {
    select("0.0.0.0", List.of());
    loop.tick(1);
    address.close();
    list("eth0 10.0.0.5");
    assertEquals(List.of(), moves);
    assertEquals(List.of(), loop.timers.set());
  }

  @ParameterizedTest
  @ValueSource(strings = {"203.0.113.7", "127.0.0.1"})
  void aGatewayOrLoopbackAddressIsNotWatched(String configured) {
    assertEquals(
        configured + ":7946",
        select("10.0.0.5", List.of(ip(configured)), "lo 127.0.0.1", "eth0 10.0.0.5"));
    assertEquals(List.of(), loop.timers.set());
    assertTrue(address.mayConnect(REMOTE));
  }

  @Test
  void aConfiguredLoopbackAddressIsAProblemWhileASeedIsOnAnotherHost() {
    selectLoopback();
    Future<Void> checked = address.seedResolved("b:7946", List.of(REMOTE));
    assertFalse(checked.isComplete());
    loop.work.remove().complete(false);
    assertThat(address.problem()).contains("127.0.1.1", "b:7946", "Set host to");
    assertTrue(address.unusable());
    assertFalse(address.mayConnect(REMOTE));

    address.seedResolved("b:7946", List.of());
    assertTrue(address.unusable());
    address.seedResolved("b:7946", List.of(LOCAL));
    assertEquals("", address.problem());
  }

  @ParameterizedTest
  @CsvSource({"127.0.1.1, false", "localhost, false", "own-host-name, true"})
  void meetingAMemberEndsThatProblemUnlessAHostNameHasLedToLoopback(String written, boolean stays) {
    address = new AdvertisedAddress(loop.context, clock, written);
    selectLoopback();
    address.seedResolved("b:7946", List.of(REMOTE));
    loop.work.remove().complete(false);
    assertTrue(address.unusable());

    address.metMember();
    assertEquals(stays, address.unusable());
    address.seedResolved("b:7946", List.of(REMOTE));
    loop.work.remove().complete(false);
    assertEquals(stays, !address.problem().isEmpty());
  }

  @Test
  void seedsThatAreUnresolvedOrOnThisHostLeaveALoopbackAddressAlone() {
    selectLoopback();
    address.seedResolved("unknown", List.of());
    address.seedResolved("loopback", List.of(MemberAddress.parse("127.0.0.2:7946")));
    address.seedResolved("own interface", List.of(REMOTE));
    loop.work.remove().complete(true);
    assertEquals("", address.problem());
    assertTrue(address.mayConnect(REMOTE));
  }

  @Test
  void aPeerBehindASidecarListensOnLoopback() {
    select("127.0.0.1", List.of(ip("10.9.0.5")), "lo 127.0.0.1", "eth0 10.0.0.5");
    assertTrue(address.seedResolved("seed", List.of(REMOTE)).succeeded());
    assertEquals("", address.problem());
  }

  private void selectLoopback() {
    PortPair ports = new PortPair(null, new FakeDatagrams().bind(loop, "127.0.1.1"), 7946);
    assertTrue(address.select(ip("127.0.1.1"), ports, List.of(), 7946).succeeded());
  }

  @Test
  void aConfiguredAddressThatBypassesTheSocketIsSkipped() {
    assertEquals(
        "10.0.0.5:7946",
        select(
            "10.0.0.5", List.of(ip("10.1.0.5"), ip("10.0.0.5")), "eth0 10.0.0.5", "eth1 10.1.0.5"));
  }

  private String select(String bound, List<InetAddress> configured, String... interfaces) {
    PortPair ports = new PortPair(null, new FakeDatagrams().bind(loop, bound), 7946);
    Future<MemberAddress> selected = address.select(ip(bound), ports, configured, 7946);
    list(interfaces);
    address.watch(moved -> moves.add(moved.toString()));
    return selected.result().toString();
  }

  private void quickCheck(boolean unchanged) {
    loop.tick(1);
    loop.work.remove().complete(unchanged);
  }

  private void list(String... interfaces) {
    loop.work.remove().complete(AddressChoiceTest.host("", interfaces));
  }
}

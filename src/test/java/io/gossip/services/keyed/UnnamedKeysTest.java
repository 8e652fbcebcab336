package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.keysOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.services.MinorityWait;
import io.gossip.services.keyed.ScriptedCluster.Call;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a takeover costs the instances whose keys were not taken. */
class UnnamedKeysTest {
  private static final Settings NEVER_IDLE = new Settings(false, 100_000, 1_000_000, 10_000);

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Node a = cluster.start("a", NEVER_IDLE);
  private final Node b = cluster.start("b", NEVER_IDLE);
  private final Node c = cluster.start("c", NEVER_IDLE);
  private final List<String> ofA = activate("a");
  private final List<String> ofC = activate("c");

  private List<String> activate(String owner) {
    List<String> keys = keysOf(owner, 25, "a", "b", "c", "d", "old");
    keys.forEach(a::request);
    cluster.run(500);
    return keys;
  }

  private List<String> released(Node node, Ending ending) {
    return cluster.events.stream()
        .filter(event -> event.startsWith(node.name + " release ") && event.endsWith(" " + ending))
        .map(event -> event.split(" ", -1)[2])
        .toList();
  }

  /** Starts a server that knows the unreachable ones only by their announcements. */
  private Node startApart(String name, Node... unreachable) {
    Stream.of(unreachable).forEach(other -> cluster.setLink(name, other.name, false));
    Node node = cluster.start(name, NEVER_IDLE);
    Stream.of(unreachable).forEach(other -> node.hear(other));
    cluster.run(100);
    return node;
  }

  private void take(Node node, String key) {
    Call call = node.request(key, "", 60_000);
    cluster.time.runUntil(60_000, () -> call.result != null);
    assertEquals(node.name, call.outcome());
  }

  private void heal(Node node) {
    cluster.heal(node);
    cluster.run(15_000);
  }

  @Test
  void aRestartBehindACutCostsOnlyTheKeyThatWasTaken() {
    activate("b");
    cluster.kill(c);
    Node restarted = startApart("c", a, b);
    take(restarted, ofA.get(0));
    heal(restarted);
    assertThat(released(a, Ending.SUPERSEDED)).containsExactly(ofA.get(0));
    assertEquals(1, cluster.count("a release") + cluster.count("b release"));
  }

  @Test
  void minutesOfIsolationCostOnlyTheKeyThatWasTaken() {
    cluster.cutOff(c);
    take(c, ofA.get(0));
    cluster.run(330_000);
    heal(c);
    assertThat(released(a, Ending.SUPERSEDED)).containsExactly(ofA.get(0));
    assertEquals(1, cluster.count("a release"));
  }

  @Test
  void aServerThatStartsDuringACutNamesItsKeys() {
    cluster.cutOff(c);
    Node d = startApart("d", c);
    List<String> taken =
        Stream.of("a", "d")
            .map(
                heir ->
                    keysOf(heir, 100, "a", "b", "d").stream()
                        .filter(ofC::contains)
                        .findFirst()
                        .orElseThrow())
            .toList();
    take(a, taken.get(0));
    take(d, taken.get(1));
    heal(c);
    assertThat(released(c, Ending.SUPERSEDED)).containsExactlyInAnyOrderElementsOf(taken);
    assertEquals(2, cluster.count("c release"));
  }

  /** The list of a server that stops ends with it, so nobody knows that it was empty. */
  @ParameterizedTest(name = "a server stops: {0}")
  @CsvSource({"false, 0", "true, 25"})
  void aMinorityDropsUnnamedKeysOnlyIfAListIsLost(boolean stops, int dropped) {
    cluster.cutOff(c);
    cluster.run(1_000);
    if (stops) {
      b.member.drain(() -> {});
    }
    cluster.run(1_000);
    heal(c);
    assertThat(released(c, Ending.SUPERSEDED)).hasSize(dropped);
    assertEquals(0, cluster.count("a release"));
  }

  @ParameterizedTest(name = "after an earlier absence: {0}")
  @ValueSource(booleans = {false, true})
  void theMajorityDropsOnlyTheNamedKeysOfAnIncompleteList(boolean absentBefore) {
    if (absentBefore) {
      cluster.pause(a);
      heal(a);
    }
    Node stray = startApart("d", a, b, c);
    take(stray, ofA.get(0));
    Node other = startApart("e", a, b, c);
    cluster.run(5_000);
    cluster.kill(other);
    heal(stray);
    assertThat(released(a, Ending.SUPERSEDED)).containsExactly(ofA.get(0));
    assertThat(released(a, Ending.MOVED)).hasSize(ofA.size() - 1);
  }

  @ParameterizedTest(name = "a minority for {0} ms: {1}")
  @CsvSource({"0, MOVED", "2500, MOVED", "3500, SUPERSEDED"})
  void aReportWithoutNamesDropsKeysOnlyAfterALastingMinority(long millis, Ending ending) {
    List.of(b, c).forEach(other -> a.see(other, MemberEventType.SUSPECT, MemberState.SUSPECT));
    cluster.run(millis);
    List.of(b, c).forEach(other -> a.see(other, MemberEventType.ALIVE, MemberState.ALIVE));
    cluster.run(100);
    supersedeAsRelease050();
    cluster.run(15_000);
    assertThat(released(a, ending)).hasSameElementsAs(ofA);
  }

  @Test
  void aReportThatIsTheFirstInputAfterAPauseDropsAllKeys() {
    cluster.pause(a);
    supersedeAsRelease050();
    heal(a);
    assertThat(released(a, Ending.SUPERSEDED)).hasSameElementsAs(ofA);
  }

  private void supersedeAsRelease050() {
    long session = a.member.endpoint().status().session();
    var _ =
        a.endpoint.apply(
            "c",
            BatchCodec.encode(
                new Batch(99, session, 0, 1, List.of(new KeyedMessage.Superseded()))));
  }

  @Test
  void theListsOfDepartedServersShareOneLimit() {
    Peers peers = new Peers("a", 0, new Unheard());
    Takeovers takeovers = new Takeovers(peers, new MinorityWait(0));
    for (int i = 1; i <= 50; i++) {
      peers.listed(0, "gone" + i, new Status("gone" + i, i, 2));
    }
    for (int i = 0; i < 6_000; i++) {
      takeovers.loading("k" + i);
    }
    takeovers.tick(0);
    assertThat(peers.missing().stream().mapToInt(peer -> peer.taken.size()).sum())
        .isBetween(90_000, 100_000);
    assertThat(peers.missing()).allMatch(peer -> peer.superseded == peer.taken.isEmpty());
    assertThat(peers.find(50).taken).isNotEmpty();
  }

  private static final class Unheard implements Peers.Listener {
    @Override
    public void disconnected(Peer peer, Channel old) {}

    @Override
    public void changed() {}

    @Override
    public void serverLost(long now, Peer server) {}
  }
}

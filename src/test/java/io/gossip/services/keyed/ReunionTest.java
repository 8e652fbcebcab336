package io.gossip.services.keyed;

import static io.gossip.services.keyed.ScriptedCluster.PLAIN;
import static io.gossip.services.keyed.ScriptedCluster.keysOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import io.gossip.services.keyed.ScriptedCluster.Node;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What servers release when they first learn of each other. */
class ReunionTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final List<String> ofA = keysOf("a", 2, "a", "b", "c");
  private final List<String> ofB = keysOf("b", 2, "a", "b", "c");
  private Node a;
  private Node b;
  private Node c;

  private List<String> releases() {
    return cluster.events.stream().filter(event -> event.contains(" release ")).toList();
  }

  private static void introduce(Node to, Node other) {
    to.see(other, MemberEventType.JOIN, MemberState.ALIVE);
    to.later(() -> to.hear(other));
  }

  /** Starts the servers a and c, and b without a link to them, like an only seed that restarts. */
  private void startApart() {
    a = cluster.start("a", PLAIN);
    c = cluster.start("c", PLAIN);
    cluster.setLink("a", "b", false);
    cluster.setLink("c", "b", false);
    b = cluster.start("b", PLAIN);
    cluster.run(1_000);
  }

  private void meet() {
    for (Node other : List.of(a, c)) {
      cluster.setLink(other, b, true);
      introduce(other, b);
      introduce(b, other);
    }
    cluster.run(1_000);
  }

  /** Requests a key at one server until it has become idle everywhere else. */
  private void keepActive(Node node, String key) {
    for (int i = 0; i < 3; i++) {
      node.request(key);
      cluster.run(PLAIN.idleMillis() / 2);
    }
  }

  @Test
  void aClusterReleasesOnlyTheKeysThatBothSidesHaveLoadedAndDoesSoLast() {
    startApart();
    ofA.forEach(a::request);
    b.request(ofA.get(0));
    cluster.run(1_000);

    meet();

    assertThat(releases()).containsExactly(moved("b", ofA.get(0)), moved("a", ofA.get(0)));
  }

  @Test
  void aLoneServerReleasesAKeyThatTheClusterHadReleasedBefore() {
    startApart();
    a.request(ofB.get(0));
    keepActive(b, ofB.get(0));
    cluster.events.clear();

    meet();

    assertThat(releases()).containsExactly(moved("b", ofB.get(0)));
  }

  @Test
  void aClusterReleasesAKeyThatALoneServerHadReleasedBefore() {
    startApart();
    b.request(ofA.get(0));
    keepActive(a, ofA.get(0));
    cluster.events.clear();

    meet();

    assertThat(releases()).containsExactly(moved("a", ofA.get(0)));
  }

  @Test
  void anOrdinaryJoinReleasesEachMovedKeyOnce() {
    a = cluster.start("a", PLAIN);
    ofA.forEach(a::request);
    ofB.forEach(a::request);
    cluster.run(1_000);

    b = cluster.start("b", PLAIN);
    ofB.forEach(b::request);
    cluster.run(1_000);

    assertThat(releases())
        .containsExactlyInAnyOrder(moved("a", ofB.get(0)), moved("a", ofB.get(1)));
  }

  private static String moved(String server, String key) {
    return server + " release " + key + " MOVED";
  }
}

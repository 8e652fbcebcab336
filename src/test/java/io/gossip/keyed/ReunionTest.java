package io.gossip.keyed;

import static io.gossip.keyed.ScriptedCluster.PLAIN;
import static io.gossip.keyed.ScriptedCluster.keysOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.keyed.ScriptedCluster.Node;
import io.gossip.member.MemberEventType;
import io.gossip.member.MemberState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What two servers release when they first learn of each other. */
class ReunionTest {
  private final ScriptedCluster cluster = new ScriptedCluster();
  private final List<String> ofA = keysOf("a", 2, "a", "b");
  private final List<String> ofB = keysOf("b", 2, "a", "b");

  private List<String> releases() {
    return cluster.events.stream().filter(event -> event.contains(" release ")).toList();
  }

  private static void introduce(Node to, Node other) {
    to.see(other, MemberEventType.JOIN, MemberState.ALIVE);
    to.later(() -> to.member.announcement(other.name, other.announcement));
  }

  @Test
  void anOwnerReleasesOnlyTheKeysThatBothHaveLoadedAndDoesSoLast() {
    Node a = cluster.start("a", PLAIN);
    cluster.setLink("a", "b", false);
    Node b = cluster.start("b", PLAIN);
    ofA.forEach(a::request);
    ofB.forEach(b::request);
    a.request(ofB.get(0));
    b.request(ofA.get(0));
    cluster.run(1_000);

    cluster.setLink(a, b, true);
    introduce(a, b);
    introduce(b, a);
    cluster.run(1_000);

    assertThat(releases())
        .hasSize(4)
        .containsSubsequence(moved("b", ofA.get(0)), moved("a", ofA.get(0)))
        .containsSubsequence(moved("a", ofB.get(0)), moved("b", ofB.get(0)));
  }

  @Test
  void anOrdinaryJoinReleasesEachMovedKeyOnce() {
    Node a = cluster.start("a", PLAIN);
    ofA.forEach(a::request);
    ofB.forEach(a::request);
    cluster.run(1_000);

    Node b = cluster.start("b", PLAIN);
    ofB.forEach(b::request);
    cluster.run(1_000);

    assertThat(releases())
        .containsExactlyInAnyOrder(moved("a", ofB.get(0)), moved("a", ofB.get(1)));
  }

  private static String moved(String server, String key) {
    return server + " release " + key + " MOVED";
  }
}

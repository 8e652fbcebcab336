package io.gossip.integration.cluster.eventbus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.integration.cluster.eventbus.NodeReachability.Outage;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeReachabilityTest {
  private static final List<String> ALL = List.of("a@1", "b@1", "c@1", "old@1");

  private final NodeReachability nodes = new NodeReachability(id -> !id.equals("old@1"), 50);

  private Set<String> avoided() {
    return nodes.avoidance().among(ALL);
  }

  private Outage probe() {
    List<Outage> due = nodes.startProbes(ALL);
    assertEquals(1, due.size());
    return due.get(0);
  }

  @Test
  void nodeStaysAvoidedUntilTheBusReachesIt() {
    nodes.unresponsive(List.of("a@1"));
    assertEquals(Set.of("a@1"), avoided());
    assertEquals(List.of(), nodes.startProbes(ALL), "a silent node is not probed");

    nodes.unresponsive(List.of());
    assertEquals(List.of(), nodes.startProbes(List.of("b@1")), "an unused node is not probed");
    Outage first = probe();
    assertEquals(List.of(), nodes.startProbes(ALL), "one probe at a time");
    nodes.probeEnded(first, true);
    nodes.probeEnded(probe(), false);
    nodes.probeEnded(probe(), true);
    assertEquals(Set.of("a@1"), avoided(), "two responses in a row are required");

    nodes.probeEnded(probe(), true);
    assertEquals(Set.of(), avoided());
  }

  @Test
  void responseFromBeforeAnOutageDoesNotEndIt() {
    nodes.suspected("a@1");
    nodes.alive("a@1");
    nodes.probeEnded(probe(), true);
    Outage earlier = probe();
    nodes.suspected("a@1");
    nodes.alive("a@1");
    nodes.probeEnded(earlier, true);
    assertEquals(Set.of("a@1"), avoided());
  }

  @Test
  void blockedProbesDoNotExcludeANodeForever() {
    nodes.failed("a@1");
    for (int i = 0; i < NodeReachability.MAX_PROBES; i++) {
      assertEquals(Set.of("a@1"), avoided());
      nodes.probeEnded(probe(), false);
    }
    assertEquals(Set.of(), avoided());
  }

  @Test
  void nodeWithoutProbesIsUsedAsSoonAsGossipReachesIt() {
    nodes.suspected("old@1");
    assertEquals(Set.of("old@1"), avoided());
    nodes.failed("old@1");
    nodes.alive("old@1");
    assertEquals(Set.of(), avoided());
  }

  @Test
  void onlyTheLongestSilentAreAvoidedUpToTheLimit() {
    nodes.unresponsive(List.of("c@1", "a@1", "b@1"));
    assertEquals(Set.of("c@1", "a@1"), avoided());
    assertEquals(Set.of("a@1"), nodes.avoidance().among(List.of("a@1", "b@1", "old@1")));
    assertEquals(Set.of(), nodes.avoidance().among(List.of("a@1")));
    assertEquals(
        Set.of("a@1"),
        new Avoidance(List.of("a@1", "b@1"), Set.of(), 100).among(List.of("a@1", "b@1")));
  }

  @Test
  void nodesThatReturnFromFailureAreExemptFromTheLimit() {
    List.of("a@1", "b@1", "c@1").forEach(nodes::failed);
    assertEquals(Set.of("a@1", "b@1", "c@1"), avoided());
    assertEquals(Set.of(), nodes.avoidance().among(List.of("a@1", "b@1")), "no other consumer");
  }
}

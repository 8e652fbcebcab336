package io.gossip.shareddata.replicated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.internal.VertxNode;
import io.gossip.member.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplicaIdsTest {
  private List<String> present = List.of();

  private ReplicaIds node(String node, String id, boolean durable, long startedAt) {
    ReplicaIds ids = new ReplicaIds(() -> present, absent -> true, false);
    ids.joined(node, id, durable, startedAt);
    return ids;
  }

  private static Bytes description(ReplicaIds of, String run) {
    return of.addTo(new VertxNode(run, "127.0.0.1", 1, null).toBytes());
  }

  @Test
  void aClientIsRememberedAfterItHasGone() {
    ReplicaIds client = new ReplicaIds(() -> present, absent -> true, true);
    client.joined("c@4", "c@4", false, 0);
    ReplicaIds other = node("a@2", "a@2", false, 0);
    other.described("c", description(client, "4"));
    other.described("c", null);
    other.described("c", description(node("c@5", "c@5", false, 0), "5"));

    assertTrue(client.client("c@4"));
    assertTrue(other.client("c@4"));
    assertFalse(other.client("c@5"));
    assertFalse(other.client("a@2"));
  }

  @Test
  void allNodesChooseTheEarlierOfTwoCopies() {
    ReplicaIds late = node("a@2", "x@1", true, 20);
    ReplicaIds early = node("b@3", "x@1", true, 10);
    ReplicaIds client = node("c@4", "c@4", false, 0);
    present = List.of("a@2", "b@3", "c@4");
    late.described("b", description(early, "3"));
    early.described("a", description(late, "2"));
    client.described("a", description(late, "2"));
    client.described("b", description(early, "3"));

    assertEquals("b@3", late.original());
    assertNull(early.original());
    assertEquals(List.of("c@4", "x@1"), client.ids());
    assertEquals("b@3", client.node("x@1"));
  }

  @Test
  void aDurableReplicaEndsOnlyWhenItsNameRunsWithOtherData() {
    ReplicaIds client = node("c@4", "c@4", false, 0);
    present = List.of("a@2", "c@4");
    client.described("a", description(node("a@2", "x@1", true, 10), "2"));
    assertTrue(client.durable("x@1"));

    present = List.of("c@4");
    client.described("a", null);
    assertTrue(client.durable("x@1"));
    assertFalse(client.ended("x@1"));

    present = List.of("a@5", "c@4");
    client.described("a", description(node("a@5", "a@5", true, 20), "5"));
    assertTrue(client.ended("x@1"));
  }
}

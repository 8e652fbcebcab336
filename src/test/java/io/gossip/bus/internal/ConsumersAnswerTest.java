package io.gossip.bus.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.bus.SampleMembers;
import io.gossip.member.Bytes;
import io.gossip.member.MemberState;
import io.gossip.member.StateEntry;
import io.gossip.member.StateVersion;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConsumersAnswerTest {
  private static StateEntry entry(String peer, String key, Bytes value) {
    StateVersion version = new StateVersion(1, 1);
    return new StateEntry(peer, key, value, version, 1, OptionalLong.empty(), "", false);
  }

  /** For example, from another version. The cluster manager ignores it too. */
  @Test
  void aMalformedEntryDoesNotHideOtherMembers() {
    String address = "orders";
    Bytes good = Registrations.encode("run", new TreeMap<>(Map.of(address, 1)));
    List<StateEntry> state =
        List.of(
            entry("a", VertxNode.KEY, new VertxNode("run", "10.0.0.1", 4000, null).toBytes()),
            entry("a", Registrations.key(address), good),
            entry("b", VertxNode.KEY, new VertxNode("run", "10.0.0.2", 4000, null).toBytes()),
            entry("b", Registrations.key(address), Bytes.ofText("{\"run\":\"run\",\"on\":[3]}")),
            entry("c", VertxNode.KEY, Bytes.ofText("[]")));
    JsonObject answer =
        ConsumersAnswer.of(
            Optional.empty(),
            List.of("a", "b", "c").stream()
                .map(name -> SampleMembers.plain(name, MemberState.ALIVE, 1))
                .toList(),
            state);
    assertEquals(
        "[{\"address\":\"orders\",\"nodes\":{\"a\":1}}]",
        answer.getJsonArray("addresses").encode());
    assertEquals(2, answer.getJsonArray("nodes").size(), answer.encode());
  }
}

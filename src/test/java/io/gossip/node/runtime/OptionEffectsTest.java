package io.gossip.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.peer.PacketRoutes;
import io.gossip.member.HostAndPort;
import io.gossip.node.GossipOptions;
import io.gossip.node.HandTimers;
import io.gossip.node.LoopbackPeers;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionEffectsTest {
  @ParameterizedTest
  @CsvSource({"tcp, false, ALWAYS", "auto, true, AS_NEEDED", "auto, false, NEVER"})
  void packetsFallBackToTcpOnlyWithTcpPings(
      String transport, boolean pings, PacketRoutes.Mode mode) {
    assertEquals(
        mode,
        OptionValues.packetMode(new GossipOptions().setTransport(transport).setTcpPings(pings)));
  }

  @Test
  void aNodeAcceptsTagsOfAtMost512Bytes() {
    Vertx vertx = new HandTimers().vertx();
    GossipOptions options = new GossipOptions().setTags(Map.of("annotations", "x".repeat(495)));
    assertDoesNotThrow(() -> LoopbackPeers.node(vertx, options, event -> {}));
    options.setTags(Map.of("annotations", "x".repeat(496)));
    assertThatThrownBy(() -> LoopbackPeers.node(vertx, options, event -> {}))
        .hasMessage("tags must not exceed 512 bytes, was 513 bytes");
  }

  @Test
  void theDnsServerSurvivesJsonAndDefaultsToPort53() {
    GossipOptions options = new GossipOptions(JsonObject.of("dnsServer", "127.0.0.1"));
    assertEquals("127.0.0.1", options.toJson().getString("dnsServer"));
    assertEquals(new HostAndPort("127.0.0.1", 53), OptionValues.dnsServer(options));
  }

  @Test
  void theRejoinDefaultOfClusteredNodesIsNotDrift() {
    assertEquals(
        settings(new GossipOptions()), settings(new GossipOptions().setRejoinMinMillis(100L)));
    assertEquals(
        JsonObject.of("rejoinMinMillis", 101),
        settings(new GossipOptions().setRejoinMinMillis(101L)).getJsonObject("set"));
  }

  @Test
  void anOptionThatAnotherDependsOnIsPublished() {
    GossipOptions options = new GossipOptions().setRejoinMinMillis(100L).setRejoinMaxMillis(200L);
    assertEquals(
        JsonObject.of("rejoinMinMillis", 100, "rejoinMaxMillis", 200),
        settings(options).getJsonObject("set"));
  }

  @Test
  void theDefaultNameStartsWithTheHostNameWithoutSpacesOrControlCharacters() {
    assertEquals("a-b-c-vertx-1", DefaultName.of("a b\0c", 1));
    assertThat(DefaultName.of(7946)).matches(".+-vertx-7946");
  }

  private static JsonObject settings(GossipOptions options) {
    return new JsonObject(EffectiveSettings.value(options).text());
  }
}

package io.gossip.node.tracking;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.PeerReads;
import io.gossip.bus.Schemas;
import io.gossip.member.Bytes;
import io.gossip.monitoring.BuildInfo;
import io.gossip.node.GossipOptions;
import io.gossip.node.LoopbackPeers;
import io.gossip.node.runtime.EffectiveSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
class DriftTest {
  private final LoopbackPeers peers = new LoopbackPeers();

  @AfterEach
  void close() throws Exception {
    peers.close();
  }

  /** What others tell comes after a while: see {@link OwnKeysTest}. */
  @Test
  void whoeverIsAloneDiffersFromNobody() throws Exception {
    peers.start("one");
    JsonObject drift = PeerReads.of(peers.vertx(), "one").drift().await(20, TimeUnit.SECONDS);
    Schemas.assertValid("drift", drift);
    assertEquals(0, drift.getInteger("same") + drift.getInteger("differ"), drift.encode());
    JsonObject version = drift.getJsonArray("versions").getJsonObject(0);
    assertEquals(new JsonArray().add("one"), version.getValue("names"));
    assertEquals(BuildInfo.version(), version.getString("version"));
  }

  @Test
  void onlyWhatMattersIsTold() {
    JsonObject plain = told(new GossipOptions());
    assertEquals(new JsonObject(), plain.getJsonObject("set"));
    GossipOptions same =
        new GossipOptions()
            .setName("a")
            .setPort(1)
            .setTags(Map.of("a", "b"))
            .setSeeds(List.of("h:1"))
            .setProfile("lan")
            .setIndirectChecks(3); // what the profile says anyway
    assertEquals(plain, told(same));
    JsonObject other = told(new GossipOptions().setProfile("wan").setProbeTimeoutMillis(900L));
    assertEquals("wan", other.getJsonObject("set").getString("profile"));
    assertEquals(900, other.getJsonObject("set").getInteger("probeTimeoutMillis"));
    assertFalse(other.getString("hash").equals(plain.getString("hash")));
    String secret = "AAECAwQFBgcICQoLDA0ODw==";
    Bytes keyed = EffectiveSettings.value(new GossipOptions().setEncrypt(secret));
    assertFalse(keyed.text().contains(secret));
  }

  @Test
  void itIsNeverLongerThanAllowed() {
    GossipOptions all = new GossipOptions().setLabel("l".repeat(250)).setProfile("wan");
    all.setProbeIntervalMillis(7_001L).setProbeTimeoutMillis(2_001L).setIndirectChecks(5);
    all.setSuspicionMult(7).setSuspicionMaxTimeoutMult(9).setGossipNodes(5);
    all.setGossipIntervalMillis(301L).setRetransmitMult(6).setPushPullIntervalMillis(70_001L);
    all.setRejoinMinMillis(1_001L).setRejoinMaxMillis(40_001L).setReapAfterMillis(100_001L);
    all.setStateRepairIntervalMillis(6_001L).setStateTombstoneMillis(700_001L);
    all.setGossipToTheDeadMillis(70_001L).setDeadNodeReclaimMillis(6_001L).setLeaveAcks(4);
    all.setFlapHalfLifeMillis(700_001L).setPartitionPercent(31).setCanaryIntervalMillis(61_001L);
    all.setTombstoneAfterMillis(100_001L).setLeaveTimeoutMillis(4_001L).setMaxMembers(20_001);
    all.setStateKeepAbsentMillis(86_400_001L).setStateMaxBytes(67_108_865L);
    all.setStateViewIntervalMillis(11_001L).setAwarenessMaxMultiplier(9).setDigests(false);
    all.setAdaptiveTimeouts(false).setSelfDoubt(false).setEvidence(false).setCompression(false);
    Bytes told = EffectiveSettings.value(all);
    assertTrue(told.length() <= EffectiveSettings.MAX_BYTES, told.length() + " bytes");
    assertTrue(told(all).getJsonObject("set").size() > 15);
    assertTrue(told(all).getBoolean("more"), told.text());
    for (int length = 50; length < 100; length += 9) {
      int bytes = EffectiveSettings.value(all.setLabel("l".repeat(length))).length();
      assertTrue(bytes <= 900, bytes + " bytes with a label of " + length);
    }
  }

  @Test
  void whatOthersWroteMayBeAnything() {
    Map<String, Bytes> others = new HashMap<>();
    others.put("silent", null);
    others.put("text", Bytes.ofText("\"no object\""));
    others.put("broken", Bytes.ofText("{\"hash\":"));
    others.put("odd", Bytes.ofText("{\"hash\":7,\"set\":[1],\"version\":{}}"));
    JsonObject many = new JsonObject();
    for (int i = 0; i < 80; i++) {
      many.put("x".repeat(300) + i, "y".repeat(300));
    }
    Bytes flood = Bytes.ofText(new JsonObject().put("hash", "h").put("set", many).encode());
    for (int i = 0; i < 110; i++) {
      others.put("m" + i, flood);
    }
    JsonObject drift = Drift.of("self", EffectiveSettings.value(new GossipOptions()), others);
    Schemas.assertValid("drift", drift);
    assertEquals(3, drift.getInteger("unknown"));
    assertEquals(111, drift.getInteger("differ"));
    assertEquals(100, drift.getJsonArray("differing").size());
  }

  /** How far an upgrade has come. */
  @Test
  void theVersionsAreCountedTheCommonestFirst() {
    JsonObject own = new JsonObject().put("version", "1").put("hash", "h");
    Bytes newer = Bytes.ofText(own.copy().put("version", "2").encode());
    Bytes odd = Bytes.ofText(own.copy().put("version", "2").put("hash", "i").encode());
    Map<String, Bytes> others = Map.of("b", newer, "c", newer, "d", odd);
    JsonObject drift = Drift.of("a", Bytes.ofText(own.encode()), others);
    assertEquals(
        new JsonArray()
            .add(version("2", "b", "c", "d").put("members", 3))
            .add(version("1", "a").put("members", 1)),
        drift.getJsonArray("versions"));
    assertEquals(2, drift.getInteger("same"), "the version is no setting");
    JsonObject differing = drift.getJsonArray("differing").getJsonObject(0);
    assertEquals("d", differing.getString("member"));
    assertTrue(differing.getBoolean("more"), "what differs was left out for lack of room");
  }

  private static JsonObject version(String version, String... names) {
    return new JsonObject().put("version", version).put("names", new JsonArray(List.of(names)));
  }

  private static JsonObject told(GossipOptions options) {
    return new JsonObject(EffectiveSettings.value(options).text());
  }
}

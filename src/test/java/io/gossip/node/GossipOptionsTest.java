package io.gossip.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.core.protocol.Detection;
import io.gossip.core.protocol.Operations;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.core.protocol.Spreading;
import io.gossip.core.state.StateConfig;
import io.gossip.node.runtime.OptionValues;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class GossipOptionsTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  /** A real peer measures how rumours spread; a simulated one does not. */
  private static final Operations MEASURING = new Operations(600_000, 3, 30, 180_000);

  @Test
  void defaultsAreTheLanProfile() {
    assertEquals(ProtocolConfig.lan().with(MEASURING), OptionValues.protocol(new GossipOptions()));
    assertEquals(
        ProtocolConfig.wan().with(MEASURING),
        OptionValues.protocol(new GossipOptions().setProfile("wan")));
    assertEquals(
        ProtocolConfig.local().with(MEASURING),
        OptionValues.protocol(new GossipOptions().setProfile("local")));
  }

  @Test
  void aValueThatIsSetWinsOverTheProfile() {
    ProtocolConfig config =
        OptionValues.protocol(new GossipOptions().setProfile("wan").setProbeTimeoutMillis(700L));
    assertEquals(700, config.probing().timeoutMillis());
    assertEquals(5_000, config.probing().intervalMillis());
  }

  @Test
  void everyOptionSurvivesJsonAndCopy() {
    JsonObject json = everything();
    assertEquals(json, new GossipOptions(json).toJson());
    assertEquals(json, new GossipOptions(new GossipOptions(json)).toJson());
    assertEquals(58, json.size());
  }

  @Test
  void everyProtocolValueReachesTheConfig() {
    ProtocolConfig config = OptionValues.protocol(new GossipOptions(everything()));
    assertEquals(
        new ProtocolConfig(
                new ProtocolConfig.Probing(901, 101, 5, false, 9),
                new ProtocolConfig.Suspicions(7, 8),
                new ProtocolConfig.Gossiping(6, 150, 3, 12_345, 1_400),
                new ProtocolConfig.Repair(44_000, 500, 9_000),
                new ProtocolConfig.Memory(6_000, 7_000, 8_000, 900, 77))
            .with(new Detection(false, 700_000, false, false, false, 5))
            .with(new Spreading(true, false, false, 99))
            .with(MEASURING),
        config);
  }

  @Test
  void everyValueOfTheSharedStateReachesItsConfig() {
    GossipOptions options = new GossipOptions(everything());
    StateConfig usual = StateConfig.DEFAULT;
    assertEquals(
        new StateConfig(false, 6_000, 7_001, 8_001, usual.deltaBytes(), 100_000),
        OptionValues.state(options));
    assertEquals(
        0, OptionValues.viewInterval(options), "without state there is no key to tell it by");
    assertEquals(20_000, OptionValues.viewInterval(options.setState(true)));
    assertEquals(usual, OptionValues.state(new GossipOptions()));
    assertEquals(10_000, OptionValues.viewInterval(new GossipOptions()));
  }

  @Test
  void theLimitsThemselvesAreAllowedAndSoIsNever() {
    for (GossipOptions each :
        List.of(
            new GossipOptions().setPort(0).setAdvertisePort(1).setTcpTimeoutMillis(1),
            new GossipOptions().setPort(65_535).setAdvertisePort(65_535),
            new GossipOptions().setTcpTimeoutMillis(600_000),
            new GossipOptions().setName("n").setLabel("l".repeat(255)),
            new GossipOptions().setName("n".repeat(255)),
            new GossipOptions().setCanaryIntervalMillis(0L),
            new GossipOptions().setCanaryIntervalMillis(1_000L),
            new GossipOptions().setStateRepairIntervalMillis(0L).setStateViewIntervalMillis(0L),
            new GossipOptions()
                .setStateRepairIntervalMillis(100L)
                .setStateViewIntervalMillis(100L))) {
      assertEquals(each.toJson(), new GossipOptions(each.toJson()).toJson());
    }
  }

  @ParameterizedTest
  @MethodSource("brokenRules")
  void aBadValueIsNamedWithItsRule(JsonObject json, String field, String rule, String value) {
    var thrown = assertThrows(IllegalArgumentException.class, () -> new GossipOptions(json));
    String text = thrown.getMessage();
    assertTrue(text.startsWith(field + " must "), text);
    assertTrue(text.contains(rule), text);
    assertTrue(text.endsWith("was " + value), text);
  }

  static Stream<Arguments> brokenRules() {
    return Stream.of(
        broken("name", "", "1 to 255 bytes", "\"\""),
        broken("port", 65_536, "between 0 and 65535", "65536"),
        broken("advertisePort", 0, "between 1 and 65535", "0"),
        broken("seeds", List.of("a:b"), "HOST or HOST:PORT", "a:b"),
        broken("profile", "man", "lan, wan, local", "man"),
        broken("dialect", "klingon", "serf, memberlist", "klingon"),
        broken("label", "l".repeat(256), "at most 255 bytes", "256 bytes"),
        broken("encrypt", "c2VjcmV0", "16, 24 or 32 bytes", "a string of 8 characters"),
        broken("encrypt", "?", "base64", "a string of 1 characters"),
        broken("keyring", "", "1 to 4096 bytes", "\"\""),
        broken("signingKey", "", "1 to 4096 bytes", "\"\""),
        broken("canaryIntervalMillis", 999, "0 or at least 1000", "999"),
        broken("stateRepairIntervalMillis", 99, "between 100 and 86400000", "99"),
        broken("stateViewIntervalMillis", 99, "between 100 and 86400000", "99"),
        broken("tcpTimeoutMillis", 0, "between 1 and 600000", "0"),
        broken("probeIntervalMillis", 0, "between 1 and 86400000", "0"),
        broken("probeTimeoutMillis", -1, "between 1 and 86400000", "-1"),
        broken("indirectChecks", 17, "between 0 and 16", "17"),
        broken("awarenessMaxMultiplier", 65, "between 1 and 64", "65"),
        broken("suspicionMult", 0, "between 1 and 100", "0"),
        broken("suspicionMaxTimeoutMult", 101, "between 1 and 100", "101"),
        broken("gossipNodes", 0, "between 1 and 64", "0"),
        broken("gossipIntervalMillis", 60_001, "between 1 and 60000", "60001"),
        broken("retransmitMult", 0, "between 1 and 100", "0"),
        broken("gossipToTheDeadMillis", -1, "at least 0", "-1"),
        broken("pushPullIntervalMillis", -1, "at least 0", "-1"),
        broken("rejoinMinMillis", 0, "between 1 and 86400000", "0"),
        broken("rejoinMaxMillis", 0, "between 1 and 86400000", "0"),
        broken("deadNodeReclaimMillis", -1, "at least 0", "-1"),
        broken("reapAfterMillis", 0, "at least 1", "0"),
        broken("tombstoneAfterMillis", -1, "at least 0", "-1"),
        broken("leaveTimeoutMillis", 60_001, "between 1 and 60000", "60001"),
        broken("gossipPacketsPerSecond", 0, "between 1 and 1000000", "0"),
        broken("maxMembers", 0, "between 1 and 1000000", "0"),
        broken("port", "7946x", "a whole number", "the string \"7946x\""),
        broken("port", 1.5, "a whole number", "1.5"),
        broken("port", 4_294_975_242L, "a whole number up to 2147483647", "4294975242"),
        broken("maxMembers", 3_000_000_000L, "a whole number up to 2147483647", "3000000000"),
        broken("host", "a:7946", "a host name or IP address without a port", "a:7946"),
        broken("host", "7946", "a host name or IP address", "7946"),
        broken("advertiseHost", "0.0.0.0", "an address that other members can reach", "0.0.0.0"),
        broken("advertiseHost", "::", "an address that other members can reach", "::"),
        broken("seeds", List.of("http://a:1"), "remove http://", "http://a:1"),
        broken("encrypt", List.of(KEY), "a string", "an array"));
  }

  @Test
  void aListedKeyIsNamedWithItsMember() {
    JsonObject json = new JsonObject().put("memberKeys", new JsonObject().put("m", "c2VjcmV0"));
    var thrown = assertThrows(IllegalArgumentException.class, () -> new GossipOptions(json));
    assertEquals(
        "memberKeys.m must be a 32-byte public key in base64, was \"c2VjcmV0\"",
        thrown.getMessage());
  }

  @Test
  void anUnknownFieldIsNamedWithTheLikeliestOneButWithoutItsValue() {
    for (String field : List.of("encrypted", "Encrypt", "encrypt_")) {
      JsonObject json = new JsonObject().put(field, KEY);
      var thrown = assertThrows(IllegalArgumentException.class, () -> new GossipOptions(json));
      assertEquals(field + " is not a known option; did you mean encrypt?", thrown.getMessage());
    }
  }

  @Test
  void aKeyInTheWrongPlaceIsNotShown() {
    for (String field : List.of("profile", "dnsServer", "maxMembers")) {
      JsonObject json = new JsonObject().put(field, KEY);
      var thrown = assertThrows(IllegalArgumentException.class, () -> new GossipOptions(json));
      assertFalse(thrown.getMessage().contains(KEY), thrown.getMessage());
    }
  }

  @Test
  void seedsAreTakenInEveryFormThatListsHave() {
    List<String> two = List.of("a:1", "node-b/b:2");
    assertEquals(two, new GossipOptions().setSeeds(List.of("a:1, node-b/b:2")).getSeeds());
    assertEquals(
        two, new GossipOptions(new JsonObject("{\"seeds\":[\"a:1\",\"node-b/b:2 \"]}")).getSeeds());
  }

  @Test
  void aKeyMayEndWithTheLineEndOfItsFile() {
    assertEquals(KEY, new GossipOptions().setEncrypt(KEY + "\r\n").getEncrypt());
  }

  @Test
  void keywordsMayHaveAnyLetterCase() {
    assertEquals("wan", new GossipOptions().setProfile("WAN").getProfile());
    assertEquals("serf", new GossipOptions().setDialect("Serf").getDialect());
  }

  @Test
  void moreTagsThanAPacketCarriesAreRefusedInBothDialects() {
    GossipOptions fits = new GossipOptions().setTags(Map.of("annotations", "x".repeat(480)));
    fits.checkTogether();
    GossipOptions options = new GossipOptions().setTags(Map.of("annotations", "x".repeat(520)));
    var thrown = assertThrows(IllegalArgumentException.class, options::checkTogether);
    assertEquals("tags must not exceed 512 bytes, was 537 bytes", thrown.getMessage());
    String meta = Base64.getEncoder().encodeToString(new byte[513]);
    GossipOptions plain =
        new GossipOptions().setDialect("memberlist").setTags(Map.of("meta", meta));
    assertThrows(IllegalArgumentException.class, plain::checkTogether);
  }

  @Test
  void valuesThatDoNotGoTogetherAreBothNamed() {
    GossipOptions options = new GossipOptions().setProbeTimeoutMillis(1_000L);
    var thrown = assertThrows(IllegalArgumentException.class, () -> OptionValues.protocol(options));
    assertTrue(thrown.getMessage().contains("probeTimeoutMillis"), thrown.getMessage());
    assertTrue(thrown.getMessage().contains("probeIntervalMillis (1000 ms)"), thrown.getMessage());
  }

  @Test
  void whatNeedsGossipAtOnceGoesOffWithItButMustNotBeAskedForWithoutIt() {
    GossipOptions off = new GossipOptions().setGossipAtOnce(false);
    assertEquals(new Spreading(false, false, false, 1_000), OptionValues.protocol(off).spreading());
    var thrown =
        assertThrows(
            IllegalArgumentException.class, () -> OptionValues.protocol(off.setGossipTree(true)));
    assertTrue(thrown.getMessage().startsWith("gossipTree must be false"), thrown.getMessage());
  }

  private static Arguments broken(String field, Object value, String rule, String shown) {
    return Arguments.of(new JsonObject(Map.of(field, value)), field, rule, shown);
  }

  private static JsonObject everything() {
    return new JsonObject(
        """
        {"name": "n", "address": "a", "host": "::1", "port": 1, "advertiseHost": "h",
         "advertisePort": 2, "seeds": ["s", "t:3"], "tags": {"k": "v"}, "profile": "local",
         "transport": "tcp",
         "dialect": "memberlist", "tcpTimeoutMillis": 4, "storage": false, "replayEvents": true,
         "probeIntervalMillis": 901, "probeTimeoutMillis": 101, "indirectChecks": 5,
         "tcpPings": false, "awarenessMaxMultiplier": 9, "suspicionMult": 7,
         "suspicionMaxTimeoutMult": 8, "gossipNodes": 6, "gossipIntervalMillis": 150,
         "retransmitMult": 3, "gossipToTheDeadMillis": 12345, "pushPullIntervalMillis": 44000,
         "rejoinMinMillis": 500, "rejoinMaxMillis": 9000, "deadNodeReclaimMillis": 6000,
         "reapAfterMillis": 7000, "tombstoneAfterMillis": 8000, "leaveTimeoutMillis": 900,
         "maxMembers": 77, "digests": false, "fullExchangeIntervalMillis": 700000, "selfDoubt": false,
         "adaptiveTimeouts": false, "evidence": false, "watchers": 5, "label": "l", "encrypt": "AAECAwQFBgcICQoLDA0ODw==", "keyring": "f",
         "signed": true, "signingKey": "s",
         "memberKeys": {"m": "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="},
         "compression": false, "verifyIncoming": false, "verifyOutgoing": false, "state": false,
         "stateRepairIntervalMillis": 6000, "stateKeepAbsentMillis": 7001,
         "stateTombstoneMillis": 8001, "stateMaxBytes": 100000, "stateViewIntervalMillis": 20000,
         "gossipAtOnce": true, "gossipTree": false, "gossipFeedback": false,
         "gossipPacketsPerSecond": 99}
        """);
  }
}

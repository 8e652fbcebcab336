package io.gossip.cli.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.config.SettingLayers;
import io.gossip.config.SettingText;
import io.gossip.config.Variable;
import io.gossip.member.HostAndPort;
import io.gossip.web.WebOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentSettingsTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @TempDir private Path folder;

  @Test
  void theStoreCanBeAFileOfJsonLines() throws Exception {
    AgentSettings settings =
        AgentSettings.of(
            new SettingLayers()
                .agentFile(
                    file("{\"name\":\"a\",\"storage\":{\"kind\":\"file\",\"historyDays\":2}}"),
                    Map.of()));
    assertEquals(Optional.of(Path.of("gossip-a.json")), settings.db());
    assertEquals("gossip-a.json", settings.storage().getFile());
    assertEquals(2, settings.storage().getHistoryDays());
    SettingLayers tape =
        new SettingLayers().agentFile(file("{\"storage\":{\"kind\":\"tape\"}}"), Map.of());
    IllegalArgumentException wrong =
        assertThrows(IllegalArgumentException.class, () -> AgentSettings.of(tape));
    assertTrue(wrong.getMessage().contains("kind must be one of sqlite, file, memory"));
  }

  @Test
  void hasTheDefaultsOfTheContract() {
    AgentSettings settings = AgentSettings.of(new SettingLayers().flag(Variable.NAME, "a/1"));
    assertEquals("127.0.0.1", settings.gossip().getHost());
    assertEquals(7946, settings.gossip().getPort());
    assertEquals("lan", settings.gossip().getProfile());
    assertEquals("serf", settings.gossip().getDialect());
    assertEquals(Optional.of(Path.of("gossip-a_1-f5964052.db")), settings.db());
    assertTrue(settings.gossip().isStorage());
    assertTrue(settings.web().isEmpty());
  }

  @Test
  void aLaterLayerReplacesASetting() throws IOException {
    Path file =
        file(
            """
            {"name":"file","profile":"wan","bind":"127.0.0.1:1","join":["a:1","b:2"],
             "tags":{"zone":"f"}}
            """);
    SettingLayers layers =
        new SettingLayers()
            .agentFile(file, Map.of())
            .environment(
                Map.of(
                    "GOSSIP_NAME", "env",
                    "GOSSIP_BIND", "127.0.0.1:2",
                    "GOSSIP_TAGS", "zone=e, role=web"))
            .flag(Variable.NAME, "flag")
            .flag(Variable.PROFILE, null);
    AgentSettings settings = AgentSettings.of(layers);
    assertEquals("flag", settings.gossip().getName());
    assertEquals(2, settings.gossip().getPort());
    assertEquals("wan", settings.gossip().getProfile());
    assertEquals(List.of("a:1", "b:2"), settings.gossip().getSeeds());
    assertEquals(Map.of("zone", "e", "role", "web"), settings.gossip().getTags());
  }

  @Test
  void theBoundsOfTheDashboardAreSettingsToo() throws IOException {
    Path file = file("{\"webOptions\":{\"maxStreams\":500,\"eventsKept\":9}}");
    WebOptions web = AgentSettings.of(none().agentFile(file, Map.of())).access();
    assertEquals(500, web.getMaxStreams());
    assertEquals(9, web.getEventsKept());
    Path port = file("{\"webOptions\":{\"port\":80}}");
    IllegalArgumentException refused =
        assertThrows(
            IllegalArgumentException.class,
            () -> AgentSettings.of(none().agentFile(port, Map.of())));
    assertTrue(refused.getMessage().contains("eventsKept, maxStreams"), refused.getMessage());
  }

  @Test
  void theFilesOfTheCertificateAreSettingsToo() throws IOException {
    Path file = file("{\"webOptions\":{\"tlsCertificate\":\"~/a.pem\",\"tlsKey\":\"/b.pem\"}}");
    WebOptions web = AgentSettings.of(none().agentFile(file, Map.of())).access();
    assertEquals(
        Path.of(System.getProperty("user.home"), "a.pem").toString(), web.getTlsCertificate());
    assertEquals(Path.of("/b.pem").toString(), web.getTlsKey());
  }

  @Test
  void anEmptyVariableIsNotSet() throws IOException {
    Map<String, String> empty = new TreeMap<>();
    for (Variable setting : Variable.ofAgent()) {
      empty.put(setting.variable(), " ");
    }
    Path file = file("{\"name\":\"a\",\"join\":[\"a:1\"],\"db\":\"none\",\"tags\":{\"k\":\"v\"}}");
    AgentSettings settings =
        AgentSettings.of(new SettingLayers().agentFile(file, Map.of()).environment(empty));
    assertEquals("a", settings.gossip().getName());
    assertEquals(List.of("a:1"), settings.gossip().getSeeds());
    assertEquals(Map.of("k", "v"), settings.gossip().getTags());
    Map<String, String> none = Map.of("GOSSIP_JOIN", "[]", "GOSSIP_TAGS", "{}");
    settings = AgentSettings.of(new SettingLayers().agentFile(file, Map.of()).environment(none));
    assertEquals(List.of(), settings.gossip().getSeeds());
    assertEquals(Map.of(), settings.gossip().getTags());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a:1,b:2", "\"a:1,b:2\"", "'a:1', 'b:2'", "a:1 b:2\n", "[\"a:1\",\"b:2\"]"})
  void seedsInTheEnvironmentAreAListInEveryForm(String text) {
    AgentSettings settings = AgentSettings.of(none().environment(Map.of("GOSSIP_JOIN", text)));
    assertEquals(List.of("a:1", "b:2"), settings.gossip().getSeeds());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "role=web,zone=eu",
        "\"role=web,zone=eu\"",
        "role = web, zone = eu",
        "role=\"web\",zone='eu'",
        "{\"role\":\"web\",\"zone\":\"eu\"}"
      })
  void tagsInTheEnvironmentHaveNoQuotesOrSpaces(String text) {
    AgentSettings settings = AgentSettings.of(none().environment(Map.of("GOSSIP_TAGS", text)));
    assertEquals(Map.of("role", "web", "zone", "eu"), settings.gossip().getTags());
  }

  @Test
  void aFlagTakesTagsInTheFormOfTheVariableButLeavesOtherCommas() {
    assertEquals(
        Map.of("role", "web", "zone", "eu"), SettingText.tags(Map.of("role", "web,zone=eu")));
    assertEquals(Map.of("roles", "web,db"), SettingText.tags(Map.of("roles", "web,db")));
  }

  @Test
  void variablesFromEnvFilesAndSecretsLoseQuotesAndLineEnds() {
    Map<String, String> variables =
        Map.of(
            "GOSSIP_NAME", "\"a\"",
            "GOSSIP_LABEL", "'team'",
            "GOSSIP_ENCRYPT", KEY + "\n",
            "GOSSIP_WEB", "\"OFF\"",
            "GOSSIP_PROFILE", "LAN",
            "GOSSIP_GOSSIP", "\"{\"indirectChecks\":5}\"");
    AgentSettings settings = AgentSettings.of(none().environment(variables));
    assertEquals("a", settings.gossip().getName());
    assertEquals("team", settings.gossip().getLabel());
    assertEquals(KEY, settings.gossip().getEncrypt());
    assertEquals("lan", settings.gossip().getProfile());
    assertEquals(5, settings.gossip().getIndirectChecks());
    assertTrue(settings.web().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "None", "NONE", "off"})
  void aStoreThatIsSwitchedOffIsNoFile(String text) {
    SettingLayers layers = new SettingLayers().flag(Variable.NAME, "a");
    assertTrue(AgentSettings.of(layers.flag(Variable.DB, text)).db().isEmpty());
  }

  @Test
  void homeIsTheUsersFolderInAllFilesThatAreNamed() throws IOException {
    Path file = file("{\"db\":\"~/g.db\",\"keyring\":\"~/k.json\",\"webUsers\":\"~/users\"}");
    AgentSettings settings = AgentSettings.of(new SettingLayers().agentFile(file, Map.of()));
    Path home = Path.of(System.getProperty("user.home"));
    assertEquals(Optional.of(home.resolve("g.db")), settings.db());
    assertEquals(home.resolve("k.json").toString(), settings.gossip().getKeyring());
    assertEquals(home.resolve("users").toString(), settings.access().getUsers());
  }

  @Test
  void aFileThatIsNamedIsUsedEvenIfItIsCalledAsTheDefault() throws IOException {
    Path file = file("{\"name\":\"a\",\"storage\":{\"file\":\"gossip.db\"}}");
    assertEquals(
        Optional.of(Path.of("gossip.db")),
        AgentSettings.of(new SettingLayers().agentFile(file, Map.of())).db());
  }

  @Test
  void nullIsNotSetAndKeywordsMayHaveSpaces() throws IOException {
    Path file = file("{\"name\":null,\"db\":\"none\",\"profile\":\" WAN\",\"tags\":null}");
    AgentSettings settings = AgentSettings.of(new SettingLayers().agentFile(file, Map.of()));
    assertNull(settings.gossip().getName());
    assertEquals("wan", settings.gossip().getProfile());
  }

  @Test
  void commentsAreNotTold() throws IOException {
    Path file = file("{\"db\":\"none\",\"tags\":{\"//\":\"who we are\",\"role\":\"web\"}}");
    AgentSettings settings = AgentSettings.of(new SettingLayers().agentFile(file, Map.of()));
    assertEquals(Map.of("role", "web"), settings.gossip().getTags());
  }

  @Test
  void moreTagsThanOthersHearAreRefusedAtTheStart() throws IOException {
    Path file = file("{\"db\":\"none\",\"tags\":{\"a\":\"" + "x".repeat(520) + "\"}}");
    SettingLayers layers = new SettingLayers().agentFile(file, Map.of());
    IllegalArgumentException wrong =
        assertThrows(IllegalArgumentException.class, () -> AgentSettings.of(layers));
    assertEquals(
        "\"tags\" in " + file + ": tags must not exceed 512 bytes, was 527 bytes",
        wrong.getMessage());
  }

  @Test
  void noDatabaseMeansAPeerWithoutStorage() {
    AgentSettings settings = AgentSettings.of(none());
    assertTrue(settings.db().isEmpty());
    assertFalse(settings.gossip().isStorage());
  }

  @Test
  void readsWhoMayActOverHttp() {
    assertEquals("token", AgentSettings.of(none()).access().getActions());
    SettingLayers layers =
        none().environment(Map.of("GOSSIP_WEB_ACTIONS", "on", "GOSSIP_WEB_USERS", "users"));
    assertEquals("on", AgentSettings.of(layers).access().getActions());
    assertEquals("users", AgentSettings.of(layers).access().getUsers());
    IllegalArgumentException nobody =
        assertThrows(
            IllegalArgumentException.class,
            () -> AgentSettings.of(none().flag(Variable.WEB_ACTIONS, "on")));
    assertTrue(nobody.getMessage().startsWith("--web-users is required"), nobody.getMessage());
  }

  @Test
  void aDatabaseWithoutANameLeavesTheNameToTheDatabase() {
    AgentSettings settings = AgentSettings.of(new SettingLayers().flag(Variable.DB, "x.db"));
    assertNull(settings.gossip().getName());
  }

  @Test
  void readsWhereToListen() {
    SettingLayers layers =
        none().flag(Variable.WEB, "[::1]:80").flag(Variable.ADVERTISE, "10.0.0.1");
    AgentSettings settings = AgentSettings.of(layers);
    assertEquals(Optional.of(new HostAndPort("::1", 80)), settings.web());
    assertEquals("10.0.0.1", settings.gossip().getAdvertiseHost());
    assertNull(settings.gossip().getAdvertisePort());
    assertTrue(AgentSettings.of(none().flag(Variable.WEB, "off")).web().isEmpty());
  }

  @Test
  void keysAndLabelsComeThroughAllLayers() throws IOException {
    SettingLayers layers =
        none()
            .agentFile(file("{\"label\":\"blue\",\"keyring\":\"keys.json\"}"), Map.of())
            .environment(Map.of("GOSSIP_ENCRYPT", KEY, "GOSSIP_LABEL", "green"));
    AgentSettings settings = AgentSettings.of(layers);
    assertEquals("green", settings.gossip().getLabel());
    assertEquals(KEY, settings.gossip().getEncrypt());
    assertEquals("keys.json", settings.gossip().getKeyring());
  }

  @Test
  void aWrongKeyIsNeverShown() throws IOException {
    String wrong = KEY.substring(4);
    for (SettingLayers layers :
        List.of(
            none().environment(Map.of("GOSSIP_ENCRYPT", wrong)),
            none().flag(Variable.ENCRYPT, wrong),
            none().agentFile(file("{\"encrypt\":\"" + wrong + "\"}"), Map.of()),
            none().agentFile(file("{\"gossip\":{\"encrypt\":\"" + wrong + "\"}}"), Map.of()))) {
      IllegalArgumentException failure =
          assertThrows(IllegalArgumentException.class, () -> AgentSettings.of(layers));
      assertTrue(failure.getMessage().contains("16, 24 or 32 bytes"), failure.getMessage());
      assertFalse(failure.getMessage().contains(wrong), failure.getMessage());
    }
    Path list = file("{\"encrypt\":[\"" + KEY + "\"]}");
    IllegalArgumentException failure =
        assertThrows(
            IllegalArgumentException.class, () -> new SettingLayers().agentFile(list, Map.of()));
    assertTrue(failure.getMessage().endsWith("must be a string"), failure.getMessage());
  }

  @Test
  void commandsForQueriesMayContainCommas() throws IOException {
    String json = "{\"load\":\"cut -d, -f1 /proc/loadavg\"}";
    Map<String, String> expected = Map.of("load", "cut -d, -f1 /proc/loadavg");
    SettingLayers layers = none().environment(Map.of("GOSSIP_ON_QUERY", json));
    assertEquals(expected, AgentSettings.of(layers).onQuery());
    layers = none().agentFile(file("{\"onQuery\":" + json + "}"), Map.of());
    assertEquals(expected, AgentSettings.of(layers).onQuery());
    SettingLayers empty = none().flag(Variable.ON_QUERY, new JsonObject().put("load", " "));
    assertThrows(IllegalArgumentException.class, () -> AgentSettings.of(empty));
  }

  @Test
  void commandsOfQueriesDoNotGetTheAgentsSecrets() {
    assertEquals(
        Set.of("GOSSIP_ENCRYPT", "GOSSIP_GOSSIP", "GOSSIP_PASSWORD"), QueryScript.SECRET_VARIABLES);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"pears\":1} | \"pears\" in | is not an agent setting",
        "{\"tag\":{\"a\":\"b\"}} | \"tag\" in | did you mean tags?",
        "{\"web-actions\":\"on\"} | \"web-actions\" in | did you mean webActions?",
        "{\"seeds\":[\"a:1\"]} | \"seeds\" in | move it into \"gossip\"",
        "{\"name\":\"a\",\"name\":\"b\"} | --config | duplicate field \"name\"",
        "{\"tags\":{\"a\":\"b\"},\"tags\":{}} | --config | duplicate field \"tags\"",
        "{\"name\":\"a\" \"db\":\"none\"} | agent.json | line 1, column 13",
        "{\"gossip\":{\"probeInterval\":1000}} | \"gossip\" in | mean probeIntervalMillis?",
        "{\"gossip\":{\"suspicionMult\":\"5x\"}} | \"gossip\" in | number up to 2147483647, was the"
            + " string \"5x\"",
        "{\"gossip\":\"MDEyMzQ1Njc4OWFiY2RlZg==\"} | \"gossip\" in | was the string \"(a string of",
        "{\"join\":[\"http://a:1\"]} | \"join\" in | remove http://",
        "{\"advertise\":\"7946\"} | \"advertise\" in | an IPv4 address must have four numbers",
        "{\"advertise\":\"0.0.0.0\"} | \"advertise\" in | other members can reach",
        "{\"bind\":\"7947\"} | \"bind\" in | such as 0.0.0.0:7947",
        "{\"web\":\"http://127.0.0.1:8080\"} | \"web\" in | remove http://",
        "{\"name\":7} | \"name\" in | must be a string, was 7",
        "{\"join\":7} | \"join\" in | must be a list of strings",
        "{\"tags\":{\"a\":1}} | \"tags\" in | must be an object of strings",
        "{\"bind\":\"a:99999\"} | \"bind\" in | between 0 and 65535",
        "{\"profile\":\"moon\"} | \"profile\" in | lan, wan, local",
        "{\"gossip\":{\"x\":1}} | \"gossip\" in | x is not a known option",
        "{\"gossip\":{\"gossipNodes\":0}} | \"gossip\" in | gossipNodes must be between 1 and 64",
        "{\"web\":\"localhost\"} | \"web\" in | port",
        "{\"webActions\":\"all\"} | \"webActions\" in | one of token, on, off, was all",
        "[] | --config | must be a JSON object, was an array",
      })
  void namesTheWrongFieldAndItsRule(String json, String source, String rule) throws IOException {
    Path file = file(json);
    IllegalArgumentException failure =
        assertThrows(
            IllegalArgumentException.class,
            () ->
                AgentSettings.of(
                    new SettingLayers().agentFile(file, Map.of()).flag(Variable.DB, "none")));
    assertTrue(failure.getMessage().contains(source), failure.getMessage());
    assertTrue(failure.getMessage().contains(rule), failure.getMessage());
  }

  @Test
  void namesTheWrongVariableAndTheWrongFlag() {
    IllegalArgumentException variable =
        assertThrows(
            IllegalArgumentException.class,
            () -> AgentSettings.of(none().environment(Map.of("GOSSIP_TAGS", "zone"))));
    assertEquals(
        "GOSSIP_TAGS: must be KEY=VALUE,KEY=VALUE, but entry 1 is not; write a JSON object if a value contains a comma",
        variable.getMessage());
    IllegalArgumentException flag =
        assertThrows(
            IllegalArgumentException.class,
            () -> AgentSettings.of(none().flag(Variable.JOIN, new JsonArray().add("a:b"))));
    assertTrue(flag.getMessage().startsWith("--join: seeds must be HOST"), flag.getMessage());
  }

  @Test
  void namesValuesThatDoNotGoTogether() {
    JsonObject slow = new JsonObject().put("probeTimeoutMillis", 2000);
    IllegalArgumentException failure =
        assertThrows(
            IllegalArgumentException.class,
            () -> AgentSettings.of(none().flag(Variable.GOSSIP, slow)));
    assertTrue(failure.getMessage().contains("probeInterval"), failure.getMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"lan", "wan", "local"})
  void theFilesInConfAreGood(String profile) {
    SettingLayers layers =
        new SettingLayers().agentFile(Path.of("conf", profile + ".json"), Map.of());
    assertEquals(profile, AgentSettings.of(layers).gossip().getProfile());
  }

  @Test
  void readsYaml() throws IOException {
    String yaml =
"""
name: 0123
web: off
join: [a:1]
tags: {version: 1.10}
gossip: {indirectChecks: 5}
storage: {historyDays: 2}
webOptions: {maxStreams: 7}
""";
    Path file = Files.writeString(folder.resolve("agent.yaml"), yaml);
    AgentSettings settings = AgentSettings.of(new SettingLayers().agentFile(file, Map.of()));
    assertEquals("0123", settings.gossip().getName());
    assertEquals(List.of("a:1"), settings.gossip().getSeeds());
    assertEquals(Map.of("version", "1.10"), settings.gossip().getTags());
    assertEquals(5, settings.gossip().getIndirectChecks());
    assertEquals(2, settings.storage().getHistoryDays());
    assertEquals(7, settings.access().getMaxStreams());
    Files.writeString(file, yaml + "db: off");
    assertEquals(
        Optional.empty(), AgentSettings.of(new SettingLayers().agentFile(file, Map.of())).db());
  }

  private static SettingLayers none() {
    return new SettingLayers().flag(Variable.DB, "none");
  }

  private Path file(String json) throws IOException {
    return Files.writeString(folder.resolve("agent.json"), json);
  }
}

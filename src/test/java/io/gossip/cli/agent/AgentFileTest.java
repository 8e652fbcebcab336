package io.gossip.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.config.Logged;
import io.gossip.config.SettingLayers;
import io.gossip.node.GossipOptions;
import io.gossip.web.WebOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Variables in the agent's file, and values that are easily misread. A semicolon ends a line. */
class AgentFileTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @TempDir private Path folder;
  private final Map<String, String> environment = new HashMap<>();

  @Test
  void expandsVariablesToTheTypeOfEachOption() {
    environment.putAll(
        Map.of("POD", "0123", "SEEDS", "a:1, [fd00::1]:2", "ZONE", "x: {y}", "N", "5", "K", KEY));
    AgentSettings settings =
        read(
            """
            name: ${POD}
            label: ${LABEL:-blue}
            db: /data/${POD}.db
            join: ${SEEDS}
            encrypt: ${K}
            advertise: ${IP:-}
            tags:
              zone: ${ZONE}
              rack: ${RACK:-}
            gossip:
              indirectChecks: ${N}
              compression: ${COMPRESS:-no}
            """);
    GossipOptions gossip = settings.gossip();
    assertThat(gossip.getName()).isEqualTo("0123");
    assertThat(gossip.getLabel()).isEqualTo("blue");
    assertThat(settings.db()).contains(Path.of("/data/0123.db"));
    assertThat(gossip.getSeeds()).containsExactly("a:1", "[fd00::1]:2");
    assertThat(gossip.getEncrypt()).isEqualTo(KEY);
    assertThat(gossip.getAdvertiseHost()).isNull();
    assertThat(gossip.getTags()).isEqualTo(Map.of("zone", "x: {y}", "rack", ""));
    assertThat(gossip.getIndirectChecks()).isEqualTo(5);
    assertThat(gossip.isCompression()).isFalse();
  }

  @Test
  void acceptsQuotedValuesAndAnyLetterCase() {
    environment.put("GOSSIP_STORAGE", "{\"historyDays\": \"2\", \"kind\": \"FILE\"}");
    AgentSettings settings =
        read(
            """
            name: "12"
            profile: "WAN"
            gossip: {indirectChecks: "5", compression: 'false'}
            webOptions: {maxStreams: "7"}
            """);
    assertThat(settings.gossip().getName()).isEqualTo("12");
    assertThat(settings.gossip().getProfile()).isEqualTo("wan");
    assertThat(settings.gossip().getIndirectChecks()).isEqualTo(5);
    assertThat(settings.gossip().isCompression()).isFalse();
    assertThat(read("db: \"False\"").db()).isEmpty();
    assertThat(settings.storage().getHistoryDays()).isEqualTo(2);
    assertThat(settings.storage().getKind()).isEqualTo("file");
    assertThat(settings.access().getMaxStreams()).isEqualTo(7);
  }

  @Test
  void expandsVariablesInJson() {
    environment.putAll(Map.of("N", "5", "TAGS", "zone=a,role=\"web\"", "SEED", "a:1"));
    GossipOptions gossip =
        read("""
            {"//": "${UNSET}", "tags": "${TAGS}", "join": ["${SEED}", "${OTHER:-}"],
             "gossip": {"indirectChecks": "${N}"}}
            """)
            .gossip();
    assertThat(gossip.getTags()).isEqualTo(Map.of("zone", "a", "role", "web"));
    assertThat(gossip.getSeeds()).containsExactly("a:1");
    assertThat(gossip.getIndirectChecks()).isEqualTo(5);
  }

  @Test
  void leavesQueryHandlersToTheShell() {
    String command = "echo ${SERF_QUERY_NAME%x} $(hostname) $$ $HOME";
    assertThat(read("onQuery:; who: " + command).onQuery()).containsEntry("who", command);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"db: false;web: false", "db: No;web: no", "{\"db\": false, \"web\": false}"})
  void falseDisablesTheStoreAndTheDashboard(String text) {
    AgentSettings settings = read(text);
    assertThat(settings.db()).isEmpty();
    assertThat(settings.web()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"join: a,b", "join: a b", "{\"join\": \"a, b\"}", "gossip:; seeds: a,b"})
  void aListCanBeWrittenAsInItsVariable(String text) {
    assertThat(read(text).gossip().getSeeds()).containsExactly("a", "b");
  }

  @Test
  void aBlockScalarOfOneLineHasNoLineBreak() {
    GossipOptions gossip =
        read("name: |-; a;encrypt: |; " + KEY + ";tags:; one: |;  x; two: |;  x;  y;").gossip();
    assertThat(gossip.getName()).isEqualTo("a");
    assertThat(gossip.getEncrypt()).isEqualTo(KEY);
    assertThat(gossip.getTags()).isEqualTo(Map.of("one", "x", "two", "x\ny\n"));
  }

  @Test
  void acceptsTagsThatOnlyResembleAMistake() {
    assertThat(read("tags: {canary, 'a:b', c:d: e, encrypt: true}").gossip().getTags())
        .isEqualTo(Map.of("canary", "", "a:b", "", "c:d", "e", "encrypt", "true"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          name: ${POD} ~ "name" in FILE: the environment variable POD is unset or empty
          tags: ${TAGS} ~ "tags" in FILE: the environment variable TAGS is unset
          db: $(date).db ~ "db" in FILE: $(date) is not expanded
          join: ${host} ~ "join" in FILE: the environment variable host is unset
          encrypt: ${a.b} ~ "encrypt" in FILE: expected ${NAME}
          gossip:; memberKeys:;  a: ${K} ~ the environment variable K is unset
          advertise: ${IP:-fd00::1}:7946 ~ "advertise" in FILE: a variable before :PORT contains an IPv6
          gossip:; seeds: ${S:-a,fd00::1}:7946 ~ write "[${NAME}]:PORT"
          gossip:; label: $(POD) ~ "gossip.label" in FILE: $(POD) is not expanded
          gossip:; watchers: ${N:-many} ~ watchers must be a whole number
          tags: {zone: ${ZONE}} ~ line 1, column 15: invalid YAML
          join: [${SEED}] ~ line 1, column 9: invalid YAML
          tags:; role: web; encrypt: KEY ~ "tags" in FILE: contains the entry "encrypt"
          gossip:; tags:;  encrypt: ${K:-KEY} ~ "gossip.tags" in FILE: contains the entry "encrypt"
          onQuery:; load: uptime; encrypt: KEY ~ "onQuery" in FILE: contains the entry "encrypt"
          tags: {role:web} ~ line 1, column 8: expected "name: value", with a space after the colon
          tags: {role=web} ~ expected "name: value"
          name: |; a; ~ line 1, column 7: name must not end with a line break
          label: >; a; ~ label must not end with a line break
          db: |; a.db; ~ db must not end with a line break
          db: true ~ must be a file name or none, was true; write ./true
          keyring: false ~ "keyring" in FILE: must be a path, was false
          gossip: {signingKey: yes} ~ "gossip.signingKey" in FILE: must be a path, was yes
          {"tags": {"a": "x", "version": 1.10}} ~ in which "version" is a number; quote it
          {"gossip": {"tags": {"canary": true}}} ~ in which "canary" is a boolean; quote it
          tags: {roles: [a, b]} ~ in which "roles" is an array
          {"join": ["a", 7946]} ~ in which item 2 is a number
          bind: [::]:7946 ~ line 1, column 8: invalid YAML
          bind: [fd00::1] ~ "bind" in FILE: must be a string, was an array
          join:; - [fd00::1]:7946 ~ line 2, column 13: invalid YAML
          join:; - [fd00::1] ~ in which item 1 is an array
          join: [[fd00::1]:7946] ~ is not valid YAML
          gossip:; host: :: ~ line 2, column 9: invalid YAML
          gossip:; host: [::] ~ line 2, column 9: invalid YAML
          """)
  void rejectsWithTheCause(String text, String message) {
    IllegalArgumentException failure =
        assertThrows(IllegalArgumentException.class, () -> read(text.replace("KEY", KEY)));
    assertThat(failure.getMessage())
        .contains(message.replace("FILE", file(text).toString()))
        .doesNotContain(KEY.substring(0, 8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      textBlock =
          """
          tags:; keyring: keys.json ~ contains the entry "keyring"
          name: $HOSTNAME ~ $HOSTNAME is read literally; write ${HOSTNAME}
          """)
  void startsWithAWarning(String text, String warning) {
    assertThat(Logged.during(() -> read(text))).contains(warning);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          encrypt:                ~ 127.0.0.1
          encrypt: ${K:-}         ~ 127.0.0.1
          gossip: {encrypt: null} ~ 127.0.0.1
          keyring:                ~ 127.0.0.1
          tags: {encrypt: none}   ~ 127.0.0.1
          encrypt: none           ~ 0.0.0.0
          encrypt: ${K:-none}     ~ 0.0.0.0
          gossip: {encrypt: none} ~ 0.0.0.0
          """)
  void anEmptyKeyDoesNotOpenTheNetwork(String text, String host) {
    environment.put("GOSSIP_ENCRYPT", "");
    assertThat(read(text).gossip().getHost()).isEqualTo(host);
  }

  @Test
  void limitsTheValuesOfJson() {
    String json = "{\"join\": [" + "{},".repeat(1_300_000) + "{}]}";
    assertThat(assertThrows(IllegalArgumentException.class, () -> read(json)))
        .hasMessageContaining("exceeds the limit of 100000 values");
  }

  @ParameterizedTest
  @ValueSource(strings = {"db: ", "storage:; file: ", "keyring: ", "gossip:; signingKey: "})
  void doesNotStartBesideAFileUnderTheLiteralName(String field) throws IOException {
    environment.put("POD", "_a");
    Path literal = Files.writeString(folder.resolve("${POD}.data"), "data");
    assertThat(assertThrows(IllegalArgumentException.class, () -> read(field + literal)))
        .hasMessageContainingAll(literal.toString(), folder.resolve("_a.data").toString());
    Files.move(literal, folder.resolve("_a.data"));
    read(field + literal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"$(date)", "https://${host}/x", "${a.b}", "${A}-$(date)", "${"})
  void aTagThatCannotBeExpandedStaysLiteral(String value) {
    environment.put("A", "a");
    for (String file : List.of("tags: {t: '%s'}", "gossip: {tags: {t: '%s'}}")) {
      String log =
          Logged.during(
              () ->
                  assertThat(read(file.formatted(value)).gossip().getTags())
                      .isEqualTo(Map.of("t", value)));
      assertThat(log).contains("the tag t is read literally");
    }
  }

  @Test
  void aVariableReplacesOnlyTheWebOptionsThatItNames() {
    String file =
        "webOptions: {reading: login, tlsCertificate: /a.pem, tlsKey: /b.pem, allowedHosts: [x], eventsKept: 9}";
    environment.put("GOSSIP_WEB_OPTIONS", "{\"maxStreams\": 200}");
    WebOptions expected =
        new WebOptions()
            .setReading("login")
            .setTlsCertificate(Path.of("/a.pem").toString())
            .setTlsKey(Path.of("/b.pem").toString())
            .setAllowedHosts(List.of("x"))
            .setEventsKept(9)
            .setMaxStreams(200);
    assertThat(read(file).access().toJson()).isEqualTo(expected.toJson());

    environment.put("GOSSIP_WEB_OPTIONS", "{\"reading\": \"open\", \"tlsKey\": null}");
    assertThat(read(file).access().getReading()).isEqualTo("open");
    assertThat(read(file).access().getTlsKey()).isNull();
  }

  @Test
  void aVariableReplacesOnlyTheGossipOptionsThatItNames() {
    String file =
        "gossip: {encrypt: '" + KEY + "', verifyIncoming: false, label: blue, seeds: [a]}";
    environment.put("GOSSIP_GOSSIP", "{\"watchers\": 1}");
    GossipOptions gossip = read(file).gossip();
    assertThat(gossip.getEncrypt()).isEqualTo(KEY);
    assertThat(gossip.isVerifyIncoming()).isFalse();
    assertThat(gossip.getSeeds()).containsExactly("a");
    assertThat(gossip.getLabel()).isEqualTo("blue");
    assertThat(gossip.getWatchers()).isEqualTo(1);

    environment.put("GOSSIP_GOSSIP", "{\"seeds\": null, \"label\": \"green\"}");
    assertThat(read(file).gossip().getSeeds()).isEmpty();
    assertThat(read(file).gossip().getLabel()).isEqualTo("green");
    assertThat(read(file + ";label: red").gossip().getLabel()).isEqualTo("red");
  }

  @Test
  void aVariableKeepsTheStoreOfTheFileUnlessItNamesAnother() {
    String file = "name: a;storage: {file: b.db}";
    environment.put("GOSSIP_STORAGE", "{\"historyDays\": 2}");
    assertThat(read(file).db()).contains(Path.of("b.db"));
    environment.put("GOSSIP_STORAGE", "{\"file\": \"c.db\"}");
    assertThat(read(file).db()).contains(Path.of("c.db"));
    assertThat(read(file + ";db: d.db").db()).contains(Path.of("d.db"));
    environment.put("GOSSIP_STORAGE", "{\"file\": null}");
    assertThat(read(file).db()).contains(Path.of("gossip-a.db"));
  }

  @Test
  void aVariableReplacesAllQueryCommandsAndWarnsOfThoseItRemoves() {
    environment.put("GOSSIP_ON_QUERY", "{\"who\": \"id\"}");
    assertThat(read("onQuery: {load: uptime}").onQuery()).isEqualTo(Map.of("who", "id"));
    assertThat(Logged.during(() -> read("onQuery: {load: uptime}")))
        .contains("GOSSIP_ON_QUERY replaces all of \"onQuery\", which removes load;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tags: {zone: a, role: db}", "gossip: {tags: {zone: a, role: db}}"})
  void warnsOfTagsThatAVariableRemoves(String file) {
    environment.put("GOSSIP_TAGS", "role=web");
    assertThat(Logged.during(() -> read(file))).contains("GOSSIP_TAGS replaces", "removes zone;");
    environment.put("GOSSIP_TAGS", "role=web,zone=b");
    assertThat(Logged.during(() -> read(file))).doesNotContain("replaces");
  }

  @ParameterizedTest
  @ValueSource(strings = {"db=pg://u:SECRET@h1,h2", "db=SECRET,db=SECRET"})
  void anErrorInTagsQuotesNoValue(String tags) {
    environment.put("GOSSIP_TAGS", tags);
    assertThat(assertThrows(IllegalArgumentException.class, () -> read("name: a")).getMessage())
        .startsWith("GOSSIP_TAGS: ")
        .doesNotContain("SECRET");
  }

  @Test
  void removesTheQuotesOfAnEnvironmentFileExceptFromText() {
    environment.putAll(
        Map.of(
            "DIR",
            "\"/var/lib/shop\"",
            "IP",
            "'10.0.0.1'",
            "TEXT",
            "\"a\"",
            "TAGS",
            "\"a=b,c=d\""));
    AgentSettings settings = read("db: ${DIR}/a.db;bind: ${IP}:1;tags: ${TAGS}");
    assertThat(settings.db()).contains(Path.of("/var/lib/shop/a.db"));
    assertThat(settings.gossip().getHost()).isEqualTo("10.0.0.1");
    assertThat(settings.gossip().getTags()).isEqualTo(Map.of("a", "b", "c", "d"));
    assertThat(read("label: ${TEXT}").gossip().getLabel()).isEqualTo("\"a\"");
    assertThat(Logged.during(() -> read("label: ${TEXT}"))).contains("the quotes");
  }

  /** As written, the path is invalid on Windows. */
  @Test
  void aPathMayContainADefault() {
    assertThat(read("db: ${DIR:-data}/a.db").db()).contains(Path.of("data/a.db"));
  }

  @Test
  void doesNotStartBesideDataUnderTheQuotedName() throws IOException {
    environment.put("POD", "'_a'");
    Path quoted = Files.writeString(folder.resolve("'_a'.db"), "data");
    assertThat(
            assertThrows(
                IllegalArgumentException.class, () -> read("db: " + folder + "/${POD}.db")))
        .hasMessageContainingAll(quoted.toString(), folder.resolve("_a.db").toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"'[${IP}]:7000'", "'[${NET}:1]:7000'", "${BRACKETED}:7000"})
  void acceptsAnIpv6VariableInBrackets(String address) {
    environment.putAll(Map.of("IP", "fd00::2:1", "NET", "fd00::2", "BRACKETED", "[fd00::2:1]"));
    GossipOptions gossip = read("advertise: " + address).gossip();
    assertThat(gossip.getAdvertiseHost()).isEqualTo("fd00::2:1");
    assertThat(gossip.getAdvertisePort()).isEqualTo(7000);
  }

  @Test
  void aVariableThatTheFileUsesIsNotMisnamed() {
    environment.putAll(Map.of("GOSSIP_KEY", KEY, "GOSSIP_SEEDS", "a", "GOSSIP_PORT", "1"));
    assertThat(Logged.during(() -> read("encrypt: ${GOSSIP_KEY};join: ${GOSSIP_SEEDS:-b}")).lines())
        .filteredOn(line -> line.contains("unknown environment variable"))
        .singleElement()
        .asString()
        .contains("GOSSIP_PORT");
  }

  @Test
  void limitsTheValuesOfAListInOneString() {
    String json = "{\"join\": \"" + "a,".repeat(1_900_000) + "\"}";
    assertThat(assertThrows(IllegalArgumentException.class, () -> read(json)))
        .hasMessageContaining("exceeds the limit of 100000 values");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gossip: {join: [a]} | join is not an option of the section gossip; move it to the top level
          storage: {seeds: [a]} | move it into the section gossip
          db: file:///var/gossip.db | not a URL
          webUsers: "C:\\new" | control characters
          webOptions: {tlsKey: "file:///key"} | not a URL
          """)
  void rejectsMisplacedOptionsAndMisreadPaths(String file, String message) {
    assertThat(assertThrows(IllegalArgumentException.class, () -> read(file)))
        .hasMessageContaining(message);
  }

  /** Without the underscore, a path under a random directory can resemble a key and be masked. */
  private Path file(String text) {
    return folder.resolve(text.startsWith("{") ? "_agent.json" : "_agent.yaml");
  }

  private AgentSettings read(String text) {
    try {
      Files.writeString(file(text), text.replace(';', '\n'));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return AgentSettings.of(
        new SettingLayers().agentFile(file(text), environment).environment(environment));
  }
}

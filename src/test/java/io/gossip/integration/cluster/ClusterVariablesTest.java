package io.gossip.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossip.config.Logged;
import io.gossip.config.Variable;
import io.gossip.config.member.ClusterVariables;
import io.gossip.config.member.ConfigFile;
import io.gossip.node.GossipOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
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

/** How the environment affects the options of the cluster manager. */
class ClusterVariablesTest {
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @TempDir private Path folder;
  private final Map<String, String> environment = new HashMap<>();

  @Test
  void everyVariableOfTheAgentOverridesTheFileOrCausesAWarning() {
    """
    NAME a
    PROFILE wan
    DIALECT serf
    LABEL blue
    ENCRYPT MDEyMzQ1Njc4OWFiY2RlZg==
    KEYRING keys.json
    BIND [::1]:7000
    ADVERTISE 10.0.0.1:7001
    JOIN b,c:1
    TAGS zone=eu,role=web
    GOSSIP {"watchers": 1, "name": "weaker"}
    DB a.db
    STORAGE {"historyDays": 2}
    WEB 127.0.0.1:81
    WEB_ACTIONS on
    WEB_USERS users
    WEB_OPTIONS {"maxStreams": 7}
    ON_QUERY {"load": "uptime"}
    SHARED_DATA memory
    """
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(entry -> environment.put("GOSSIP_" + entry[0], entry[1]));
    assertThat(Variable.values()).allMatch(variable -> variable.isSet(environment));
    String file = "gossip: {name: file, dialect: memberlist, storage: false, tags: {a: b}}";
    JsonObject expected =
        new JsonObject(
            """
            {"gossip": {"name": "a", "profile": "wan", "label": "blue", "keyring": "keys.json",
                        "encrypt": "MDEyMzQ1Njc4OWFiY2RlZg==", "host": "::1", "port": 7000,
                        "advertiseHost": "10.0.0.1", "advertisePort": 7001, "watchers": 1,
                        "seeds": ["b", "c:1"], "tags": {"zone": "eu", "role": "web"}},
             "storage": {"file": "a.db", "historyDays": 2},
             "sharedData": "memory",
             "web": {"host": "127.0.0.1", "port": 81, "actions": "on", "users": "users",
                     "maxStreams": 7}}
            """);
    assertThat(read(file).toJson()).isEqualTo(new GossipClusterOptions(expected).toJson());
    assertThat(Logged.during(() -> read(file))).contains("Ignoring GOSSIP_ON_QUERY");
  }

  @Test
  void aJsonVariableKeepsTheFieldsThatItDoesNotName() {
    environment.put("GOSSIP_GOSSIP", "{\"watchers\": 1}");
    GossipOptions gossip = read("gossip: {seeds: [a], encrypt: " + KEY + "}").getGossip();
    assertThat(gossip.getWatchers()).isEqualTo(1);
    assertThat(gossip.getEncrypt()).isEqualTo(KEY);
    assertThat(gossip.getSeeds()).containsExactly("a");
  }

  @Test
  void theFileAndVariablesAcceptQuotedValues() {
    environment.put("GOSSIP_GOSSIP", "{\"watchers\": \"1\"}");
    GossipClusterOptions options =
        read("{expectNodes: '2', startAlone: 'False', gossip: {port: '81'}}");
    assertThat(options.getExpectNodes()).isEqualTo(2);
    assertThat(options.isStartAlone()).isFalse();
    assertThat(options.getGossip().getPort()).isEqualTo(81);
    assertThat(options.getGossip().getWatchers()).isEqualTo(1);
  }

  @Test
  void variablesDisableTheStoreAndTheDashboard() {
    environment.putAll(Map.of("GOSSIP_DB", "none", "GOSSIP_WEB", "off", "GOSSIP_WEB_USERS", "u"));
    GossipClusterOptions options = read("storage: {file: a.db}\nweb: {port: 81}");
    assertThat(options.getStorage()).isNull();
    assertThat(options.getGossip().isStorage()).isFalse();
    assertThat(options.getWeb()).isNull();
  }

  @Test
  void oneFileServesVotersAndClients() {
    String file = "client: ${CLIENT:-false}\ndataDirectory: ${DATA:-}\nvoters: ${VOTERS:-5}";
    environment.put("CLIENT", "true");
    assertThat(read(file).isClient()).isTrue();
    assertThat(read(file).getDataDirectory()).isNull();
    environment.putAll(Map.of("CLIENT", "", "DATA", "~/raft"));
    assertThat(read(file).isClient()).isFalse();
    assertThat(read(file).getVoters()).isEqualTo(5);
    assertThat(read(file).getDataDirectory())
        .isEqualTo(Path.of(System.getProperty("user.home"), "raft").toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          dataDirectory: ${DATA_DIR}/raft | X | x | variable DATA_DIR is unset or empty
          dataDirectory: false | X | x | must be a path, was false
          storage: {file: off} | X | x | must be a path, was off
          {} | GOSSIP_BIND | 7946 | GOSSIP_BIND: must be HOST:PORT
          {} | GOSSIP_ENCRYPT | abc | GOSSIP_ENCRYPT: encrypt must be 16, 24 or 32 bytes
          {} | GOSSIP_GOSSIP | {"seed": 1} | GOSSIP_GOSSIP: seed is not a known option
          """)
  void rejectsWithTheCause(String file, String variable, String value, String message) {
    environment.put(variable, value);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(file))
        .withMessageContaining(message);
  }

  @Test
  void warnsOfMisnamedVariables() {
    environment.putAll(Map.of("GOSSIP_SEEDS", "a", "GOSSIP_CONFIG", "agent.json"));
    assertThat(Logged.during(() -> read("gossip: {}")))
        .contains("unknown environment variable GOSSIP_SEEDS", "Ignoring GOSSIP_CONFIG");
  }

  @ParameterizedTest
  @CsvSource({
    "GOSSIP_DATA_DIR, dataDirectory",
    "GOSSIP_DATA_DIRECTORY, dataDirectory",
    "GOSSIP_EXPECT_NODES, expectNodes"
  })
  void aVariableThatTheFileUsesIsKnown(String variable, String option) {
    environment.put(variable, "2");
    assertThat(Logged.during(() -> read("{}")))
        .contains("unknown environment variable " + variable);
    assertThat(Logged.during(() -> read(option + ": ${" + variable + "}")))
        .doesNotContain(variable);
  }

  @Test
  void warnsOfTagsThatAVariableRemoves() {
    environment.put("GOSSIP_TAGS", "role=web");
    assertThat(Logged.during(() -> read("gossip: {tags: {zone: a}}")))
        .contains("GOSSIP_TAGS replaces", "removes zone;");
  }

  @Test
  void warnsOnlyIfVariablesContradictOptionsFromCode() {
    GossipClusterOptions options =
        new GossipClusterOptions().setGossip(new GossipOptions().setName("a"));
    Runnable start =
        () -> ClusterVariables.warnIfIgnored(options, environment, "new GossipClusterManager()");
    environment.put("GOSSIP_NAME", "a");
    assertThat(Logged.during(start)).doesNotContain("GOSSIP_NAME");
    environment.put("GOSSIP_NAME", "b");
    assertThat(Logged.during(start)).contains("Ignoring GOSSIP_NAME");
    assertThat(options.getGossip().getName()).isEqualTo("a");
  }

  @Test
  void neverStartsEmptyBesideADirectoryWithTheLiteralName() throws IOException {
    Path literal = Files.createDirectory(folder.resolve("${DATA}"));
    Path volume = Files.createDirectories(folder.resolve("volume/lost+found")).getParent();
    Files.writeString(literal.resolve("raft.db"), "data");
    environment.put("DATA", "volume");
    String file = "dataDirectory: " + literal;
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(file))
        .withMessageContainingAll(literal.toString(), volume.toString());

    assertThat(read(file.replace("${", "$${")).getDataDirectory()).isEqualTo(literal.toString());

    Files.copy(literal.resolve("raft.db"), volume.resolve("raft.db"));
    assertThat(read(file).getDataDirectory()).isEqualTo(volume.toString());
    assertThat(Logged.during(() -> read(file))).contains("Ignoring " + literal);
  }

  @Test
  void sharedDataCanBeOffInTheFile() {
    for (String off :
        List.of("sharedData: off", "sharedData: ${MODE:-off}", "{\"sharedData\": false}")) {
      assertThat(read(off).getSharedData()).as(off).isEqualTo("off");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gossip: {sharedData: disk} | sharedData is not an option of the section gossip; move it to the top level
          storage: {dataDirectory: raft} | dataDirectory is not an option of the section storage; move it to the top level
          web: {seeds: [a]} | seeds is not an option of the section web; move it into the section gossip
          dataDir: raft | did you mean dataDirectory?
          dataIt: 1 | did you mean dataId?
          """)
  void saysWhereAnOptionBelongs(String file, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(file))
        .withMessageEndingWith(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dataDirectory",
        "gossip.keyring",
        "gossip.signingKey",
        "storage.file",
        "web.users",
        "web.tlsKey",
        "eventBus.tlsAuthorities"
      })
  void aPathIsNoUrlAndHasNoControlCharacters(String field) {
    String file = field.replace(".", ":\n  ") + ": ";
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(file + "\"C:\\new\\raft\""))
        .withMessageContainingAll(field, "control characters")
        .withMessageNotContaining("\n");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(file + "file:///var/raft"))
        .withMessageContainingAll(field, "not a URL");
    for (String path : List.of("C:\\new\\raft", "C:/new/raft")) {
      JsonObject options = read(file + path).toJson();
      assertThat(JsonPointer.from("/" + field.replace('.', '/')).queryJson(options))
          .isEqualTo(path);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GOSSIP_DB | jdbc:sqlite:a.db
          GOSSIP_KEYRING | file:///keys
          GOSSIP_GOSSIP | {"signingKey": "https://vault/key"}
          """)
  void aPathInAVariableIsNoUrl(String variable, String value) {
    environment.put(variable, value);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("{}"))
        .withMessageContainingAll(variable, "not a URL");
  }

  private GossipClusterOptions read(String text) {
    try {
      Path file = Files.writeString(folder.resolve("cluster.yaml"), text);
      System.setProperty(ConfigFile.PROPERTY, file.toString());
      return ConfigFile.read(environment).options();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      System.clearProperty(ConfigFile.PROPERTY);
    }
  }
}

package io.gossip.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.config.input.TextFile;
import io.gossip.config.member.ConfigFile;
import io.gossip.node.GossipOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster manager's configuration file, and the reader that it shares with the agent. */
class ConfigFileTest {
  private static final String JSON = "vertx-gossip.json";
  private static final String YAML = "vertx-gossip.yaml";
  private static final String KEY = "MDEyMzQ1Njc4OWFiY2RlZg==";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {JSON, YAML, "vertx-gossip.yml"})
  void ignoresCommentsAndTheSchemaField(String name) throws IOException {
    String json = "{\n\t\"$schema\": \"x\", \"gossip\": {\"//\": [\"c\"], \"name\": \"a\"}}";
    assertEquals("a", read(name, json).getGossip().getName());
  }

  @Test
  void aJsonFileMayHaveBlockComments() throws IOException {
    assertEquals(5, read(JSON, "{/* c */ \"voters\": 5}").getVoters());
  }

  @Test
  void rejectsADuplicateJsonField() {
    assertThat(failure(JSON, "{\"gossip\": {\"seeds\": [\"a:1\"]},\n\"gossip\": {}}"))
        .contains(JSON + " line 2, column ", "\"gossip\"");
  }

  @Test
  void readsYamlWithTheTypesOfTheOptions() throws IOException {
    GossipClusterOptions options =
        read(
            YAML,
            """
            ---
            # A comment
            $schema: x
            startAlone: no
            maxDataBytes: 3.6e+09
            gossip:
              name: &name 🙂
              label: *name
              advertiseHost:
              port: 7000
              compression: False
              seeds:
                - 10.0.0.1:7946
            web: {port: 81}
            """);
    assertFalse(options.isStartAlone());
    assertEquals(3_600_000_000L, options.getMaxDataBytes());
    GossipOptions gossip = options.getGossip();
    assertEquals("🙂", gossip.getLabel());
    assertNull(gossip.getAdvertiseHost());
    assertEquals(7000, gossip.getPort());
    assertFalse(gossip.isCompression());
    assertEquals(List.of("10.0.0.1:7946"), gossip.getSeeds());
    assertEquals(81, options.toJson().getJsonObject("web").getInteger("port"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no",
        "on",
        "true",
        "1.10",
        "0123",
        "12:30",
        "12e4567",
        "0x1F",
        ".inf",
        "2026-01-02"
      })
  void stringsAreKeptAsWritten(String text) throws IOException {
    String yaml = "gossip:\n  name: @\n  tags:\n    @: @\n    port: @\n".replace("@", text);
    GossipOptions gossip = read(YAML, yaml).getGossip();
    assertEquals(text, gossip.getName());
    assertEquals(Map.of(text, text, "port", text), gossip.getTags());
  }

  @Test
  void nullIsAStringInTags() throws IOException {
    GossipOptions gossip =
        read(YAML, "gossip: {name: !!str null, tags: {a: null, b: ~, c: }}").getGossip();
    assertEquals("null", gossip.getName());
    assertEquals(Map.of("a", "null", "b", "~", "c", ""), gossip.getTags());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          voters: 3;voters: 5 | line 2, column 1: invalid YAML: found duplicate key voters
          gossip:; tags: {1: a, '1': b} | line 2, column 15: invalid YAML: found duplicate key 1
          gossip: {tags: {null: a, 'null': b}} | found duplicate key null
          voters: 03 | voters must be
          voters: '3x' | voters must be
          startAlone: maybe | startAlone must be true or false
          voters: 3;---;voters: 5 | line 2, column 1: invalid YAML: but found another document
          gossip: !!java.io.File [a] | line 1, column 9: YAML tags other than !!str
          gossip: !!str [a] | YAML tags other than !!str
          gossip: {label: !blue } | YAML tags other than !!str
          gossip: {label: !ENV_VARIABLE a} | YAML tags other than !!str
          gossip: {label: &blue } | anchor has no value
          gossip: {label: *blue } | undefined alias
          gossip: {<<: {name: a}} | << is not a known option
          gossip: {name: {{ name }}} | Non scalar key
          gossip: &a {tags: *a} | limit of 20 levels of nesting
          gossip: {seeds: &a [*a]} | limit of 20 levels of nesting
          gossip:;\tname: a | line 2, column 1: invalid YAML
          gossip:; name: a\1b | contains the character U+0001
          voters:\u00a03;startAlone: no | replace the non-breaking space
          - a | must be a YAML mapping
          `# Only a comment` | is empty
          """)
  void rejectsInvalidYaml(String lines, String message) {
    assertThat(failure(YAML, lines.replace(';', '\n'))).contains(YAML, message);
  }

  @Test
  void enforcesTheLimits() {
    assertThat(failure(YAML, "a: " + "[".repeat(100_000))).contains("20 levels of nesting");
    assertThat(failure(YAML, "a: &a [x]\nb: [" + "*a,".repeat(51) + "]")).contains("aliases", "50");
    assertThat(failure(YAML, "a:\n" + "- x\n".repeat(100_000))).contains("100000 values");
    assertThat(failure(YAML, "#".repeat(TextFile.MAX_BYTES + 1))).contains("4194304 bytes");
    assertThat(failure(YAML, "a: &a " + "x".repeat(1 << 20) + "\nb: [*a, *a, *a, *a]"))
        .contains("4194304 characters");
    StringBuilder expanding = new StringBuilder("a0: &a0 [x, x, x]\n");
    for (int i = 1; i <= 16; i++) {
      expanding.append(
          "a# : &a# [*a@, *a@, *a@]\n".replace("#", "" + i).replace("@", "" + (i - 1)));
    }
    assertThat(failure(YAML, expanding.toString())).contains("100000 values");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          json | {"gossip": {"encrypt": KEY}}
          json | {"gossip": {"encrypt": "KEY" "name": "a"}}
          json | {"gossip": {"KEY": "encrypt"}}
          json | encrypt: KEY
          yaml | gossip: {encrypt: "KEY}
          yaml | gossip: {encrypt:KEY}
          yaml | gossip: {encrypt KEY}
          yaml | gossip: {KEY}
          yaml | gossip: {encrypt: *KEY }
          yaml | gossip: {encrypt: !KEY }
          yaml | gossip: {encrypt: [KEY]}
          yaml | gossip: {encrypt: KEY, encrypt: KEY}
          yaml | gossip: encrypt: KEY
          yaml | gossip: encrypt=KEY
          yaml | encrypt=KEY
          """)
  void errorsNeverContainTheKey(String extension, String text) {
    Exception failure =
        assertThrows(
            IllegalArgumentException.class,
            () -> read("vertx-gossip." + extension, text.replace("KEY", KEY)));
    StringWriter trace = new StringWriter();
    failure.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain(KEY.substring(0, 8), "REDACTED");
  }

  /** Unlike a cluster key, a password has no form by which it could be masked. */
  @ParameterizedTest
  @ValueSource(
      strings = {"*hunter2", "!hunter2", "!hunter2!x y", "&hunter2", "'hunter2", "{a:hunter2}"})
  void yamlErrorsQuoteNoValue(String value) {
    assertThat(failure(YAML, "gossip:\n tags:\n  password: " + value)).doesNotContain("hunter2");
  }

  @Test
  void aJsonFileIsNotReadAsYaml() {
    assertThat(failure(JSON, "voters: 5")).contains(JSON + " line 1, column ", "unquoted string");
  }

  @Test
  void jsonTakesPrecedenceOnTheClassPath() throws IOException {
    Files.writeString(folder.resolve(JSON), "{\"voters\": 1}");
    assertEquals(1, read(YAML, "voters: 5").getVoters());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"voters: 5", "{\"voters\": 5}", "{\"voters\":5}", "{\r\n\t\"voters\":\t5\r\n}"})
  void aFileWithoutAnExtensionIsYamlWhichIncludesJson(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("config"), text);
    System.setProperty(ConfigFile.PROPERTY, file.toString());
    try {
      assertEquals(5, ConfigFile.read(Map.of()).options().getVoters());
    } finally {
      System.clearProperty(ConfigFile.PROPERTY);
    }
  }

  private String failure(String name, String text) {
    return String.valueOf(
        assertThrows(IllegalArgumentException.class, () -> read(name, text)).getMessage());
  }

  private GossipClusterOptions read(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    try (URLClassLoader application = new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
      thread.setContextClassLoader(application);
      assertTrue(ConfigFile.exists());
      return ConfigFile.read(Map.of()).options();
    } finally {
      thread.setContextClassLoader(previous);
    }
  }
}

package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.harness.Poll;
import io.gossip.harness.Processes;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the JSON of commands as UTF-8, whatever the encoding of the JVM that prints it. */
@Timeout(300)
class JsonEncodingIT {
  private static final String TEXT = "Zürich Łódź 東京 😀";

  @TempDir private static Path folder;
  private static Agent agent;
  private static String web;

  @BeforeAll
  static void start() throws Exception {
    agent = Agent.start(folder, "--name=a", "--db=none", "--bind=127.0.0.1:0", "--web=127.0.0.1:0");
    web = "--web=" + agent.dashboard();
    change("tags", "--set", "city=" + TEXT, web);
    change("state", "set", "city", TEXT, web);
  }

  @AfterAll
  static void stop() throws InterruptedException {
    agent.close();
  }

  /** Runs in this JVM, because the arguments of a process would depend on the locale too. */
  private static void change(String... words) {
    Console result = Console.run(words);
    assertEquals(0, result.exit(), result.err());
  }

  private static ProcessBuilder command(String encoding, String name, String... options) {
    ProcessBuilder builder = Jar.process(folder, name, options);
    builder.command().removeIf(word -> word.startsWith("-Dstdout.encoding"));
    builder.command().add(1, "-Dfile.encoding=" + encoding);
    return builder;
  }

  @ParameterizedTest
  @ValueSource(strings = {"US-ASCII", "windows-1252", "GBK", "UTF-8"})
  void resultsKeepEveryCharacter(String encoding) throws Exception {
    String peer = "--peer=" + agent.address();
    JsonObject list = new JsonObject(Jar.run(command(encoding, "members", "--json", peer)).out());
    JsonObject tags = list.getJsonArray("members").getJsonObject(0).getJsonObject("tags");
    assertEquals(TEXT, tags.getString("city"));
    assertEquals(
        TEXT, Json.decodeValue(Jar.run(command(encoding, "state", "get", "city", web)).out()));
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs the locale C.UTF-8")
  void aTextSearchWorksInAUtf8Locale() throws Exception {
    ProcessBuilder members = command("UTF-8", "members", "--json", "--peer=" + agent.address());
    members.environment().put("LC_ALL", "C.UTF-8");
    assertThat(Jar.run(members).out()).contains("Zürich Łódź 東京");
  }

  @Test
  void eventsKeepEveryCharacter() throws Exception {
    Path events = folder.resolve("events");
    Process monitor =
        Processes.start(
            command("windows-1252", "monitor", "--json", "--count=1", web)
                .redirectOutput(events.toFile()));
    try {
      new Poll(Duration.ofMinutes(2), 200)
          .until(
              "an event",
              () -> {
                change("event", TEXT, web);
                return !monitor.isAlive();
              },
              () -> "");
    } finally {
      Processes.kill(monitor);
    }
    assertThat(new JsonObject(Files.readString(events)).getString("name")).isEqualTo(TEXT);
  }
}

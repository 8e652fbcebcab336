package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.cli.common.FieldText;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class BenchCommandsTest {
  @TempDir private Path folder;

  @Test
  @Slow
  void theOptionsReachThePeersAndStandInTheReport() {
    Console done =
        Console.runBench(
            "bench",
            "join",
            "--peers=3",
            "--repeat=1",
            "--config=conf/memberlist-rules.json",
            "--set=gossip.compression=false",
            "--set=gossip.suspicionMult=5");
    assertEquals(0, done.exit(), done.err());
    JsonObject report = new JsonObject(done.out());
    JsonObject setup = report.getJsonObject("setup");
    assertEquals("memberlist", setup.getString("dialect"));
    assertEquals(false, setup.getBoolean("compression"));
    assertEquals(5, setup.getInteger("suspicionMult"));
    assertEquals(false, setup.getBoolean("digests"));
    assertTrue(done.err().contains("join 1 of 1 done"), done.err());
  }

  @Test
  void nestedFieldsAndTextsCanBeSet() {
    JsonObject options = new JsonObject();
    FieldText.put("gossip.a.b=1", options);
    FieldText.put("gossip.a.c=x=y", options);
    FieldText.put("gossip.d=true", options);
    JsonObject inner = new JsonObject().put("b", 1).put("c", "x=y");
    assertEquals(new JsonObject().put("a", inner).put("d", true), options);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "idle --agents 1 --set gossip.compression=false | --set cannot be combined with --agents",
        "idle --agents 1 --repeat 2 | --repeat cannot be combined with --agents",
        "idle --jvm -Xmx64m | --jvm requires --agents",
        "history --rate 0 | --rate must be between 1 and 100000, was 0",
        "history --keep 0 | --keep must be between 1 and 100000000, was 0",
        "sim --duration 0s | --duration must be at least 1s, was 0ms",
        "sim --formed --kill 5 --duration 5s | --kill requires a --duration of more than 10s, was 5s",
        "sim --formed --late 50 --duration 5s | --late requires a --duration of more than 5s, was 5s",
      })
  void whatWouldBeIgnoredOrMeasureNothingIsRefused(String flags, String words) {
    Console done = Console.runBench(("bench " + flags).split(" "));
    assertEquals(2, done.exit(), done.toString());
    assertEquals("bench.sh bench " + flags.split(" ")[0] + ": " + words, done.err().strip());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bench",
        "bench crash --serf 3",
        "bench join --set compression=false",
        "bench join --set gossip.compresion=false",
        "bench join --peer none",
        "bench join --peers 2"
      })
  void wrongUsageIsOneLineOnStderrAndExitCode2(String line) {
    Console done = Console.runBench(line.split(" "));
    assertEquals(2, done.exit(), done.toString());
    assertEquals("", done.out());
    assertEquals(1, done.err().lines().count(), done.err());
    assertTrue(done.err().startsWith("bench.sh bench"), done.err());
  }

  @Test
  void aMissingScenarioIsOneThatPeopleMayChoose() {
    Console done = Console.runBench("bench");
    assertEquals(2, done.exit());
    assertTrue(done.err().contains("[agent, join, ") && !done.err().contains("child"), done.err());
  }

  @Test
  void theTableShowsWhatEachScenarioWrites() throws IOException {
    String series = "{\"median\": 2, \"min\": 1, \"max\": 3, \"missed\": 0, \"values\": [1, 2, 3]}";
    Path cluster = folder.resolve("cluster.json");
    Files.writeString(
        cluster,
        "{\"scenario\": \"cluster\", \"managers\": ["
            + "{\"manager\": \"a\", \"lastLost\": SERIES}, {\"manager\": \"b\", \"lastLost\": SERIES}]}"
                .replace("SERIES", series));
    Path history = folder.resolve("history.json");
    Files.writeString(
        history, "{\"scenario\": \"history\", \"sent\": 5, \"loop_lag_ms\": {\"max\": 7.5}}");
    assertEquals(
        """
        run      field            median  min  max  missed  values
        cluster  a.lastLost       2       1    3    0       3
        cluster  b.lastLost       2       1    3    0       3
        history  sent             5       -    -    -       1
        history  loop_lag_ms.max  7.5     -    -    -       1
        """
            .strip(),
        Console.runBench("bench", "table", cluster.toString(), history.toString())
            .out()
            .strip()
            .replace("\r", ""));
    Path sim = folder.resolve("sim.json");
    Files.writeString(
        sim, Console.runBench("bench", "sim", "--peers=3", "--duration=1s", "--formed").out());
    Console simulated = Console.runBench("bench", "table", sim.toString());
    assertTrue(simulated.out().contains("peerSecondsPerCpuSecond"), simulated.toString());
    Console wrong = Console.runBench("bench", "table", "conf/memberlist-rules.json");
    assertEquals(2, wrong.exit());
    assertTrue(wrong.err().contains("does not contain benchmark results"), wrong.err());
  }

  @Test
  void theTableShowsEachFieldOfEachRun() throws IOException {
    Path file = folder.resolve("crash-50.json");
    Files.writeString(
        file,
        """
        {"scenario": "crash", "peers": 50, "setup": {"dialect": "serf"},
         "all_dead_ms": {"median": 2, "min": 1, "max": 3, "missed": 0, "values": [1, 2, 3]},
         "first_suspect_ms": {"median": null, "min": null, "max": null, "missed": 1, "values": []}}
        """);
    Console done = Console.runBench("bench", "table", file.toString());
    assertEquals(
        """
        run       field             median  min  max  missed  values
        crash-50  all_dead_ms       2       1    3    0       3
        crash-50  first_suspect_ms  -       -    -    1       0
        """
            .strip(),
        done.out().strip().replace("\r", ""));
    assertEquals(
        2, Console.runBench("bench", "table", folder.resolve("none.json").toString()).exit());
  }
}

package io.gossip.cli.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.LongSimulation;
import io.gossip.bus.Schemas;
import io.gossip.cli.common.WrongUsage;
import io.gossip.sim.Outcome;
import io.gossip.sim.Scenario;
import io.gossip.sim.ScenarioRun;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ScenarioFilesTest {
  private static final int SMALL = 24;

  static Stream<Path> files() throws IOException {
    return Files.list(Path.of("conf/scenarios")).sorted();
  }

  @ParameterizedTest
  @MethodSource("files")
  @LongSimulation
  void everyFileFitsTheSchemaAndRuns(Path file) {
    JsonObject document = ScenarioJson.read(file);
    Schemas.assertValid("scenario", document);
    assertEquals(document.getString("name") + ".json", file.getFileName().toString());
    assertFalse(document.getString("about").isBlank());
    Scenario whole = ScenarioJson.decode(document, file + ": ");
    assertFalse(whole.faults().isEmpty());
    Scenario small =
        new Scenario(
            whole.name(),
            SMALL,
            60_000,
            40_000,
            whole.protocol(),
            whole.network(),
            whole.faults(),
            false);
    Outcome outcome = new ScenarioRun(small, 3).run(passed -> {});
    assertTrue(outcome.formedMillis() >= 0, "the group forms");
    assertEquals(40, outcome.samples().size());
  }

  @Test
  void aFaultAfterAPartitionStillHitsSomebody() {
    JsonObject document =
        json(
            "'faults':[{'fault':'partition','peers':2,'for':'2s','at':'1s'},"
                + "{'fault':'kill','peers':1,'at':'5s'}]");
    Scenario scenario = ScenarioJson.decode(document, "");
    Outcome outcome = new ScenarioRun(scenario, 1).run(passed -> {});
    assertEquals(7, outcome.samples().get(outcome.samples().size() - 1).running());
    assertEquals(
        outcome.noticed().stream().mapToInt(Integer::intValue).sum(), 7 - outcome.missedDeaths());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'peer':3 | x: peer is not a known field; expected one of [about, duration, faults",
        "'network':{'los':0.1} | x: network.los is not a known field",
        "'network':{'tcp':'slow'} | x: network.tcp must be works, refused, hangs or silent",
        "'network':7 | x: network must be an object, was 7",
        "'profile':7 | x: profile must be a string, was 7",
        "'protocol':{'gossipNodes':'3x'} | x: protocol.gossipNodes must be a number, was \"3x\"",
        "'protocol':{'gossipNodes':'65'} | x: gossipNodes must be between 1 and 64, was 65",
        "'protocol':{'gossipNodes':65} | x: gossipNodes must be between 1 and 64, was 65",
        "'faults':{} | x: faults must be an array",
        "'faults':[7] | x: faults[0] must be an object, was 7",
        "'faults':[{'fault':'flood'}] | x: faults[0].fault must be one of [bad-line, churn",
        "'faults':[{'fault':'firewall','peers':1,'rejects':2,'for':'5s','with':'drop'}] | x:"
            + " faults[0].with must be reset or icmp",
        "'faults':[{'fault':'churn','pods':1,'every':'1s','for':'5s','address':'x'}] | x:"
            + " faults[0].address must be gone or refuses",
        "'faults':[{'fault':'kill','peers':1,'for':'5s'}] | x: faults[0].for is not a known field",
        "'faults':[{'fault':'kill'}] | x: faults[0].peers is missing",
        "'faults':[{'fault':'kill','peers':8}] | x: faults[0].peers must be between 1 and 7, was"
            + " 8",
        "'faults':[{'fault':'pause','peers':1,'for':'2d'}] | x: faults[0].for must be a whole"
            + " number",
        "'faults':[{'fault':'pause','peers':1,'for':5}] | x: faults[0].for must be a whole number followed by",
        "'form':'25h' | x: form must be between 0s and 24h, was \"25h\"",
      })
  void whatIsWrongInAFileIsNamed(String field, String words) {
    JsonObject document = json(field);
    WrongUsage wrong = assertThrows(WrongUsage.class, () -> ScenarioJson.decode(document, "x: "));
    assertTrue(wrong.getMessage().startsWith(words), wrong.getMessage());
  }

  @Test
  void quotedValuesAndCapitalsGiveTheSameScenarioAndReport() {
    String plain =
        """
        'about':'12','signed':true,'protocol':{'gossipNodes':4,'digests':false},
        'network':{'loss':0.1,'bytesPerSecond':9000,'tcp':'hangs'},
        'faults':[{'fault':'bad-line','peers':1,'direction':'in','loss':0.5},
          {'fault':'restart','peers':1,'for':'1s','memory':'kept'},
          {'fault':'firewall','peers':1,'rejects':2,'for':'1s','with':'reset'},
          {'fault':'churn','pods':2,'every':'1s','for':'1s','address':'gone'},
          {'fault':'zone','zones':4,'for':'1s','by':'kill'}]
        """;
    JsonObject templated =
        json(
            Pattern.compile("'(hangs|in|kept|reset|gone|kill)'")
                .matcher(plain.replaceAll(":([\\w.]+)", ":'$1'"))
                .replaceAll(choice -> choice.group().toUpperCase(Locale.ROOT)));
    templated.put("peers", "8");
    assertEquals(ScenarioJson.decode(json(plain), ""), ScenarioJson.decode(templated, ""));
    assertEquals(json(plain), templated);
  }

  @Test
  void commentsAndSwitchesAreWrittenAsInTheAgentsFile(@TempDir Path folder) throws IOException {
    String text =
        "{'$schema':'x','//':'why','name':'x','peers':8,'duration':'20s','profile':'lan',"
            + "'protocol':{'//':'off','digests':false},'faults':[{'//':'one','fault':'kill','peers':1}]}";
    Path file = folder.resolve("x.json");
    Files.write(file, ("\ufeff" + text.replace('\'', '"')).getBytes(StandardCharsets.UTF_16LE));
    Schemas.assertValid("scenario", ScenarioJson.read(file));
    Scenario scenario = ScenarioJson.decode(ScenarioJson.read(file), "");
    assertFalse(scenario.protocol().detection().digests());
    assertEquals(1, scenario.faults().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'peer':3",
        "'network':{'los':0.1}",
        "'profile':'moon'",
        "'faults':[{'fault':'kill','peers':1,'for':'5s'}]",
        "'faults':[{'fault':'kill'}]",
        "'faults':[{'fault':'pause','peers':1,'for':5}]",
      })
  void theSchemaRefusesItToo(String field) {
    assertFalse(Schemas.accepts("scenario", json(field)));
  }

  private static JsonObject json(String field) {
    String text = "{'name':'x','peers':8,'duration':'20s'," + field + "}";
    return new JsonObject(text.replace('\'', '"'));
  }
}

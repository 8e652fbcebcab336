package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Manual;
import io.gossip.cli.common.Numbers;
import io.gossip.core.protocol.ProtocolConfig;
import io.gossip.sim.Prediction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;

/** Checks the commands inside sentences and tables. PagesIT runs those in blocks. */
class CommandsInTextTest {
  private static final Path MANUAL = Path.of("src/main/asciidoc");
  private static final Pattern COMMAND = Pattern.compile("`gossip ([a-z][^`]*)`");

  /** A placeholder, such as NAME, HOST:PORT or N, or an optional part. */
  private static final Pattern OPEN = Pattern.compile("\\b[A-Z]{1,}\\b|\\[|…");

  static Stream<String> commands() throws IOException {
    TreeSet<String> found = new TreeSet<>();
    for (Path page : Manual.pagesAndReadme()) {
      COMMAND
          .matcher(Files.readString(page).replace('\n', ' '))
          .results()
          .forEach(command -> found.add(command.group(1)));
    }
    assertTrue(found.size() > 50, found.toString());
    return found.stream();
  }

  @ParameterizedTest
  @MethodSource("commands")
  void theCommandParsesAsWritten(String command) {
    String[] words = command.split(" ");
    CommandLine named = Main.commandLine(words);
    int names = 0;
    while (names < words.length && named.getSubcommands().containsKey(words[names])) {
      named = named.getSubcommands().get(words[names]);
      names++;
    }
    assertTrue(names > 0, "no such command");
    if (names == words.length || OPEN.matcher(command).find()) {
      return;
    }
    try {
      Main.commandLine(words).parseArgs(words);
    } catch (MissingParameterException e) {
      // only the name of an option
      assertTrue(words[words.length - 1].startsWith("--"), e.getMessage());
    }
  }

  static Stream<String> tried() throws IOException {
    List<String> tried =
        commands()
            .filter(command -> command.matches("(predict|simulate) .*"))
            .filter(command -> !command.contains("--peers") && !OPEN.matcher(command).find())
            .filter(command -> !command.endsWith("--scenario"))
            .toList();
    assertTrue(tried.size() > 3, tried.toString());
    return tried.stream();
  }

  @ParameterizedTest
  @MethodSource("tried")
  void theSettingsOfTheCommandAreConsistent(String command) {
    String small = command + " --peers 5" + (command.startsWith("simulate") ? " --minutes 1" : "");
    Console done = Console.run(small.split(" "));
    assertEquals(0, done.exit(), done.err());
  }

  @ParameterizedTest
  @CsvSource({"lan,10,1", "lan,100,2", "wan,100,3"})
  void theTableOfProfilesMatchesPredict(String profile, int peers, int column) throws Exception {
    ProtocolConfig config = profile.equals("wan") ? ProtocolConfig.wan() : ProtocolConfig.lan();
    Prediction said = Prediction.of(config, peers, 0);
    double dead = said.suspectedMillis();
    double known = dead + said.spreadMillis();
    double from = said.suspicionMinMillis();
    double to = said.suspicionMaxMillis();
    assertEquals(Numbers.seconds(dead), cell("First suspected after", column));
    assertEquals(span(from, to), cell("Suspicion timeout", column));
    assertEquals(span(dead + from, dead + to), cell("First declared failed after", column));
    assertEquals(span(known + from, known + to), cell("Detected by all after", column));
    String idle = Numbers.whole(said.idlePayloadBytes()) + " B/s";
    assertEquals(idle, cell("Idle payload per peer", column));
  }

  private static String span(double from, double to) {
    return Numbers.seconds(from) + " to " + Numbers.seconds(to);
  }

  private static String cell(String row, int column) throws IOException {
    String line =
        Files.readAllLines(MANUAL.resolve("operate.adoc")).stream()
            .filter(each -> each.startsWith("|" + row + " |"))
            .findFirst()
            .orElseThrow();
    return Arrays.asList(line.split("\\|")).get(column + 1).strip();
  }
}

package io.gossip.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.agent.EnvironmentDefaults;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class MainTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nonsense",
        "join",
        "join a:1 --web nowhere",
        "leave --web",
        "tags zone",
        "members --peer localhost --dialect klingon",
        "members --peer localhost --encrypt short",
        "members --peer localhost --keyring no/such/file",
        "members --peer 127.0.0.1:1 --timeout 0s",
        "query load --timeout 0s --web 127.0.0.1:1",
        "query load --timeout 51s --web 127.0.0.1:1",
        "token add ci --role boss",
        "password ada --role boss",
        "doctor --peer 127.0.0.1:1 --advertise 999.1.1.1",
        "doctor --peer 127.0.0.1:1 --advertise here",
        "doctor --peer 127.0.0.1:1 --advertise ::1::2",
        "agent --encrypt= --nmae x",
      })
  void wrongUsageIsOneLineOnStderrAndExitCode2(String line) {
    Console done = Console.run(line.isEmpty() ? new String[0] : line.split(" "));
    assertEquals(2, done.exit(), done.toString());
    assertEquals("", done.out());
    assertEquals(1, done.err().lines().count(), done.err());
    assertTrue(done.err().startsWith("gossip"), done.err());
  }

  @ParameterizedTest
  @CsvSource({
    "agnt, gossip: Unmatched argument at index 0: 'agnt'; did you mean agent?",
    "agent --nmae=x, gossip agent: Unknown option: '--nmae=x'; did you mean --name?",
    "demo --web 80, 'gossip demo: --web must be HOST:PORT, such as 0.0.0.0:80, was \"80\"'",
    "agent --tag zone, gossip agent: Value for option '--tag' (K=V) should be in KEY=VALUE format"
        + " but was zone",
    "join a:1x --web b:1, 'gossip join: HOST[:PORT]: expected a port between 0 and 65535 in \"a:1x\"'",
  })
  void whatWasMeantIsSaid(String line, String message) {
    assertEquals(message + "\n", Console.run(line.split(" ")).err());
  }

  @Test
  void descriptionsBreakWhereTheTerminalEndsAndListsHaveTheirFirstSentence() {
    String all = Console.runBench("bench", "--help").out();
    assertTrue(all.contains("memory and idle CPU use with a Serf agent."), all);
    assertFalse(all.contains("Both agents run with storage"), all);
    String one = Console.runBench("bench", "agent", "--help").out();
    assertTrue(one.contains("with a Serf agent.\n"), one);
    assertTrue(one.contains("Both agents run with storage"), one);
  }

  @Test
  void eachCommandIsCalledAsItSaysAndMadeAloneWhenItIsNamed() {
    // Whoever looks at the class alone finds them all too.
    Map<String, CommandLine> all = new CommandLine(Main.class).getSubcommands();
    assertEquals(all.keySet(), Main.commandLine().getSubcommands().keySet());
    assertEquals(31, all.size());
    all.forEach(
        (name, line) -> {
          String said = line.getCommand().getClass().getAnnotation(Command.class).name();
          assertEquals(name, said);
          assertEquals(Set.of(name), Main.commandLine(name, "--help").getSubcommands().keySet());
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "-h", "--version", "-V"})
  void helpAndVersionMakeNoCommandAndPrintTheSame(String option) {
    CommandLine line = Main.commandLine(option);
    assertTrue(
        line.getSubcommands().values().stream()
            .allMatch(each -> each.getCommandSpec().options().isEmpty()));
    assertEquals(output(Main.commandLine(), option), output(line, option));
  }

  private static String output(CommandLine line, String option) {
    StringWriter text = new StringWriter();
    assertEquals(0, line.setOut(new PrintWriter(text)).execute(option));
    return text.toString();
  }

  @Test
  void emptyVariablesAreNotSet() {
    CommandLine line =
        new CommandLine(new JoinCommand())
            .setDefaultValueProvider(
                new EnvironmentDefaults(Map.of("GOSSIP_WEB", "", "GOSSIP_USER", " \"ada\" ")));
    line.parseArgs("a:1");
    assertEquals("127.0.0.1:8080", line.getCommandSpec().findOption("--web").getValue());
    assertEquals("ada", line.getCommandSpec().findOption("--user").getValue());
  }

  @Test
  void whatWasTypedIsShownAsItIs() {
    Console done = Console.run("members", "--peer", "a", "--dialect", "option option");
    assertTrue(done.err().endsWith("was option option\n"), done.err());
  }

  @ParameterizedTest
  @CsvSource({"help, --help", "help state get, state get --help", "agent help, agent help"})
  void helpMayComeFirst(String said, String meant) {
    assertEquals(List.of(meant.split(" ")), Main.meant(List.of(said.split(" "))));
  }

  @Test
  void helpIsNoFailure() {
    Console done = Console.run("--help");
    assertEquals(0, done.exit());
    assertTrue(done.out().contains("join"), done.out());
    assertEquals("", done.err());
  }
}

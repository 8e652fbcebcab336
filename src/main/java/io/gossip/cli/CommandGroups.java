package io.gossip.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;

/** Lists the commands in {@code gossip --help} by task, with the everyday ones first. */
@NullMarked
final class CommandGroups {
  private static final int INDENT = 2;

  private record Task(String heading, List<String> commands) {
    Task(String heading, String... commands) {
      this(heading, List.of(commands));
    }
  }

  private static final List<Task> TASKS =
      List.of(
          new Task("Inspect a cluster", "members", "top", "monitor", "services", "bus", "rtt"),
          new Task("Run an agent or the demo", "agent", "demo", "warm-up"),
          new Task("Troubleshoot", "why", "doctor", "gossipinfo", "debug"),
          new Task("Manage members", "join", "leave", "rejoin", "away", "force-leave"),
          new Task("Share state and send events", "tags", "state", "event", "query"),
          new Task("Manage keys and logins", "keygen", "keys", "password", "token"),
          new Task("Operate maps, locks and counters", "snapshot", "decommission", "recover"),
          new Task("Simulate", "simulate", "predict"));

  private CommandGroups() {}

  /** Replaces the flat list in the help of the top command. Subcommands keep theirs. */
  static CommandLine applyTo(CommandLine gossip) {
    gossip.getHelpSectionMap().remove(SECTION_KEY_COMMAND_LIST_HEADING);
    gossip.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    return gossip;
  }

  private static String render(Help help) {
    StringBuilder text = new StringBuilder();
    for (Task task : TASKS) {
      text.append(help.createHeading("%n%s:%n", task.heading())).append(table(help, task));
    }
    return text.append(help.createHeading("%nRun 'gossip COMMAND --help' for its options.%n"))
        .toString();
  }

  /** Picocli's own list would give the names of each task another width. */
  private static TextTable table(Help help, Task task) {
    int names =
        INDENT + help.subcommands().keySet().stream().mapToInt(String::length).max().orElseThrow();
    int width = help.commandSpec().usageMessage().width();
    TextTable table =
        TextTable.forColumns(
            help.colorScheme(),
            new Column(names, INDENT, Column.Overflow.SPAN),
            new Column(width - names, INDENT, Column.Overflow.WRAP));
    for (String name : task.commands()) {
      Help command = Objects.requireNonNull(help.subcommands().get(name), name);
      String summary = command.commandSpec().usageMessage().description()[0];
      table.addRowValues(command.commandNamesText(", "), help.colorScheme().text(summary));
    }
    return table;
  }
}

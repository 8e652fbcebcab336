package io.gossip.procedures;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.cli.Console;
import io.gossip.harness.ManualCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the commands of one section of the manual, as they are written and in order. */
final class ManualSection implements AutoCloseable {
  private static final Pattern ARGUMENTS = Pattern.compile("gossip(?:\\.jar)? (.*)");

  private final Deployment deployment;
  private final Deque<String> commands = new ArrayDeque<>();

  ManualSection(Path page, String anchor, Deployment deployment) throws IOException {
    this.deployment = deployment;
    ManualCommands.blocks(page, anchor).stream().flatMap(String::lines).forEach(commands::add);
  }

  String runNext(Machine machine) {
    return runNext(machine, Map.of());
  }

  /**
   * Runs the next command with the machine's dashboard and directory, and returns its output.
   *
   * @param placeholders replacements for other arguments
   */
  String runNext(Machine machine, Map<String, String> placeholders) {
    assertFalse(commands.isEmpty(), "The section has no further command");
    String command = commands.remove();
    Matcher arguments = ARGUMENTS.matcher(command);
    assertTrue(arguments.find(), command);
    Console result =
        Console.run(
            Stream.of(arguments.group(1).split(" "))
                .map(word -> placeholders.getOrDefault(word, localize(word, machine)))
                .toArray(String[]::new));
    assertEquals(0, result.exit(), command + ": " + result.err());
    return result.out();
  }

  private String localize(String word, Machine machine) {
    if (word.startsWith("127.0.0.1:")) {
      return machine.web();
    }
    if (word.startsWith("/var/lib/")) {
      return machine.directory().toString();
    }
    return word.endsWith(".snapshot") ? deployment.file(word).toString() : word;
  }

  @Override
  public void close() {
    assertEquals(List.of(), List.copyOf(commands), "Commands that the test has not run");
  }
}

package io.gossip.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.MainClasses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A command that a message quotes has all the arguments that it requires. */
class AdvisedCommandsTest {
  /** In a class file, U+0001 stands for a value that is concatenated to the text. */
  private static final Pattern QUOTED = Pattern.compile("['`]gossip ([a-z][ -&(-_a-~\\x01]*)['`]");

  @Test
  void everyQuotedCommandParses() throws Exception {
    Set<String> commands = new TreeSet<>();
    try (Stream<Path> files = Files.walk(Path.of(MainClasses.LOCATION.toURI()))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        commands.addAll(quotedIn(file));
      }
    }

    assertThat(commands).contains("recover --keep 1", "doctor --peer ADDRESS");
    assertThat(commands).filteredOn(command -> !parses(command)).isEmpty();
    assertThat(parses("doctor")).isFalse();
  }

  private static boolean parses(String command) {
    String[] words = command.split(" ", -1);
    return catchThrowable(() -> Main.commandLine(words).parseArgs(words)) == null;
  }

  private static List<String> quotedIn(Path classFile) throws IOException {
    return QUOTED
        .matcher(Files.readString(classFile, StandardCharsets.ISO_8859_1))
        .results()
        .map(match -> match.group(1).replaceAll("\\x01|%[sd]", "1"))
        .filter(command -> !command.contains("COMMAND"))
        .toList();
  }
}

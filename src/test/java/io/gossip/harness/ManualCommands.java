package io.gossip.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the shell blocks of a page of the manual. */
public final class ManualCommands {
  private static final Pattern SECTION =
      Pattern.compile("(?ms)^\\[#([\\w-]+)]\\n(.*?)(?=^\\[#|\\z)");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^\\[source,sh]\\n----\\n(.*?)^----$");

  private ManualCommands() {}

  public static List<String> blocks(Path page) throws IOException {
    return blocksIn(Files.readString(page));
  }

  /** The blocks between this anchor and the next. */
  public static List<String> blocks(Path page, String anchor) throws IOException {
    return blocksIn(section(page, anchor));
  }

  /** The text between this anchor and the next. */
  public static String section(Path page, String anchor) throws IOException {
    return SECTION
        .matcher(Files.readString(page))
        .results()
        .filter(section -> section.group(1).equals(anchor))
        .findFirst()
        .orElseThrow(() -> new AssertionError(page + " has no section " + anchor))
        .group(2);
  }

  public static List<String> anchorsWithBlocks(Path page) throws IOException {
    return SECTION
        .matcher(Files.readString(page))
        .results()
        .filter(section -> BLOCK.matcher(section.group(2)).find())
        .map(section -> section.group(1))
        .toList();
  }

  private static List<String> blocksIn(String text) {
    return BLOCK.matcher(text).results().map(block -> block.group(1)).toList();
  }
}

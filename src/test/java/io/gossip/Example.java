package io.gossip;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Code that a page copies from a file, because repository browsers do not follow {@code include::}.
 * A comment above the block names its source: {@code example: FILE} or {@code example: FILE#TAG}.
 *
 * @param tag the marked region, or null for the whole file without its package declaration
 */
record Example(Path file, @Nullable String tag) {
  /** A block with its comment, in AsciiDoc or Markdown. The groups are head, source and end. */
  static final Pattern BLOCK =
      Pattern.compile(
          "(?m)^((?://|<!--) example: (\\S+)(?: -->)?\\n(?:\\[source.*]\\n----|```\\w+)\\n)"
              + "(?s:.*?)^(----|```)$");

  static List<Example> in(String page) {
    return BLOCK.matcher(page).results().map(Example::of).toList();
  }

  /** The page with the current code in each block. */
  static String refresh(String page) {
    return BLOCK
        .matcher(page)
        .replaceAll(
            block -> Matcher.quoteReplacement(block.group(1) + of(block).code() + block.group(3)));
  }

  private static Example of(MatchResult block) {
    String[] parts = block.group(2).split("#", 2);
    return new Example(Path.of(parts[0]), parts.length > 1 ? parts[1] : null);
  }

  private String code() {
    String text;
    try {
      text = Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String shown = tag == null ? text.replaceFirst("^package .*\\n+", "") : regions(text);
    if (shown.isBlank()) {
      throw new AssertionError(file + " has no code with the tag " + tag);
    }
    String code = shown.replaceAll("(?m)^ *// (tag|end)::.*\\n", "").replaceFirst("^\\n+", "");
    return code.stripTrailing().stripIndent() + "\n";
  }

  private String regions(String text) {
    return Pattern.compile("(?s)// tag::" + tag + "\\[]\\n(.*?) *// end::" + tag + "\\[]")
        .matcher(text)
        .results()
        .map(region -> region.group(1))
        .collect(Collectors.joining());
  }
}

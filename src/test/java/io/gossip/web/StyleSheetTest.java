package io.gossip.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All font sizes and corner radii come from one small scale. */
class StyleSheetTest {
  private static final Path PAGE = Path.of("src/main/page");
  private static final Pattern SIZE = Pattern.compile("(?:font-size|border-radius): ([^;}]+)");

  /** The allowed values: steps of the scale, sizes relative to the text or viewport, and zero. */
  private static final Pattern ALLOWED =
      Pattern.compile(
          "(?:(?:var\\(--(?:small|body|large|display|near|wide|round)\\)|0|50%) ?)+"
              + "|inherit|100%|[.\\d]+em|max\\(1rem, [.\\d]+vmin\\)|[.\\d]+vmin");

  @Test
  void sizesComeFromTheScale() throws IOException {
    TreeSet<String> others = new TreeSet<>();
    int found = 0;
    for (Path sheet : sheets()) {
      List<MatchResult> sizes = SIZE.matcher(Files.readString(sheet)).results().toList();
      found += sizes.size();
      sizes.stream()
          .map(size -> size.group(1).strip())
          .filter(size -> !ALLOWED.matcher(size).matches())
          .forEach(others::add);
    }
    assertTrue(found > 50, "sizes that were looked at: " + found);
    assertEquals(new TreeSet<>(), others);
  }

  private static List<Path> sheets() throws IOException {
    try (Stream<Path> files = Files.list(PAGE)) {
      return files.filter(file -> file.toString().endsWith(".css")).toList();
    }
  }
}

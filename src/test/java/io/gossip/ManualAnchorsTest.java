package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Links into the manual keep working when a section is moved or renamed. */
class ManualAnchorsTest {
  private static final Path MANUAL = Path.of("src/main/asciidoc");
  private static final Path PUBLISHED = Path.of("src/test/resources/published-anchors.txt");

  private static final Pattern LISTING = Pattern.compile("(?ms)^----$.*?^----$");
  private static final Pattern INLINE_ANCHOR = Pattern.compile("\\[\\[([\\w-]+)]]");
  private static final Pattern BLOCK_ANCHOR = Pattern.compile("\\[(?:#([\\w-]+)|\\[([\\w-]+)])]");
  private static final Pattern HEADING = Pattern.compile("={2,6} (.+)");
  private static final Pattern LOCAL_LINK = Pattern.compile("<<([a-z_][\\w-]*)[,>]");
  private static final Pattern MARKDOWN_LINK =
      Pattern.compile("src/main/asciidoc/([\\w-]+)\\.adoc#([\\w-]+)");

  /** When a section moves, leave its anchor on a link to the new place. */
  @Test
  void publishedAnchorsStillExist() throws IOException {
    List<String> lines =
        Files.readAllLines(PUBLISHED).stream().filter(line -> !line.startsWith("#")).toList();
    assertTrue(lines.size() > 30, "pages");
    List<String> missing = new ArrayList<>();
    for (String line : lines) {
      List<String> words = List.of(line.split(" "));
      Set<String> anchors = anchors(WrittenPage.file(words.get(0)));
      words.stream()
          .skip(1)
          .filter(anchor -> !anchors.contains(anchor))
          .forEach(anchor -> missing.add(words.get(0) + "#" + anchor));
    }
    assertEquals(List.of(), missing);
  }

  @Test
  void linksWithinAPageHaveATarget() throws IOException {
    List<String> broken = new ArrayList<>();
    try (DirectoryStream<Path> pages = Files.newDirectoryStream(MANUAL, "*.adoc")) {
      for (Path page : pages) {
        Set<String> anchors = anchors(page);
        LOCAL_LINK
            .matcher(prose(page))
            .results()
            .filter(link -> !anchors.contains(link.group(1)))
            .forEach(link -> broken.add(page.getFileName() + "#" + link.group(1)));
      }
    }
    assertEquals(List.of(), broken);
  }

  @Test
  void linksFromTheReadmeAndTheChangelogHaveATarget() throws IOException {
    String text =
        Files.readString(Path.of("README.md")) + Files.readString(Path.of("CHANGELOG.md"));
    for (var link : MARKDOWN_LINK.matcher(text).results().toList()) {
      assertTrue(anchors(WrittenPage.file(link.group(1))).contains(link.group(2)), link.group());
    }
  }

  private static String prose(Path page) throws IOException {
    return LISTING.matcher(Files.readString(page)).replaceAll("listing");
  }

  /** The IDs of the rendered page. Of several anchors above a heading, only the last applies. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    String pending = null;
    for (String line : prose(page).lines().filter(each -> !each.isBlank()).toList()) {
      Matcher anchor = BLOCK_ANCHOR.matcher(line);
      if (anchor.matches()) {
        pending = anchor.group(1) != null ? anchor.group(1) : anchor.group(2);
        continue;
      }
      Matcher heading = HEADING.matcher(line);
      if (pending != null) {
        anchors.add(pending);
      } else if (heading.matches()) {
        anchors.add(generatedId(heading.group(1), anchors));
      }
      pending = null;
      INLINE_ANCHOR.matcher(line).results().forEach(inline -> anchors.add(inline.group(1)));
    }
    return anchors;
  }

  /** Asciidoctor's ID for a heading without an anchor. */
  private static String generatedId(String title, Set<String> taken) {
    String base =
        ("_" + title.toLowerCase(Locale.ROOT))
            .replaceAll("[^\\w .-]", "")
            .replaceAll("[ ._-]+", "_")
            .replaceAll("_$", "");
    String id = base;
    for (int n = 2; taken.contains(id); n++) {
      id = base + "_" + n;
    }
    return id;
  }
}

package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Links work in a repository browser. ManualAddressesIT checks those of the rendered pages. */
class ManualLinksTest {
  /** The groups are the file, which is empty within a page, and the anchor. */
  private static final List<Pattern> LINKS =
      List.of(
          Pattern.compile("xref:([^#\\[]+)(?:#([^\\[]+))?\\["),
          Pattern.compile("<<()([a-z_][\\w-]*)[,>]"),
          Pattern.compile("]\\((?!https?:)([^#)]+)(?:#([^)]+))?\\)"));

  static Stream<Path> documents() throws IOException {
    return Stream.concat(
        Manual.pagesAndReadme().stream(),
        Stream.of("CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md").map(Path::of));
  }

  @ParameterizedTest
  @MethodSource("documents")
  void eachLinkHasATarget(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (Pattern pattern : LINKS) {
      for (var link : pattern.matcher(Manual.prose(page)).results().toList()) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        String anchor = link.group(2);
        if (!Files.exists(target) || (anchor != null && !Manual.hasAnchor(target, anchor))) {
          broken.add(link.group());
        }
      }
    }
    assertEquals(List.of(), broken, page.toString());
  }

  @Test
  void eachPageIsInTheIndexOfItsDirectory() throws IOException {
    for (Path page : Manual.pages()) {
      Path index = page.resolveSibling("index.adoc");
      assertTrue(
          page.equals(index) || Manual.prose(index).contains("xref:" + page.getFileName() + "["),
          page.toString());
    }
  }
}

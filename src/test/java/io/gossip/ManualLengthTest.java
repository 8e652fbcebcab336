package io.gossip;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Limits the length of the user manual, and of the pages that a first user reads. */
class ManualLengthTest {
  private static final Set<String> GENERATED = Set.of("cli", "options", "rest");

  /** Lines with a comment, a document attribute or block attributes. */
  private static final Pattern MARKUP =
      Pattern.compile("(?m)^(// .*|<!--.*|:[\\w-]+:.*|\\[[^]\\n]*])$");

  @Test
  void theReadmeAndTheUserPagesHaveAtMost42000Words() throws IOException {
    long words = words(Manual.README);
    for (Path page : Manual.pages()) {
      String name = Manual.name(page);
      if (!name.startsWith("internals/") && !GENERATED.contains(name)) {
        words += words(page);
      }
    }
    assertTrue(words <= 42_000, words + " words");
  }

  @Test
  void aUserOfTheThreeVerticlesReadsAtMost3000WordsAndNothingAboutRaft() throws IOException {
    long words = 0;
    for (String name : List.of("README.md", "index", "start", "production", "choosing")) {
      words += words(file(name));
      assertFalse(Files.readString(file(name)).matches("(?is).*(raft|quorum|voter).*"), name);
    }
    assertTrue(words <= 3_000, words + " words");
  }

  @Test
  void theReadmeHasAtMostTenLinks() throws IOException {
    long links = Pattern.compile("]\\(").matcher(Manual.prose(Manual.README)).results().count();
    assertTrue(links <= 10, links + " links");
  }

  private static Path file(String name) {
    return name.endsWith(".md") ? Path.of(name) : WrittenPage.file(name);
  }

  /** Counts text, headings and tables, but neither code blocks nor markup. */
  private static long words(Path page) throws IOException {
    String text = MARKUP.matcher(Manual.prose(page)).replaceAll("");
    return Pattern.compile("\\s+")
        .splitAsStream(text)
        .filter(Pattern.compile("\\p{Alnum}").asPredicate())
        .count();
  }
}

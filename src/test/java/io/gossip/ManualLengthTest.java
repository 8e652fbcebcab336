package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps each page within its budget, and the first user's reading short. */
class ManualLengthTest {
  private static final Path BUDGETS = Path.of("src/test/resources/manual-budgets.txt");
  private static final Set<String> GENERATED = Set.of("cli", "options", "rest");

  /** Lines with a comment, a document attribute or block attributes. */
  private static final Pattern MARKUP =
      Pattern.compile("(?m)^(// .*|<!--.*|:[\\w-]+:.*|\\[[^]\\n]*])$");

  @Test
  void eachPageIsWithinItsBudget() throws IOException {
    List<String> exceeded = new ArrayList<>();
    for (var budget : budgets().entrySet()) {
      long words = words(budget.getKey());
      if (words > budget.getValue()) {
        exceeded.add(budget.getKey() + " has " + words + " words of " + budget.getValue());
      }
    }
    assertEquals(List.of(), exceeded, "See " + BUDGETS);
  }

  @Test
  void eachPageThatIsNotGeneratedHasABudget() throws IOException {
    Set<Path> listed = budgets().keySet();
    for (Path page : Manual.pages()) {
      assertTrue(listed.contains(page) || GENERATED.contains(Manual.name(page)), page.toString());
    }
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

  private static Map<Path, Integer> budgets() throws IOException {
    return Files.readAllLines(BUDGETS).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(" ", 2))
        .collect(Collectors.toMap(row -> file(row[0]), row -> Integer.valueOf(row[1])));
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

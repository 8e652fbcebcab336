package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every protection in the security appendix names a test, and one command runs them all. */
class SecurityPageTest {
  private static final Pattern CLAIMS =
      Pattern.compile("(?s)\\|Protection \\|Test\\n\\n(.*?)\\n\\|===");

  private static final Pattern TEST = Pattern.compile("`(\\w+(?:Test|IT))`");

  private String page;

  @BeforeEach
  void read() throws IOException {
    page = Files.readString(WrittenPage.file("internals/security-tests"));
  }

  @Test
  void eachProtectionNamesATest() {
    List<String> claims = new ArrayList<>();
    for (MatchResult table : CLAIMS.matcher(page).results().toList()) {
      claims.addAll(List.of(table.group(1).split("\\n\\n")));
    }
    assertTrue(claims.size() > 25, "found only " + claims.size());
    List<String> without =
        claims.stream()
            .filter(claim -> !claim.matches("(?s)\\|[^|]+\\n\\|" + TEST + "(,\\s" + TEST + ")*"))
            .toList();
    assertEquals(List.of(), without);
  }

  @Test
  void oneCommandRunsAllNamedTests() {
    String command =
        "./mvnw verify -Dtest='" + named("Test") + "' -Dit.test='" + named("IT") + "'\n";
    assertTrue(page.contains(command), () -> "the page must have this command: " + command);
  }

  private String named(String ending) {
    return TEST
        .matcher(page)
        .results()
        .map(test -> test.group(1))
        .filter(name -> name.endsWith(ending))
        .collect(Collectors.toCollection(TreeSet::new))
        .stream()
        .collect(Collectors.joining(","));
  }
}

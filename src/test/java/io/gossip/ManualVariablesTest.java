package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Many examples omit their declarations, so a reader must recognize a type by its variable. */
class ManualVariablesTest {
  private static final Map<String, String> NAMES =
      Map.of(
          "GossipOptions", "options",
          "Gossip", "gossip",
          "GossipClient", "client",
          "FakeGossip", "fake",
          "GossipClusterManager", "manager",
          "GossipClusterOptions", "clusterOptions",
          "LiveGroup", "group",
          "Simulation", "simulation",
          "StorageOptions", "storage",
          "WebOptions", "web");

  private static final Pattern COMMENT_OR_STRING =
      Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*|\".*?\"");
  private static final Pattern INFERRED = Pattern.compile("var (\\w+) =\\s+(?:new )?([A-Z]\\w+)");
  private static final Pattern DECLARATION = Pattern.compile("\\b([A-Z]\\w+) ([a-z]\\w*) ?[=,;)]");

  @ParameterizedTest
  @MethodSource("io.gossip.Manual#pagesAndReadme")
  void eachCommonTypeHasOneNameOfItsOwn(Path page) throws IOException {
    for (Example example : Example.in(Files.readString(page))) {
      if (example.file().startsWith("src/test/java/examples")) {
        assertThat(misnamed(Files.readString(example.file()))).as("%s", example.file()).isEmpty();
      }
    }
  }

  @Test
  void aWrongNameAndABorrowedNameAreFound() {
    String code =
        "void f(HttpClient client, FakeGossip fake) { var gossip = new GossipOptions(); }";
    assertThat(misnamed(code)).containsExactly("HttpClient client", "GossipOptions gossip");
  }

  private static List<String> misnamed(String source) {
    String code = COMMENT_OR_STRING.matcher(source).replaceAll("");
    Stream<MatchResult> declarations =
        DECLARATION.matcher(INFERRED.matcher(code).replaceAll("$2 $1 = $2")).results();
    return declarations
        .filter(found -> !fits(found.group(1), found.group(2)))
        .map(found -> found.group(1) + " " + found.group(2))
        .toList();
  }

  private static boolean fits(String type, String name) {
    return NAMES.containsKey(type) ? name.equals(NAMES.get(type)) : !NAMES.containsValue(name);
  }
}

package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.bus.Schemas;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The samples and dependencies that users copy from the documentation match this build. */
class ReadmeTest {
  private static final Path README = Path.of("README.md");
  private static final String BOM = "vertx-dependencies";
  private static final Pattern DEPENDENCY =
      Pattern.compile("<artifactId>([^<]+)</artifactId>\\s*<version>([^<]+)</version>");

  @Test
  void theSampleEventMatchesTheSchema() throws IOException {
    Matcher sample =
        Pattern.compile("(?s)\\[source,json]\\n----\\n(.*?)----")
            .matcher(Files.readString(WrittenPage.file("start")));
    assertTrue(sample.find());
    Schemas.assertValid("event", new JsonObject(sample.group(1)));
  }

  /** One who copies a dependency from README or manual gets what this build is made with. */
  @Test
  void dependenciesToCopyHaveTheVersionsOfThisBuild() throws IOException {
    String pom = Files.readString(Path.of("pom.xml"));
    int ours = 0;
    for (Path page : Manual.pagesAndReadme()) {
      for (MatchResult shown : DEPENDENCY.matcher(Files.readString(page)).results().toList()) {
        String artifact = shown.group(1);
        Matcher built =
            DEPENDENCY.matcher(pom.substring(pom.indexOf("<artifactId>" + artifact + "<")));
        boolean library = artifact.equals("vertx-gossip");
        assertTrue(built.lookingAt(), page + ": leave the version of " + artifact + " to the BOM");
        String version = library ? projectVersion(pom) : resolved(pom, built.group(2));
        assertEquals(version, shown.group(2), page + ": " + artifact);
        ours += library ? 1 : 0;
      }
    }
    assertTrue(ours >= 2, "README and start.adoc tell how to add the library");
  }

  @Test
  void theRecommendedVertxVersionsAreTheTestedOnes() throws IOException {
    String pom = Files.readString(Path.of("pom.xml"));
    for (Path page : List.of(README, WrittenPage.file("compatibility"))) {
      assertThat(page)
          .content()
          .contains(resolved(pom, "${vertx.oldest.version}"), resolved(pom, "${vertx.version}"));
    }
  }

  @Test
  void everySnippetWithTheLibraryImportsTheBomAndKeepsItsLogProvider() throws IOException {
    for (Path page : Manual.pagesAndReadme()) {
      String text = Files.readString(page);
      if (text.contains("<artifactId>vertx-gossip<")) {
        assertThat(text)
            .as(page.toString())
            .containsPattern(
                BOM + "</artifactId>\\s*<version>.*\\s*<type>pom</type>\\s*<scope>import<")
            .containsPattern("slf4j-simple</artifactId>\\s*<version>.*\\s*<scope>runtime<");
      }
    }
  }

  @Test
  void everyApplicationOnVertx5ImportsTheNewestBom() throws IOException {
    try (Stream<Path> folders = Files.list(Path.of("src/it"))) {
      for (Path folder : folders.filter(Files::isDirectory).toList()) {
        // These two test older releases.
        if (!folder.endsWith("vertx4") && !folder.endsWith("packed")) {
          assertThat(folder.resolve("pom.xml"))
              .content()
              .containsPattern(BOM + "</artifactId>\\s*<version>@vertx.version@<");
        }
      }
    }
  }

  @Test
  void theGradleSnippetHasTheSameDependencies() throws IOException {
    String page = Files.readString(Path.of("src/main/asciidoc/start.adoc"));
    for (MatchResult shown : DEPENDENCY.matcher(Files.readString(README)).results().toList()) {
      assertTrue(page.contains(":" + shown.group(1) + ":" + shown.group(2) + '"'), shown.group());
    }
  }

  /** src/it/packed runs with it from class path and module path, shaded and in a jar of jars. */
  @Test
  void theLibraryIsTheOnlyDependencyThatAnApplicationNames() throws IOException {
    String pom = Files.readString(Path.of("src/it/packed/pom.xml"));
    List<String> named =
        Pattern.compile("(?s)<dependency>.*?<artifactId>(.*?)</artifactId>")
            .matcher(pom)
            .results()
            .map(dependency -> dependency.group(1))
            .toList();
    assertEquals(List.of("vertx-gossip", BOM), named);
  }

  private static String projectVersion(String pom) {
    return pom.substring(pom.indexOf("<version>") + 9, pom.indexOf("</version>"));
  }

  /** A property stands for its value. */
  private static String resolved(String pom, String version) {
    if (!version.startsWith("${")) {
      return version;
    }
    String tag = version.substring(2, version.length() - 1) + ">";
    return pom.substring(pom.indexOf("<" + tag) + tag.length() + 1, pom.indexOf("</" + tag));
  }
}

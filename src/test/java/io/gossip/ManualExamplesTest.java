package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The code in the README and the manual is visible in a repository browser, and is compiled. */
class ManualExamplesTest {
  private static final String REFRESH = "./mvnw -q test -Dtest=ManualExamplesTest -Dexamples.write";

  @ParameterizedTest
  @MethodSource("io.gossip.Manual#pagesAndReadme")
  void eachBlockEqualsItsExample(Path page) throws IOException {
    String current = Example.refresh(Files.readString(page));
    if (Boolean.getBoolean("examples.write")) {
      Files.writeString(page, current);
    }
    assertEquals(current, Files.readString(page), page + " is outdated. Run " + REFRESH);
  }

  @ParameterizedTest
  @MethodSource("io.gossip.Manual#pagesAndReadme")
  void eachJavaBlockNamesItsExampleAndNothingIsIncluded(Path page) throws IOException {
    String rest = Example.BLOCK.matcher(Files.readString(page)).replaceAll("");
    List<String> unchecked =
        rest.lines()
            .filter(
                line ->
                    line.matches("(include::|\\[source, ?java\\b|```java\\b|(//|<!--) example:).*"))
            .toList();
    assertEquals(List.of(), unchecked, page.toString());
  }

  @Test
  void theJavadocShowsTheTestedRoleExample() throws IOException {
    String block =
        "// example: src/test/java/examples/DashboardLogin.java#mount\n[source,java]\n----\n";
    String code = Example.refresh(block + "----").replace(block, "").replace("----", "");
    String javadoc =
        Files.readString(Path.of("src/main/java/io/gossip/app/Gossip.java"))
            .replaceAll("(?m)^ +\\* ", "");
    assertTrue(javadoc.contains("<pre>{@code\n" + code + "}</pre>"), "Gossip must show:\n" + code);
  }

  @Test
  void theReadmeShowsCode() throws IOException {
    assertFalse(Example.in(Files.readString(Manual.README)).isEmpty());
  }

  @Test
  void aRefreshReplacesOutdatedCodeWithTheTaggedRegion(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("Price.java"),
            """
        class Price {
          // tag::shown[]
          String price() {
            // tag::inner[]
            return "$1";
            // end::inner[]
          }
          // end::shown[]
        }
        """);
    String head = "// example: " + file + "#shown\n[source,java]\n----\n";

    assertEquals(
        head + "String price() {\n  return \"$1\";\n}\n----\nText\n",
        Example.refresh(head + "outdated\n----\nText\n"));
    assertThrows(
        AssertionError.class, () -> Example.refresh(head.replace("#shown", "#absent") + "----\n"));
  }
}

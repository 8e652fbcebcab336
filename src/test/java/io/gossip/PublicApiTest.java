package io.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The packages that the build documents are the public API; all others are marked internal. */
class PublicApiTest {
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Pattern DOCUMENTED =
      Pattern.compile("<include>(io/gossip/[a-z/]+)/\\*\\.java</include>");
  private static final Pattern INTERNAL =
      Pattern.compile("\\bInternal[.;]|This package is internal");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (io\\.gossip(?:\\.[a-z]+)+)\\.[A-Z]");

  @Test
  void everyPackageIsEitherDocumentedOrMarkedInternal() throws IOException {
    Set<String> unmarked = new TreeSet<>();
    for (Path file : javaFiles(SOURCES)) {
      if (!file.endsWith("package-info.java")) {
        String comment = Files.readString(file.resolveSibling("package-info.java"));
        if (!INTERNAL.matcher(comment.replaceAll("\\s*\\R \\*\\s*", " ")).find()) {
          unmarked.add(SOURCES.relativize(file.getParent()).toString().replaceAll("[/\\\\]", "."));
        }
      }
    }
    assertEquals(
        documented(),
        unmarked,
        "list a package in the Javadoc plugin's sourceFileIncludes, or write \"This package is"
            + " internal\" in its package-info.java");
  }

  @Test
  void everyDocumentedPackageIsExported() throws IOException {
    String module = Files.readString(Path.of("src/main/module/module-info.java"));
    for (String name : documented()) {
      assertTrue(module.contains("exports " + name + ";"), name);
    }
  }

  @Test
  void theExamplesUseOnlyDocumentedPackages() throws IOException {
    Set<String> documented = documented();
    for (Path file : javaFiles(Path.of("src/test/java/examples"))) {
      if (!file.toString().matches(".*(Test|IT)\\.java")) {
        for (var used : IMPORT.matcher(Files.readString(file)).results().toList()) {
          assertTrue(documented.contains(used.group(1)), file + " imports " + used.group(1));
        }
      }
    }
  }

  private static Set<String> documented() throws IOException {
    Set<String> names = new TreeSet<>();
    DOCUMENTED
        .matcher(Files.readString(Path.of("pom.xml")))
        .results()
        .forEach(include -> names.add(include.group(1).replace('/', '.')));
    return names;
  }

  static List<Path> javaFiles(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    }
  }
}

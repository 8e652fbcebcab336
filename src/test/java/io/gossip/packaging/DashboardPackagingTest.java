package io.gossip.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gossip.Slow;
import io.gossip.harness.Processes;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard in applications that are packaged differently from this build. */
@Timeout(120)
@Slow
class DashboardPackagingTest {
  private static final Path CLASSES = Path.of("target/classes").toAbsolutePath();
  private static final Path TESTS = Path.of("target/test-classes").toAbsolutePath();

  @TempDir Path folder;

  /** The test class path without the library's own classes. */
  private static List<String> libraries() {
    return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.endsWith(".jar") && !entry.contains("junit"))
        .toList();
  }

  private static String path(List<String> entries) {
    return String.join(File.pathSeparator, entries);
  }

  private static List<String> with(List<String> entries, Path... more) {
    List<String> all = new ArrayList<>(entries);
    Stream.of(more).map(Path::toString).forEach(all::add);
    return all;
  }

  /** The library jar as the build creates it, with its module name. */
  private Path jar() throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Automatic-Module-Name", "io.gossip");
    Path jar = folder.resolve("vertx-gossip.jar");
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file, manifest);
        Stream<Path> files = Files.walk(CLASSES)) {
      out.setLevel(0);
      // The build renders the manual later than this test runs.
      out.putNextEntry(new JarEntry("io/gossip/web/docs/packaged.html"));
      out.write("a page of the manual".getBytes(StandardCharsets.UTF_8));
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        String name = CLASSES.relativize(each).toString().replace(File.separatorChar, '/');
        if (!name.equals("META-INF/MANIFEST.MF")) {
          out.putNextEntry(new JarEntry(name));
          Files.copy(each, out);
        }
      }
    }
    return jar;
  }

  private String run(String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dvertx.cacheDirBase=" + folder.resolve("cache")));
    command.addAll(List.of(arguments));
    return Processes.run(new ProcessBuilder(command).directory(folder.toFile()), 100).output();
  }

  @Test
  void servesItsPageAsAModule() throws Exception {
    List<String> modules =
        libraries().stream()
            .filter(entry -> entry.matches(".*/(vertx-|netty-|jackson-core|slf4j-api).*"))
            .filter(entry -> !entry.matches(".*(-tests|codegen|junit|launcher).*"))
            .collect(Collectors.toList());
    String said =
        run(
            "--module-path",
            path(with(modules, jar())),
            "--add-modules",
            "io.gossip,io.vertx.web,org.slf4j",
            "-cp",
            TESTS.toString(),
            ServedPage.class.getName());
    assertTrue(said.contains("served by module io.gossip"), said);
  }

  @Test
  void servesItsPageFromAJarWithinAJar() throws Exception {
    String said =
        run("-cp", path(with(libraries(), TESTS)), ServedPage.class.getName(), jar().toString());
    assertTrue(said.contains("served by module null"), said);
  }

  @Test
  void namesTheArtifactThatIsMissing() throws Exception {
    List<String> without =
        libraries().stream().filter(entry -> !entry.contains("/vertx-web-5")).toList();
    assertEquals(libraries().size() - 1, without.size(), "vertx-web is one of them");
    String said = run("-cp", path(with(without, CLASSES, TESTS)), ServedPage.class.getName());
    assertTrue(
        said.matches("(?s).*WebVerticle requires io\\.vertx:vertx-web:5\\.\\d+\\.\\d+ .*"), said);
    assertFalse(said.contains("NoClassDefFoundError"), said);
  }
}

package io.gossip.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** The contents of the library jar and of the runnable jar. */
class JarContentsIT {
  private static final Pattern SERVICE = Pattern.compile("META-INF/services/[^/]+");

  @Test
  void everyServiceProviderExists() throws IOException {
    try (JarFile jar = new JarFile(System.getProperty("gossip.jar"))) {
      Set<String> names = names(jar);
      List<String> services = names.stream().filter(SERVICE.asMatchPredicate()).toList();
      assertFalse(services.isEmpty());
      for (String service : services) {
        for (String provider : providers(jar, service)) {
          String file = provider.replace('.', '/') + ".class";
          assertTrue(names.contains(file), () -> provider + " of " + service);
        }
      }
    }
  }

  /** Includes SQLite's native library for every platform. */
  @ParameterizedTest
  @ValueSource(classes = {Vertx.class, Router.class, ByteBuf.class, SQLiteDataSource.class})
  void theRunnableJarContainsCompleteLibraries(Class<?> type) throws Exception {
    Path library = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (JarFile runnable = new JarFile(System.getProperty("gossip.jar"));
        JarFile original = new JarFile(library.toFile())) {
      Set<String> missing = new TreeSet<>(names(original));
      missing.removeIf(name -> name.matches("META-INF/.*|module-info.class|.*/"));
      assertFalse(missing.isEmpty());
      missing.removeAll(names(runnable));
      assertEquals(Set.of(), missing);
    }
  }

  @Test
  void theLibraryJarHasNoClassOutsideItsOwnPackages() throws IOException {
    try (JarFile jar = new JarFile(library().toFile())) {
      assertEquals(
          List.of("module-info.class"),
          names(jar).stream()
              .filter(
                  name ->
                      name.endsWith(".class") && !name.matches("(io/gossip|vertxgossip/shaded)/.*"))
              .toList());
    }
  }

  @Test
  void onlyTheRunnableJarHasTheCommandLine() throws IOException {
    try (JarFile library = new JarFile(library().toFile());
        JarFile runnable = new JarFile(System.getProperty("gossip.jar"))) {
      assertThat(names(library)).noneMatch(name -> name.matches("io/gossip/(cli|web/bundle)/.*"));
      assertThat(names(runnable))
          .contains("io/gossip/cli/Main.class", "io/gossip/cli/sim/report/echarts.js");
    }
  }

  /** An application on Jackson 3 has no Jackson 2. */
  @Test
  void theLibraryJarUsesOnlyItsOwnJackson() throws IOException {
    Pattern shared = Pattern.compile("com.fasterxml.jackson.core|io/vertx/core/json/jackson");
    try (JarFile jar = new JarFile(library().toFile())) {
      assertTrue(names(jar).contains("META-INF/licenses/jackson-core/NOTICE"));
      for (String name : names(jar)) {
        if (name.matches("(io/gossip/.*|module-info)\\.class")) {
          byte[] code = jar.getInputStream(jar.getEntry(name)).readAllBytes();
          assertFalse(shared.matcher(new String(code, StandardCharsets.ISO_8859_1)).find(), name);
        }
      }
    }
  }

  @Test
  void theModuleProvidesWhatTheServiceFilesList() throws IOException {
    try (JarFile jar = new JarFile(library().toFile())) {
      Map<String, Set<String>> listed = new TreeMap<>();
      for (String file : names(jar).stream().filter(SERVICE.asMatchPredicate()).toList()) {
        listed.put(file.substring(file.lastIndexOf('/') + 1), Set.copyOf(providers(jar, file)));
      }
      ModuleDescriptor module =
          ModuleFinder.of(library()).find("io.gossip").orElseThrow().descriptor();
      assertEquals(
          listed,
          module.provides().stream()
              .collect(
                  Collectors.toMap(
                      ModuleDescriptor.Provides::service, each -> Set.copyOf(each.providers()))));
    }
  }

  @Test
  void theLibraryJarIsAsReadableAsOtherBuildOutput() throws IOException {
    Set<PosixFilePermission> usual =
        Files.getPosixFilePermissions(Path.of(System.getProperty("gossip.jar")));
    Set<PosixFilePermission> actual = Files.getPosixFilePermissions(library());
    usual.retainAll(PosixFilePermissions.fromString("r--r--r--"));
    assertTrue(actual.containsAll(usual), actual.toString());
  }

  private static Path library() {
    return Path.of(System.getProperty("library.jar"));
  }

  private static Set<String> names(JarFile jar) {
    return jar.stream().map(ZipEntry::getName).collect(Collectors.toSet());
  }

  private static List<String> providers(JarFile jar, String service) throws IOException {
    byte[] text = jar.getInputStream(jar.getEntry(service)).readAllBytes();
    return new String(text, StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.replaceAll("#.*", "").strip())
        .filter(line -> !line.isEmpty())
        .toList();
  }
}

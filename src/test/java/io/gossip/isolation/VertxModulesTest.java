package io.gossip.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.isolation.VertxModules.Conflict;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses jars that have only the relevant entries. {@code src/it/mixed} runs the real modules. */
class VertxModulesTest {
  private static final Map<String, String> CLASSES =
      Map.of(
          "core", "core/Vertx",
          "web", "ext/web/Router",
          "web-client", "ext/web/client/WebClient",
          "config", "config/ConfigRetriever",
          "sql-client", "sqlclient/Pool",
          "jdbc-client", "jdbcclient/JDBCPool",
          "pg-client", "pgclient/PgConnection");

  @TempDir private Path folder;
  private final List<URL> jars = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "web 5.2.3, core 5.0.12, 5.2.3",
    "web 5.10.0-SNAPSHOT, core 5.9.1, 5.10.0-SNAPSHOT",
    "web 6.0.0, core 5.2.3, 6.0.0",
    "web-client 5.1.5, core 5.0.12, 5.1.5",
    "sql-client 5.2.3, core 5.0.12, 5.2.3",
    "jdbc-client 5.0.10, sql-client 5.2.3, 5.2.3",
    "pg-client 5.2.3, sql-client 5.0.10, 5.2.3",
  })
  void findsAConflict(String module, String dependency, String newest) throws IOException {
    addJar(files(module));
    addJar(files(dependency));

    assertThat(conflicts())
        .singleElement()
        .satisfies(conflict -> assertThat(conflict.module()).hasToString("vertx-" + module))
        .satisfies(
            conflict -> assertThat(conflict.dependency()).hasToString("vertx-" + dependency));
    assertThat(VertxModules.newestVersion(conflicts())).isEqualTo(newest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "core 5.0.12, web 5.0.12, sql-client 5.0.10, jdbc-client 5.0.10",
        "core 5.0.10, web 5.0.12",
        "core 5.2.3, web 5.0.12, sql-client 5.0.10, jdbc-client 5.0.10",
        "core 5.0.12, config 5.2.3",
        "core 5.0.12, web unknown",
        "core 5.2.3"
      })
  void acceptsAMixThatWorks(String modules) throws IOException {
    for (String module : modules.split(", ", -1)) {
      addJar(files(module));
    }
    assertThat(conflicts()).isEmpty();
  }

  @Test
  void ignoresAJdbcClientThatIsNotUsed() throws IOException {
    addJar(files("jdbc-client 5.0.10"));
    addJar(files("sql-client 5.2.3"));
    assertThat(conflicts(false)).isEmpty();
  }

  @Test
  void findsAConflictInAShadedJar() throws IOException {
    Map<String, String> files = files("core 5.0.12");
    files.putAll(files("web 5.2.3"));
    addJar(files);
    assertThat(conflicts()).hasSize(1);
  }

  @Test
  void ignoresTheVersionFileOfARelocatedCopy() throws IOException {
    Map<String, String> relocated = files("web 5.2.3");
    relocated.keySet().removeIf(name -> name.endsWith(".class"));
    addJar(relocated);
    addJar(files("core 5.0.12"));
    addJar(files("web 5.0.12"));
    assertThat(conflicts()).isEmpty();
  }

  @Test
  void acceptsTheModulesOfThisBuild() throws IOException {
    assertThat(VertxModules.conflicts(getClass().getClassLoader(), true)).isEmpty();
  }

  private static Map<String, String> files(String moduleAndVersion) {
    String[] words = moduleAndVersion.split(" ", 2);
    Map<String, String> files = new HashMap<>();
    files.put("io/vertx/" + Objects.requireNonNull(CLASSES.get(words[0])) + ".class", "");
    if (words[0].equals("core")) {
      files.put("META-INF/vertx/vertx-version.txt", words[1]);
    } else {
      files.put(
          "META-INF/maven/io.vertx/vertx-" + words[0] + "/pom.properties",
          "groupId=io.vertx\r\nversion=" + words[1] + "\r\n");
    }
    return files;
  }

  private void addJar(Map<String, String> files) throws IOException {
    Path jar = folder.resolve(jars.size() + ".jar");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Map.Entry<String, String> file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue().getBytes(StandardCharsets.UTF_8));
      }
    }
    jars.add(jar.toUri().toURL());
  }

  private List<Conflict> conflicts() throws IOException {
    return conflicts(true);
  }

  private List<Conflict> conflicts(boolean withJdbc) throws IOException {
    try (URLClassLoader loader =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      return VertxModules.conflicts(loader, withJdbc);
    }
  }
}

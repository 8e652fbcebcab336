package io.gossip.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds Vert.x modules whose versions do not work together.
 *
 * <p>Different versions alone are no fault. Patch releases can be mixed, modules keep working on a
 * newer core, and some, such as {@code vertx-config}, also on an older one. Therefore, only the
 * pairs that are known to fail with a {@link LinkageError} are compared.
 */
public final class VertxModules {
  /** The line of {@code pom.properties}, or the whole of {@code vertx-version.txt}. */
  private static final Pattern VERSION =
      Pattern.compile("(?m)^(?:version=)?((\\d{1,4})\\.(\\d{1,4})\\.\\S+)$");

  private static final Comparator<Release> BY_MINOR_VERSION =
      Comparator.comparingInt(Release::major).thenComparingInt(Release::minor);

  private static final List<Rule> RULES =
      List.of(
          new Rule(Artifact.WEB, Artifact.CORE, true),
          new Rule(Artifact.WEB_CLIENT, Artifact.CORE, true),
          new Rule(Artifact.SQL_CLIENT, Artifact.CORE, true),
          // Drivers extend the internal classes of the SQL client.
          new Rule(Artifact.JDBC_CLIENT, Artifact.SQL_CLIENT, false),
          new Rule(Artifact.PG_CLIENT, Artifact.SQL_CLIENT, false));

  private VertxModules() {}

  /** A module in the version that the application has. */
  public record Release(String artifact, String version, int major, int minor) {
    @Override
    public String toString() {
      return artifact + " " + version;
    }
  }

  /** A module, and a dependency of it whose version it cannot use. */
  public record Conflict(Release module, Release dependency) {}

  /** A module needs the same minor version of its dependency, or accepts a newer one too. */
  private record Rule(Artifact module, Artifact dependency, boolean acceptsNewer) {}

  private enum Artifact {
    CORE("io/vertx/core/Vertx.class"),
    WEB("io/vertx/ext/web/Router.class"),
    WEB_CLIENT("io/vertx/ext/web/client/WebClient.class"),
    SQL_CLIENT("io/vertx/sqlclient/Pool.class"),
    JDBC_CLIENT("io/vertx/jdbcclient/JDBCPool.class"),
    PG_CLIENT("io/vertx/pgclient/PgConnection.class");

    private final String classFile;

    Artifact(String classFile) {
      this.classFile = classFile;
    }

    String id() {
      return "vertx-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Not the manifest, which in a shaded jar has the application's version. */
    String versionFile() {
      // The core of Vert.x 5.2 has no pom.properties.
      return this == CORE
          ? "META-INF/vertx/vertx-version.txt"
          : "META-INF/maven/io.vertx/" + id() + "/pom.properties";
    }
  }

  /**
   * Reads from jars, so it blocks. A module that does not state its version has no conflict.
   *
   * @param withJdbc whether the JDBC client counts
   */
  public static List<Conflict> conflicts(ClassLoader loader, boolean withJdbc) throws IOException {
    Map<Artifact, Release> found = new EnumMap<>(Artifact.class);
    for (Artifact artifact : Artifact.values()) {
      release(artifact, loader).ifPresent(release -> found.put(artifact, release));
    }
    if (!withJdbc) {
      found.remove(Artifact.JDBC_CLIENT);
    }
    List<Conflict> conflicts = new ArrayList<>();
    for (Rule rule : RULES) {
      Release module = found.get(rule.module);
      Release dependency = found.get(rule.dependency);
      if (module != null && dependency != null) {
        int order = BY_MINOR_VERSION.compare(module, dependency);
        if (order > 0 || (order < 0 && !rule.acceptsNewer)) {
          conflicts.add(new Conflict(module, dependency));
        }
      }
    }
    return List.copyOf(conflicts);
  }

  /** The newest version that takes part in these conflicts, of which there must be one. */
  public static String newestVersion(List<Conflict> conflicts) {
    List<Release> releases = new ArrayList<>();
    conflicts.forEach(each -> Collections.addAll(releases, each.module, each.dependency));
    return Collections.max(releases, BY_MINOR_VERSION).version;
  }

  /**
   * Trusts only the jar that supplies the module's classes. Another one may keep the version file
   * of a relocated copy.
   */
  private static Optional<Release> release(Artifact artifact, ClassLoader loader)
      throws IOException {
    URL classFile = loader.getResource(artifact.classFile);
    if (classFile == null) {
      return Optional.empty();
    }
    String wanted = classFile.toString().replace(artifact.classFile, artifact.versionFile());
    for (URL file : Collections.list(loader.getResources(artifact.versionFile()))) {
      if (file.toString().equals(wanted)) {
        return parse(artifact, read(file));
      }
    }
    return Optional.empty();
  }

  private static Optional<Release> parse(Artifact artifact, String text) {
    Matcher version = VERSION.matcher(text);
    if (!version.find()) {
      return Optional.empty();
    }
    int major = Integer.parseInt(version.group(2));
    int minor = Integer.parseInt(version.group(3));
    return Optional.of(new Release(artifact.id(), version.group(1), major, minor));
  }

  private static String read(URL file) throws IOException {
    URLConnection connection = file.openConnection();
    // The cache would keep the jar open after its class loader has closed.
    connection.setUseCaches(false);
    try (InputStream in = connection.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}

package io.gossip.storage;

import java.util.List;
import java.util.stream.Collectors;

/** Which libraries a kind of store needs besides Vert.x, so that a missing one has a name. */
final class Needs {
  /** As in pom.xml; NeedsTest compares them. */
  static final List<Artifact> SQLITE =
      List.of(
          new Artifact("io.vertx:vertx-jdbc-client:5.0.10", "io.vertx.jdbcclient.JDBCPool"),
          new Artifact("org.xerial:sqlite-jdbc:3.54.1.0", "org.sqlite.SQLiteDataSource"));

  private Needs() {}

  /**
   * One library.
   *
   * @param name group, artifact and version
   * @param type a class that only it has
   */
  record Artifact(String name, String type) {
    boolean missing() {
      try {
        Class.forName(type, false, Needs.class.getClassLoader());
        return false;
      } catch (ClassNotFoundException | NoClassDefFoundError e) {
        return true;
      }
    }
  }

  /**
   * Does nothing if all is there.
   *
   * @throws IllegalStateException naming what is missing
   */
  static void check(String kind) {
    String missing =
        kind.equals(StorageOptions.SQLITE)
            ? SQLITE.stream()
                .filter(Artifact::missing)
                .map(Artifact::name)
                .collect(Collectors.joining(" and "))
            : "";
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          "StorageVerticle needs "
              + missing
              + " on the class path or module path; alternatively, use the storage kind file or memory");
    }
  }

  /** The same for a class that only a library of a library has. */
  static IllegalStateException of(NoClassDefFoundError missing) {
    return new IllegalStateException(
        "StorageVerticle cannot load the class "
            + String.valueOf(missing.getMessage()).replace('/', '.')
            + "; do not exclude transitive dependencies of vertx-jdbc-client or sqlite-jdbc",
        missing);
  }
}

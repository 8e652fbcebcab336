package io.gossip.storage;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The libraries that each kind of store needs besides Vert.x, so that an error can name a missing
 * one.
 */
final class RequiredLibraries {
  /** As in pom.xml; RequiredLibrariesTest compares them. */
  static final List<Artifact> SQLITE =
      List.of(
          // A fixed version would conflict with the modules of an application on a newer Vert.x.
          new Artifact(
              "io.vertx:vertx-jdbc-client (in the version of the Vert.x BOM)",
              "io.vertx.jdbcclient.JDBCPool"),
          new Artifact("org.xerial:sqlite-jdbc:3.55.0.0", "org.sqlite.SQLiteDataSource"));

  private RequiredLibraries() {}

  /**
   * One library.
   *
   * @param name group, artifact and version
   * @param type a class that only this library contains
   */
  record Artifact(String name, String type) {
    boolean missing() {
      try {
        Class.forName(type, false, RequiredLibraries.class.getClassLoader());
        return false;
      } catch (ClassNotFoundException | NoClassDefFoundError e) {
        return true;
      }
    }
  }

  /**
   * Checks that all libraries are present.
   *
   * @throws IllegalStateException naming the missing ones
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

  /** The same error for a missing class of a transitive dependency. */
  static IllegalStateException of(NoClassDefFoundError missing) {
    return new IllegalStateException(
        "StorageVerticle cannot load the class "
            + String.valueOf(missing.getMessage()).replace('/', '.')
            + "; do not exclude transitive dependencies of vertx-jdbc-client or sqlite-jdbc",
        missing);
  }
}

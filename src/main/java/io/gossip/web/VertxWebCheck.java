package io.gossip.web;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Checks for vertx-web, which the dashboard needs and a peer does not. */
final class VertxWebCheck {
  private static final String ONE_OF_ITS_CLASSES = "io.vertx.ext.web.Router";
  private static final String VERSION = "/META-INF/vertx/vertx-version.txt";

  private VertxWebCheck() {}

  /**
   * Reports the missing dependency before one of its classes is loaded.
   *
   * @throws IllegalStateException if vertx-web is on neither the class path nor the module path
   */
  static void mustBeThere(ClassLoader loader) {
    try {
      Class.forName(ONE_OF_ITS_CLASSES, false, loader);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(
          "WebVerticle requires io.vertx:vertx-web:"
              + versionOfVertx()
              + " (on the module path, also use --add-modules io.vertx.web)",
          e);
    }
  }

  /** All Vert.x modules must have the same version. */
  private static String versionOfVertx() {
    try (InputStream in = Vertx.class.getResourceAsStream(VERSION)) {
      return in == null ? "VERSION" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "VERSION";
    }
  }
}

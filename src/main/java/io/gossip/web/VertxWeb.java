package io.gossip.web;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The one artifact that the dashboard needs and a peer does not. */
final class VertxWeb {
  private static final String ONE_OF_ITS_CLASSES = "io.vertx.ext.web.Router";
  private static final String VERSION = "/META-INF/vertx/vertx-version.txt";

  private VertxWeb() {}

  /**
   * Names what is missing, before a class of it is met.
   *
   * @throws IllegalStateException if it is neither on the class path nor among the modules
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

  /** Vert.x' parts go together in one version only. */
  private static String versionOfVertx() {
    try (InputStream in = Vertx.class.getResourceAsStream(VERSION)) {
      return in == null ? "VERSION" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "VERSION";
    }
  }
}

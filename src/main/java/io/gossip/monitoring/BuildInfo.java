package io.gossip.monitoring;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/**
 * Internal: identifies this build. The values come from a resource rather than the manifest, which
 * describes the application when the library is repackaged into an application's jar.
 */
public final class BuildInfo {
  private static final String VERSION = version(load());

  private BuildInfo() {}

  /**
   * The Maven version and, if known, the commit: {@code 0.1.0+0123456789}. The commit ends in
   * {@code -dirty} if the source tree had uncommitted changes.
   */
  public static String version() {
    return VERSION;
  }

  static String version(Properties build) {
    String version = build.getProperty("version", "unreleased");
    String commit = build.getProperty("commit", "").strip();
    return commit.isEmpty() ? version : version + "+" + commit;
  }

  private static Properties load() {
    Properties build = new Properties();
    try (InputStream in = BuildInfo.class.getResourceAsStream("build.properties")) {
      if (in != null) { // absent if the classes were compiled without Maven
        build.load(in);
      }
      return build;
    } catch (IOException e) {
      return new Properties(); // the version is informational, so the peer still starts
    }
  }
}
